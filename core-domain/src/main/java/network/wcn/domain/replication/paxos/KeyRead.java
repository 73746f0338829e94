package network.wcn.domain.replication.paxos;

import java.util.Optional;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.replication.RequestTrailer.Detail;

/** An atomic read under a ballot, which completes any open update and records what has expired. */
public record KeyRead(KeySelection selection) implements KeyStep {
  @Override
  public Detail detail() {
    return Detail.FULL;
  }

  @Override
  public Proposal decide(KeyState state, Optional<ScannedFields> found) {
    return new Proposal(
        new KeyWrites(selection, state).toLog(), state.time().snapshotOf(state.view()));
  }
}
