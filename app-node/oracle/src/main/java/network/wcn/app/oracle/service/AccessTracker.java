package network.wcn.app.oracle.service;

import java.util.function.LongSupplier;
import network.wcn.domain.audit.OracleAccess;
import network.wcn.domain.identity.PeerId;
import network.wcn.domain.membership.ContractEvent;
import network.wcn.port.cluster.ClusterContract;

/** Keeps an {@link OracleAccess} up to date with the cluster contract's events. Thread-safe. */
final class AccessTracker implements ClusterContract.EventListener {
  private final LongSupplier unixSeconds;
  private OracleAccess access;
  private long changeCount;

  AccessTracker(PeerId oracle, LongSupplier unixSeconds) {
    this.unixSeconds = unixSeconds;
    this.access = OracleAccess.startingAt(oracle, unixSeconds.getAsLong());
  }

  synchronized OracleAccess current() {
    return access;
  }

  /** Returns how many events, gaps and reorganisations the contract has announced. */
  synchronized long changeCount() {
    return changeCount;
  }

  @Override
  public synchronized void onEvent(ContractEvent event) {
    changeCount++;
    access = access.after(event, unixSeconds.getAsLong());
  }

  @Override
  public synchronized void onMissedEvents() {
    changeCount++;
    access = access.afterNetworkChange(unixSeconds.getAsLong());
  }

  @Override
  public void onReorganisation() {
    onMissedEvents();
  }
}
