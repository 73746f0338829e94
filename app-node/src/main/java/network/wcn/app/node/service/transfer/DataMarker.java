package network.wcn.app.node.service.transfer;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import network.wcn.app.node.service.Timer;
import network.wcn.domain.Backoff;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.DataMark;
import network.wcn.domain.membership.OperatorEntry;
import network.wcn.port.cluster.CallReceipt;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.cluster.ClusterContract;
import network.wcn.port.cluster.ContractRefusedException;
import network.wcn.wire.onchain.OperatorDataCodec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sets the operator's {@link DataMark} once its database is complete, and again if a tool drops it.
 * Runs only on a node with the operator's signing key. Thread-safe.
 *
 * <p>An entry is written as a whole, and the contract has no conditional write. So an edit by the
 * network's owner can land between our check and our transaction. The views show that, and the edit
 * is then written again with the mark.
 */
public final class DataMarker {
  private static final Logger log = LoggerFactory.getLogger(DataMarker.class);

  /** The delay after an attempt, in which the view catches up with a successful one. */
  private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(10));

  private final ClusterContract contract;
  private final OperatorId operator;
  private final Supplier<ContractView> views;
  private final BooleanSupplier isDatabaseComplete;

  /** The latest data of the operator that had no mark. */
  private volatile Bytes latestUnmarked = Bytes.empty();

  /** The data that was sent to set the mark, until it is known to have overwritten nothing. */
  private volatile Optional<Bytes> sent = Optional.empty();

  private final AtomicInteger failures = new AtomicInteger();

  /** Thrown to withdraw a call, because the entry has changed since it was read. */
  private static final class OutdatedEntryException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /** Creates the marker of the operator that signs the calls of {@code contract}. */
  public DataMarker(
      ClusterContract contract, Supplier<ContractView> views, BooleanSupplier isDatabaseComplete) {
    this.contract = contract;
    this.operator = contract.signer().orElseThrow();
    this.views = views;
    this.isDatabaseComplete = isDatabaseComplete;
  }

  /** Follows the operator's entry. Call it with every view. */
  public void follow(ContractView view) {
    dataIn(view).filter(data -> !DataMark.isIn(data)).ifPresent(data -> latestUnmarked = data);
  }

  private Optional<Bytes> dataIn(ContractView view) {
    return view.entryOf(operator).map(OperatorEntry::data);
  }

  /** Checks the mark now and then regularly, until the timer is closed. */
  public void start(Timer timer) {
    Thread.startVirtualThread(() -> {
      check();
      timer.after(BACKOFF.after(failures.get() + 1), () -> start(timer));
    });
  }

  /** Sends the operator's data with the mark if that is due. Blocks. */
  void check() {
    ContractView view = views.get();
    view.slotOf(operator)
        .ifPresent(slot -> {
          try {
            check(view, slot, dataIn(view).orElseThrow());
            failures.set(0);
          } catch (OutdatedEntryException _) {
            // The next view shows the new entry.
          } catch (ChainException | ContractRefusedException e) {
            failures.incrementAndGet();
            log.atWarn()
                .addKeyValue("reason", e.getMessage())
                .log("Could not record in the cluster view that this operator has data; retrying");
          }
        });
  }

  private void check(ContractView view, int slot, Bytes stored) {
    if (DataMark.isDue(view, slot) && isDatabaseComplete.getAsBoolean()) {
      Bytes marked = OperatorDataCodec.withDataMark(stored);
      sent = Optional.of(marked);
      replace(stored, marked);
    } else if (DataMark.isIn(stored)) {
      Bytes edited = OperatorDataCodec.withDataMark(latestUnmarked);
      if (sent.equals(Optional.of(stored)) && !edited.equals(stored)) {
        replace(stored, edited);
      }
      sent = Optional.empty();
    }
  }

  private void replace(Bytes expected, Bytes next) {
    CallReceipt _ =
        contract.submit(
            new ContractCall.UpdateNodeOperatorData(operator, next),
            current -> {
              if (!dataIn(current).equals(Optional.of(expected))) {
                throw new OutdatedEntryException();
              }
            });
  }
}
