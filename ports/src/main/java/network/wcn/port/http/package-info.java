/** The rule for repeating HTTP requests, which adapters and applications share. */
@NullMarked
package network.wcn.port.http;

import org.jspecify.annotations.NullMarked;
