package network.wcn.port.rpc;

import network.wcn.domain.Bytes;
import network.wcn.domain.Payload;

/** A {@link CallOutcome} that takes a response as it is, encoded or not. */
public interface PayloadOutcome extends CallOutcome {
  @Override
  void answered(Payload response);

  @Override
  default void answered(Bytes response) {
    answered((Payload) response);
  }
}
