package network.wcn.domain.transfer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import network.wcn.domain.transfer.ShardTransfer.Purpose;

/** Chooses the sources for one transfer of a {@link TransferSchedule}, until it is complete. */
final class TransferTask {
  final ShardTransfer transfer;
  private final IntFunction<TransferSource> sources;

  /** Operators that sent what cannot be stored. */
  private final Set<Integer> unusable = new HashSet<>();

  TransferTask(ShardTransfer transfer, IntFunction<TransferSource> sources) {
    this.transfer = transfer;
    this.sources = sources;
  }

  /** Returns whether so many operators hold nothing that there is nothing to copy. */
  boolean needsNoCopy() {
    return areEnough(List.of());
  }

  /** Returns the operators to copy from now; none if the transfer has to wait. */
  List<Integer> sourcesToAsk(long nowNanos) {
    if (transfer.replaced().isPresent() && !unusable.contains(transfer.replaced().getAsInt())) {
      int slot = transfer.replaced().getAsInt();
      if (sources.apply(slot).mayBeAsked(nowNanos)) {
        return withWitnesses(slot, nowNanos);
      }
      if (!sources.apply(slot).isGivenUp()) {
        return List.of();
      }
    }
    List<Integer> usable =
        transfer.others().stream().filter(slot -> !unusable.contains(slot)).toList();
    if (usable.size() < transfer.sourcesNeeded() && transfer.purpose() != Purpose.REFILL) {
      unusable.clear(); // A migration cannot do without.
      return List.of();
    }
    if (usable.stream().anyMatch(slot -> sources.apply(slot).isWorthWaitingFor(nowNanos))) {
      return List.of();
    }
    // A failure ends the whole copy, so who may fail again comes first.
    List<Integer> available =
        usable.stream()
            .filter(slot -> sources.apply(slot).mayBeAsked(nowNanos))
            .sorted(Comparator.comparing(slot -> !sources.apply(slot).hasFailed()))
            .toList();
    return areEnough(available) ? available : List.of();
  }

  /** Returns the replaced operator and then its witnesses; nobody while too few can be asked. */
  private List<Integer> withWitnesses(int replaced, long nowNanos) {
    if (count(slot -> !unusable.contains(slot)) < transfer.witnesses()) {
      unusable.clear(); // A migration cannot do without.
    }
    List<Integer> asked = new ArrayList<>(List.of(replaced));
    transfer.others().stream()
        .filter(slot -> !unusable.contains(slot) && sources.apply(slot).mayBeAsked(nowNanos))
        .sorted(Comparator.comparing(slot -> sources.apply(slot).hasFailed()))
        .limit(transfer.witnesses())
        .forEach(asked::add);
    return asked.size() > transfer.witnesses() ? asked : List.of();
  }

  private boolean areEnough(List<Integer> asked) {
    IntPredicate delivers = slot -> asked.contains(slot) || sources.apply(slot).isEmpty();
    int delivered = count(delivers);
    int lost = count(slot -> !delivers.test(slot) && sources.apply(slot).hasLostItsData());
    return delivered >= transfer.sourcesNeeded()
        || (transfer.purpose() == Purpose.REFILL && delivered + lost == transfer.others().size());
  }

  void markUnusable(int slot) {
    unusable.add(slot);
  }

  /** Returns whether too many operators refuse to send the shards, or send what cannot be used. */
  boolean isBlocked() {
    IntPredicate mayHoldData = slot -> !sources.apply(slot).isEmpty();
    int unwilling =
        count(
            mayHoldData.and(
                slot -> unusable.contains(slot) || sources.apply(slot).keepsRefusing()));
    int lost = count(mayHoldData.and(slot -> sources.apply(slot).hasLostItsData()));
    return transfer.purpose() == Purpose.REFILL
        && unwilling > 0
        && transfer.others().size() - unwilling - lost < transfer.sourcesNeeded();
  }

  private int count(IntPredicate isCounted) {
    return (int) transfer.others().stream().filter(isCounted::test).count();
  }
}
