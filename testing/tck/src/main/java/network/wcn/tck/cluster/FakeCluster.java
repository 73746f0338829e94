package network.wcn.tck.cluster;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractEvent;
import network.wcn.domain.membership.ContractRefusal;
import network.wcn.domain.membership.Genesis;
import network.wcn.domain.membership.Ledger;
import network.wcn.domain.membership.LedgerOutcome;
import network.wcn.port.cluster.ContractRefusedException;
import network.wcn.port.time.WallClock;

/**
 * Replaces the cluster's smart contract in tests: keeps its data in memory, for any number of
 * connections.
 *
 * <p>It has no threads: a change delivers its events before the call returns. It keeps all events
 * in memory.
 */
public final class FakeCluster {
  private final WallClock clock;
  private final List<FakeClusterContract> connections = new CopyOnWriteArrayList<>();

  /** The changes of the view since the genesis. */
  @GuardedBy("this")
  private final List<ContractEvent> events = new ArrayList<>();

  @GuardedBy("this")
  private Ledger ledger;

  public FakeCluster(Genesis genesis, WallClock clock) {
    this.clock = clock;
    this.ledger = next(Ledger.initialize(genesis));
    events.clear();
  }

  /** Opens a connection that signs as {@code signer}, or only reads. */
  public FakeClusterContract connect(Optional<OperatorId> signer) {
    FakeClusterContract connection = new FakeClusterContract(this, signer);
    connections.add(connection);
    return connection;
  }

  /** Makes a call as {@code caller}, even if its connections are broken. */
  public void apply(OperatorId caller, ContractCall call) {
    synchronized (this) {
      ledger = next(ledger.apply(caller, call, clock.unixSeconds()));
    }
    connections.forEach(FakeClusterContract::deliver);
  }

  public synchronized Ledger ledger() {
    return ledger;
  }

  @GuardedBy("this")
  private Ledger next(LedgerOutcome outcome) {
    return switch (outcome) {
      case LedgerOutcome.Changed(Ledger next, ContractEvent event) -> {
        events.add(event);
        yield next;
      }
      case LedgerOutcome.OwnershipChanged(Ledger next, _) -> next;
      case LedgerOutcome.Refused(ContractRefusal refusal) ->
          throw new ContractRefusedException(refusal);
    };
  }

  synchronized int eventCount() {
    return events.size();
  }

  synchronized ContractEvent event(int index) {
    return events.get(index);
  }

  void disconnect(FakeClusterContract connection) {
    connections.remove(connection);
  }
}
