/**
 * What all adapters of {@link network.wcn.port.rpc.RpcTransport} share: their limits and metrics.
 */
@NullMarked
package network.wcn.port.rpc.transport;

import org.jspecify.annotations.NullMarked;
