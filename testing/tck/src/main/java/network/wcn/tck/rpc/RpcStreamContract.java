package network.wcn.tck.rpc;

/**
 * The former name of {@link RpcStreamSuite}.
 *
 * @deprecated use {@link RpcStreamSuite}
 */
@Deprecated
public abstract class RpcStreamContract extends RpcStreamSuite {}
