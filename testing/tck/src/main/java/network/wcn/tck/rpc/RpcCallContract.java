package network.wcn.tck.rpc;

/**
 * The former name of {@link RpcCallSuite}.
 *
 * @deprecated use {@link RpcCallSuite}
 */
@Deprecated
public abstract class RpcCallContract extends RpcCallSuite {}
