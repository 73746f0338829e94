/** A relay for TCP connections. */
@NullMarked
package network.wcn.tck.net;

import org.jspecify.annotations.NullMarked;
