package network.wcn.domain.replication.coordination;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.record.FieldOrder;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.Retention;
import network.wcn.domain.replication.ReplicaMetadata;
import org.jspecify.annotations.Nullable;

/**
 * The pages that replicas sent in one round of a {@link PageReconciliation}, field by field.
 *
 * <p>Pages begin after the same cursor but end at different fields. A missing field proves absence
 * only up to the end of the shortest page, which is called the <em>bound</em>.
 */
final class ReplicaPages {
  private final long nowUnixSeconds;
  private final PausedReplicas paused;
  private final Set<Integer> senders = new HashSet<>();
  private final NavigableMap<Bytes, Map<Integer, Copy>> fields = new TreeMap<>(FieldOrder.INSTANCE);

  /** The last field that all pages cover; null if all reach the map's end. */
  private @Nullable Bytes bound;

  /** One replica's copy of one field. */
  private record Copy(
      RecordHeader header, Optional<LiveRecord> live, Optional<Bytes> expiredValue) {
    /** Returns whether the replica has an expired value and did not send it. */
    boolean withholdsPayload() {
      return header.kind() == PayloadKind.VALUE && live.isEmpty() && expiredValue.isEmpty();
    }
  }

  ReplicaPages(long nowUnixSeconds, PausedReplicas paused) {
    this.paused = paused;
    this.nowUnixSeconds = nowUnixSeconds;
  }

  /** Adds a page that has passed the {@link PageMetadataCheck}. */
  void add(int replica, ReplicaMetadata.OfPage metadata, MapPage page) {
    senders.add(replica);
    int nextLiveIndex = 0;
    for (ReplicaMetadata.FieldHeader field : metadata.fields()) {
      Optional<LiveRecord> live =
          field.header().isLive(nowUnixSeconds)
              ? Optional.of(page.entries().get(nextLiveIndex++).record())
              : Optional.empty();
      fields
          .computeIfAbsent(field.field(), unused -> new HashMap<>(8))
          .put(replica, new Copy(field.header(), live, field.hiddenPayload()));
    }
    if (page.hasNext()) {
      endAt(metadata.fields().getLast().field());
    }
  }

  /** Adds a replica that holds nothing of the map. */
  void addEmpty(int replica) {
    senders.add(replica);
  }

  Set<Integer> senders() {
    return senders;
  }

  /** Returns the last field of this round, or empty if the round reaches the map's end. */
  Optional<Bytes> bound() {
    return Optional.ofNullable(bound);
  }

  /** Leaves what follows {@code field} to the next round. */
  void endAt(Bytes field) {
    if (bound == null || FieldOrder.INSTANCE.compare(field, bound) < 0) {
      bound = field;
    }
  }

  /**
   * Ends the round before the first field whose merge needs an expired value that was not sent.
   *
   * @return false if that is the very first field, so that nothing can be merged without it
   */
  boolean endBeforeMissingPayload() {
    for (Map.Entry<Bytes, Map<Integer, Copy>> field : fieldsUpToBound().entrySet()) {
      if (lacksNeededPayload(field.getValue().values())) {
        Bytes before = fields.lowerKey(field.getKey());
        if (before != null) {
          endAt(before);
        }
        return before != null;
      }
    }
    return true;
  }

  /** Returns for each field up to the bound, in order, the state of every sender. */
  Map<Bytes, Map<Integer, ReplicaState>> states() {
    Map<Bytes, Map<Integer, ReplicaState>> states = new LinkedHashMap<>();
    fieldsUpToBound()
        .forEach((field, copies) -> {
          Map<Integer, ReplicaState> statesByReplica = new LinkedHashMap<>(8);
          senders.forEach(
              replica -> statesByReplica.put(replica, stateOf(replica, copies.get(replica))));
          states.put(field, statesByReplica);
        });
    return states;
  }

  private Map<Bytes, Map<Integer, Copy>> fieldsUpToBound() {
    return bound == null ? fields : fields.headMap(bound, true);
  }

  /**
   * Returns a replica's state of a field. An expired value that was not sent counts as already
   * dropped by GC.
   */
  private ReplicaState stateOf(int replica, @Nullable Copy copy) {
    if (copy == null) {
      return ReplicaState.NOTHING;
    }
    RecordHeader header =
        copy.withholdsPayload() ? Retention.withoutPayload(copy.header) : copy.header;
    return ReplicaState.exact(
            header, copy.live, copy.expiredValue, nowUnixSeconds, paused.gcHorizonSeconds(replica))
        .orElse(ReplicaState.NOTHING);
  }

  private boolean lacksNeededPayload(Collection<Copy> copies) {
    for (Copy expired : copies) {
      if (expired.withholdsPayload()
          && copies.stream().anyMatch(other -> needsPayload(other.header, expired.header))) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether a replica that holds {@code other} needs the expired value. That is so in two
   * cases. The replica may have a later expiration, which can make the value live again. Or the
   * replica has an older value, which must be replaced rather than just removed, because a TTL
   * change may be in flight.
   */
  private boolean needsPayload(RecordHeader other, RecordHeader expired) {
    boolean isLaterWrite =
        other.payloadVersion().isAfter(expired.payloadVersion())
            && other.payloadVersion().equals(other.expirationVersion());
    boolean mayExtend =
        !isLaterWrite
            && !other.expiration().isPast(nowUnixSeconds)
            && !expired.expirationVersion().isAfter(other.expirationVersion());
    boolean isOlderValue =
        other.kind() == PayloadKind.VALUE
            && expired.payloadVersion().isAfter(other.payloadVersion());
    return mayExtend || isOlderValue;
  }
}
