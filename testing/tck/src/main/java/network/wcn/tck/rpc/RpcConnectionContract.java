package network.wcn.tck.rpc;

/**
 * The former name of {@link RpcConnectionSuite}.
 *
 * @deprecated use {@link RpcConnectionSuite}
 */
@Deprecated
public abstract class RpcConnectionContract extends RpcConnectionSuite {}
