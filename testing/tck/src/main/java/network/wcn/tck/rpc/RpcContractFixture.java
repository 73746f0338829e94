package network.wcn.tck.rpc;

/**
 * The former name of {@link RpcFixture}.
 *
 * @deprecated use {@link RpcFixture}
 */
@Deprecated
public abstract class RpcContractFixture extends RpcFixture {}
