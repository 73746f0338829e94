/**
 * Tests that every RPC transport must pass.
 *
 * <p>To test an adapter, extend {@link network.wcn.tck.rpc.RpcCallSuite}, {@link
 * network.wcn.tck.rpc.RpcConnectionSuite} and {@link network.wcn.tck.rpc.RpcStreamSuite} with a
 * factory each.
 */
@NullMarked
package network.wcn.tck.rpc;

import org.jspecify.annotations.NullMarked;
