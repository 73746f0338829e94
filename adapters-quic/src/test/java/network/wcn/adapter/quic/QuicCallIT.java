package network.wcn.adapter.quic;

import network.wcn.port.rpc.RpcTransport;
import network.wcn.tck.rpc.RpcCallSuite;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the tests of {@link RpcCallSuite} over QUIC, with several pairs of QUIC libraries. */
@ParameterizedClass
@EnumSource(StackPair.class)
class QuicCallIT extends RpcCallSuite {
  private final StackPair pair;

  QuicCallIT(StackPair pair) {
    this.pair = pair;
  }

  @Override
  protected RpcTransport newTransport(SecretKey identity) {
    return pair.open(identity, SERVER_KEY);
  }
}
