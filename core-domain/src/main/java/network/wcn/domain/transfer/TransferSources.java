package network.wcn.domain.transfer;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.transfer.TransferSchedule.FailureKind;
import network.wcn.domain.transfer.TransferSchedule.Finding;
import network.wcn.domain.transfer.TransferSchedule.Probe;
import network.wcn.domain.transfer.TransferSchedule.SourceProgress;
import network.wcn.domain.transfer.TransferSource.State;

/** The operators that some transfers can come from, and the probes that find out what they hold. */
final class TransferSources {
  private final SortedMap<Integer, TransferSource> bySlot = new TreeMap<>();

  /** The shards to probe at each operator, by slot. */
  private final SortedMap<Integer, ShardSet> toProbe = new TreeMap<>();

  private TransferSources(Collection<ShardTransfer> plan, State state) {
    for (ShardTransfer transfer : plan) {
      Stream.concat(transfer.replaced().stream().boxed(), transfer.othersAndJoiners().stream())
          .forEach(slot -> bySlot.computeIfAbsent(slot, unused -> new TransferSource(state)));
    }
  }

  /** Returns sources that are all assumed to hold data. */
  static TransferSources unprobed(Collection<ShardTransfer> plan) {
    return new TransferSources(plan, State.HOLDS_DATA);
  }

  /** Returns sources of which nothing is known until they are probed. */
  static TransferSources toProbe(Collection<ShardTransfer> plan) {
    TransferSources sources = new TransferSources(plan, State.UNKNOWN);
    Map<Integer, List<ShardSet.Range>> ranges = new TreeMap<>();
    for (ShardTransfer transfer : plan) {
      for (int slot : transfer.othersAndJoiners()) {
        ranges.computeIfAbsent(slot, unused -> new ArrayList<>()).addAll(transfer.ranges());
      }
    }
    ranges.forEach((slot, all) -> sources.toProbe.put(slot, ShardSet.EMPTY.with(all)));
    return sources;
  }

  TransferSource get(int slot) {
    return Objects.requireNonNull(bySlot.get(slot));
  }

  Stream<TransferSource> stream() {
    return bySlot.values().stream();
  }

  /**
   * Returns the probes that are due. Report each result to {@link #probeSucceeded} or {@link
   * #probeFailed}.
   */
  List<Probe> nextProbes(long nowNanos) {
    List<Probe> probes = new ArrayList<>();
    toProbe.forEach((slot, shards) -> {
      if (get(slot).beginProbe(nowNanos)) {
        probes.add(new Probe(shards, slot));
      }
    });
    return probes;
  }

  void probeSucceeded(Probe probe, Finding finding) {
    get(probe.source())
        .onProbeResult(
            switch (finding) {
              case EMPTY -> State.EMPTY;
              case UNWRITTEN -> State.UNWRITTEN;
              case HOLDS_DATA -> State.HOLDS_DATA;
            });
    resolveUnwritten();
  }

  /** Records a failed probe, and returns whether the state of any source has changed. */
  boolean probeFailed(Probe probe, String reason, FailureKind failureKind, long nowNanos) {
    TransferSource source = get(probe.source());
    Optional<FailureKind> before = source.persistentFailure();
    source.probeFailed(reason, failureKind, nowNanos);
    return resolveUnwritten() || !source.persistentFailure().equals(before);
  }

  /** Returns whether a probe has found a record, in a database that is complete or not. */
  boolean holdAnyData() {
    return stream()
        .anyMatch(source ->
            source.is(State.HOLDS_DATA) || (source.hasLostItsData() && !source.isLostAndEmpty()));
  }

  /**
   * Resolves the UNWRITTEN sources if possible, and returns whether there were any. A restart
   * resets a database's write count, so these sources are presumed empty only if no other operator
   * holds data.
   */
  private boolean resolveUnwritten() {
    boolean isDataKnown = holdAnyData();
    if (!isDataKnown && !stream().allMatch(TransferSource::hasFinishedFirstProbe)) {
      return false;
    }
    List<TransferSource> unwritten = stream().filter(source -> source.is(State.UNWRITTEN)).toList();
    unwritten.forEach(
        source -> source.onProbeResult(isDataKnown ? State.HOLDS_DATA : State.PRESUMED_EMPTY));
    return !unwritten.isEmpty();
  }

  /** Returns the progress of each operator, by slot. */
  SortedMap<Integer, SourceProgress> report() {
    SortedMap<Integer, SourceProgress> progressBySlot = new TreeMap<>();
    bySlot.forEach((slot, source) -> progressBySlot.put(slot, source.report()));
    return progressBySlot;
  }
}
