package network.wcn.domain.atomic.log;

import java.util.Optional;
import java.util.stream.Stream;
import network.wcn.domain.map.MapState;
import network.wcn.domain.operation.CountedTtls;
import network.wcn.domain.operation.KeySnapshot;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.KeyView;
import network.wcn.domain.replication.MapSummary;
import network.wcn.domain.replication.ReplicaMetadata;

/**
 * What a proposer knows of a key once a quorum has promised.
 *
 * @param log the latest log, whose writes a quorum has stored
 * @param view the records that the step selects
 * @param earliest the lowest version for a new value
 * @param horizon as in {@link ReplicaMetadata.Promise}
 */
public record KeyState(
    KeyLog log,
    KeyView view,
    KeyTime time,
    RecordVersion earliest,
    RecordVersion horizon,
    long stamp) {
  /** Versions are backdated, so that a plain write wins if it races with an atomic one. */
  public static final long LAG_MILLIS = 300_000;

  /**
   * In compatible mode, a minority may hold a deleted value whose tombstone is gone. A write has to
   * outrank it.
   */
  private static final long COMPATIBLE_LAG_MILLIS = 2_000;

  public static KeyState of(
      KeyLog log, KeyView view, KeyTime time, RecordVersion horizon, boolean isNative) {
    long earliestMillis = time.nowMillis() - (isNative ? LAG_MILLIS : COMPATIBLE_LAG_MILLIS);
    return new KeyState(
        log,
        view,
        time,
        new RecordVersion(Math.max(1, earliestMillis * 1_000)),
        horizon,
        /* stamp= */ 0);
  }

  public long nowMillis() {
    return time.nowMillis();
  }

  /** Returns the time from which {@code ttls} count, or 0 if there are none. */
  long startOf(CountedTtls ttls) {
    return ttls.isEmpty() ? 0 : time.reachedMillis();
  }

  /** Returns the map's state. If its TTL has passed, the step makes that final. */
  public MapState map() {
    return view.mapAt(nowMillis());
  }

  /** Returns this state with the {@linkplain KeySnapshot#stamp stamp} of the key. */
  public KeyState withStamp(MapSummary map) {
    return new KeyState(log, view, time, earliest, horizon, map.stampOf(view, nowMillis()));
  }

  /**
   * Returns this state for compatible mode, where new values have to outrank the named records of
   * the merged view and of all {@code promised} ones. A copy that was outvoted would otherwise
   * swallow the write. The version of a TTL change counts, because the reference gives it to the
   * value.
   */
  public KeyState outranking(Stream<KeyView> promised) {
    RecordVersion above =
        Stream.concat(Stream.of(view), promised)
            .flatMap(each -> each.named().stream())
            .flatMap(Optional::stream)
            .map(record -> record.header().version().next())
            .reduce(earliest, RecordVersion::max);
    return new KeyState(log, view, time, above, horizon, stamp);
  }

  KeySnapshot snapshotAt(long unixMillis) {
    return view.snapshotAt(unixMillis).withStamp(stamp);
  }
}
