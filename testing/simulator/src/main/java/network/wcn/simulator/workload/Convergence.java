package network.wcn.simulator.workload;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.StoredRecord;
import network.wcn.simulator.world.Scenario;
import network.wcn.simulator.world.SimulatedNode;
import network.wcn.simulator.world.World;

/** Checks that all replicas of a key hold the same record once faults have ended. */
public final class Convergence {
  /**
   * The clocks of databases differ by this much, so records that one of them is about to purge are
   * ignored.
   */
  private static final long CLOCK_SKEW_SECONDS = 2;

  private final World world;
  private final History history;
  private final long nowUnixSeconds;

  public Convergence(World world, History history) {
    this.world = world;
    this.history = history;
    this.nowUnixSeconds = world.clocks.unixSeconds();
  }

  /**
   * Describes the first difference between replicas that reads of this kind should have repaired.
   */
  public Optional<String> findDifference(Scenario.ReadKind readKind) {
    return history.keys().stream()
        .filter(key -> isRepairedByReads(key, readKind))
        .flatMap(key -> findDifference(key, readKind).stream())
        .findFirst();
  }

  private boolean isRepairedByReads(RecordKey key, Scenario.ReadKind readKind) {
    if (history.isMixed()) {
      return history.isStrictInMixedNetwork(key.key());
    }
    return switch (readKind) {
      case RECORDS, EXPIRATIONS, NONE -> true;
      case PAGES, SIZES -> key instanceof RecordKey.Field;
    };
  }

  private Optional<String> findDifference(RecordKey key, Scenario.ReadKind readKind) {
    SimulatedNode anyNode = world.operator(0).nodes.getFirst();
    List<Integer> replicas = anyNode.view().primaryReplicas(ShardId.of(key.key())).slots();
    List<Optional<StoredRecord>> copies =
        replicas.stream().map(slot -> world.operator(slot).database.store.read(key)).toList();
    boolean areRepaired =
        history.isMixed()
            ? followMajority(copies.stream().map(this::liveRecordOf).toList())
            : copies.stream().map(copy -> comparableState(copy, readKind)).distinct().count() == 1;
    return areRepaired
        ? Optional.empty()
        : Optional.of(
            "Replicas "
                + replicas
                + " differ at "
                + key
                + " after reads by "
                + readKind
                + ": "
                + copies);
  }

  /**
   * In compatible mode a read spreads only what a majority holds, and otherwise fails. It leaves a
   * minority's higher version to the full repair, because that may be a write in flight.
   */
  private static boolean followMajority(List<Optional<LiveRecord>> copies) {
    return copies.stream()
        .filter(agreed -> Collections.frequency(copies, agreed) > copies.size() / 2)
        .allMatch(agreed ->
            copies.stream()
                .allMatch(
                    copy -> copy.equals(agreed) || versionOf(copy).isAfter(versionOf(agreed))));
  }

  private Optional<LiveRecord> liveRecordOf(Optional<StoredRecord> copy) {
    return copy.flatMap(record -> LiveRecord.of(record, nowUnixSeconds));
  }

  private static RecordVersion versionOf(Optional<LiveRecord> copy) {
    return copy.map(LiveRecord::version).orElse(RecordVersion.NONE);
  }

  private Object comparableState(Optional<StoredRecord> stored, Scenario.ReadKind readKind) {
    Optional<RecordHeader> header =
        stored
            .map(StoredRecord::header)
            .filter(h ->
                h.isLive(nowUnixSeconds + CLOCK_SKEW_SECONDS)
                    || !Retention.isDayOld(h, nowUnixSeconds + CLOCK_SKEW_SECONDS))
            .map(h -> h.withoutExpiredPayload(nowUnixSeconds + CLOCK_SKEW_SECONDS));
    // Expirations and sizes do not depend on which of two values of one version a replica has.
    boolean comparesValues =
        readKind != Scenario.ReadKind.EXPIRATIONS && readKind != Scenario.ReadKind.SIZES;
    boolean isLive = header.filter(h -> h.isLive(nowUnixSeconds)).isPresent();
    Bytes payload = comparesValues && isLive ? stored.orElseThrow().payload() : Bytes.empty();
    return List.of(header, payload);
  }
}
