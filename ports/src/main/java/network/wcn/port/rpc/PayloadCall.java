package network.wcn.port.rpc;

import network.wcn.domain.Bytes;
import network.wcn.domain.Payload;

/** An {@link InboundCall} whose request and response need not be encoded. */
public interface PayloadCall extends InboundCall {
  @Override
  Payload payload();

  @Override
  void answer(Payload response, Runnable whenSent);

  @Override
  default Bytes request() {
    return payload().encoded();
  }

  @Override
  default void answer(Payload response) {
    answer(response, () -> {});
  }

  @Override
  default void answer(Bytes response) {
    answer((Payload) response);
  }

  @Override
  default void answer(Bytes response, Runnable whenSent) {
    answer((Payload) response, whenSent);
  }
}
