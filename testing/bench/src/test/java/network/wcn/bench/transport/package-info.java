/** Measures the transport with each QUIC library at each end. */
@NullMarked
package network.wcn.bench.transport;

import org.jspecify.annotations.NullMarked;
