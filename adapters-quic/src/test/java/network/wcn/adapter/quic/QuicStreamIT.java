package network.wcn.adapter.quic;

import network.wcn.port.rpc.RpcTransport;
import network.wcn.tck.rpc.RpcStreamSuite;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs the tests of {@link RpcStreamSuite} over QUIC, with several pairs of QUIC libraries. */
@ParameterizedClass
@EnumSource(StackPair.class)
class QuicStreamIT extends RpcStreamSuite {
  private final StackPair pair;

  QuicStreamIT(StackPair pair) {
    this.pair = pair;
  }

  @Override
  protected RpcTransport newTransport(SecretKey identity) {
    return pair.open(identity, SERVER_KEY);
  }
}
