/** RESP, the protocol of Redis: requests from bytes, and replies to bytes. */
@NullMarked
package network.wcn.gateway.resp;

import org.jspecify.annotations.NullMarked;
