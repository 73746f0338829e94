package network.wcn.domain.replication.coordination;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.HeaderTtl;
import network.wcn.domain.record.MapHeader;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.MapState;
import network.wcn.domain.record.OldValues;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.reads.FieldAnswers;

/**
 * Wraps a plain read of a field or a map, and applies the map's current header to it.
 *
 * <p>Each replica appends its copy of the header, and has hidden fields by that copy. Replies are
 * counted together only if they hide the same fields. Otherwise a replica that has missed a delete
 * of the map could revive a field, and one that has missed a renewal could lose one. If replies
 * differ in this, the header is read and repaired, and the read starts over. Most maps have no
 * header, and then this class only forwards calls.
 *
 * @see "docs/internals/map-ttls.md#reads"
 */
final class MapHeaderAgreement extends ParentCoordination {
  /** Limits restarts, so that a map that is deleted all the time can still be read. */
  private static final int MAX_RESTARTS = 3;

  private static final ReplicaReply NOT_COUNTED =
      new ReplicaReply.Failed(ReplicaReply.Reason.BROKEN);

  /** A copy of the header, and whether a replica has found that its TTL has passed. */
  private record Header(Optional<StoredRecord> record, boolean hasExpired) {
    static final Header NONE = new Header(Optional.empty(), /* hasExpired= */ false);

    RecordVersion version() {
      return record.map(stored -> stored.header().version()).orElse(RecordVersion.NONE);
    }

    MapState state() {
      MapState stored = MapState.of(record);
      return hasExpired && stored.ttl().isPresent() ? stored.expired() : stored;
    }
  }

  private enum State {
    /** No reply has shown a header, or the lack of one. */
    UNKNOWN,
    /** The header is the newest of the replies so far. */
    ASSUMED,
    READING_HEADER,
    /** A quorum has the header, or a newer one. */
    CONFIRMED
  }

  private final MapKey map;
  private final Supplier<Coordination> readFactory;
  private final boolean isForClient;

  private Step current;
  private State state = State.UNKNOWN;
  private Header header = Header.NONE;
  private int restarts;

  /** For a read of one field, the copies of it in the counted replies. */
  private final List<RecordHeader> fieldHeaders = new ArrayList<>(0);

  /** For a page of stored fields, the highest version of each value in the counted replies. */
  private final Map<Bytes, RecordVersion> valueVersions = new HashMap<>(0);

  private MapHeaderAgreement(
      MapKey map,
      CoordinationContext context,
      Supplier<Coordination> readFactory,
      boolean isForClient) {
    super(context);
    this.map = map;
    this.readFactory = readFactory;
    this.isForClient = isForClient;
    this.current = new Step(readFactory.get());
  }

  static MapHeaderAgreement forClient(
      MapKey map, CoordinationContext context, Supplier<Coordination> readFactory) {
    return new MapHeaderAgreement(map, context, readFactory, /* isForClient= */ true);
  }

  /** Returns a read whose answer has the stored expirations, without the map's TTL. */
  static MapHeaderAgreement ofStored(
      MapKey map, CoordinationContext context, Supplier<Coordination> readFactory) {
    return new MapHeaderAgreement(map, context, readFactory, /* isForClient= */ false);
  }

  /** Returns whether the map has a header or its tombstone, once the read has answered. */
  boolean hasHeader() {
    return header.record.isPresent();
  }

  /** Returns the map's state, once the read has answered. */
  MapState mapState() {
    return header.state();
  }

  /** Returns the version up to which an update has deleted the map, once the read has answered. */
  RecordVersion storedClearedAt() {
    return MapHeader.of(header.record).clearedAt();
  }

  /** Returns the version of a value in the page. The entry has that of its latest TTL change. */
  RecordVersion valueVersionIn(MapEntry entry) {
    RecordVersion latest = entry.record().version();
    return Collections.min(List.of(latest, valueVersions.getOrDefault(entry.field(), latest)));
  }

  /** Returns the version of the value of the field that was read. */
  private RecordVersion valueVersion() {
    return fieldHeaders.stream()
        .map(RecordHeader::payloadVersion)
        .max(Comparator.naturalOrder())
        .orElse(RecordVersion.NONE);
  }

  @Override
  void askFirst() {
    nested.begin(current.read, current);
  }

  /** An attempt at the read, or a read of the header. */
  private final class Step implements NestedCoordinations.Listener {

    private final Coordination read;

    /** The version up to which its replies hide fields because the map has expired. */
    private long expiredUpToMicros = Long.MIN_VALUE;

    Step(Coordination read) {
      this.read = read;
    }

    @Override
    public ReplicaReply onReply(CoordinatorEffect.Ask ask, ReplicaReply reply) {
      boolean isOfMap =
          ask.request() instanceof ReplicaRequest.Read(var operation, var unused)
              && operation.namespace().equals(map.namespace())
              && reply.metadata().isPresent();
      if (isOfMap && !(equals(current) && counts(reply))) {
        return NOT_COUNTED;
      }
      ReplicaReply counted = reply.withoutMapHeader();
      if (isOfMap) {
        counted.metadata().ifPresent(MapHeaderAgreement.this::noteField);
      }
      return counted;
    }

    /**
     * Withholds a repair that may store what a replica has only concluded from the map's TTL. An
     * unfinished update may still renew that TTL. The tombstone for an old value is 1 above its
     * version.
     */
    @Override
    public boolean withholds(ReplicaRequest request) {
      return request instanceof ReplicaRequest.Repair(var unused, var record)
          && record.header().kind() == PayloadKind.TOMBSTONE
          && read instanceof MapReadCoordination
          && record.header().payloadVersion().micros() <= expiredUpToMicros + 1;
    }

    @Override
    public void onAnswer(StorageResponse response) {
      if (equals(current)) {
        onCurrentAnswer(response);
      }
    }
  }

  private void noteField(ReplicaMetadata metadata) {
    if (metadata instanceof ReplicaMetadata.OfRecord field) {
      field.header().ifPresent(fieldHeaders::add);
    } else if (!isForClient && metadata instanceof ReplicaMetadata.OfPage page) {
      for (ReplicaMetadata.FieldHeader field : page.fields()) {
        if (field.header().kind() == PayloadKind.VALUE) {
          valueVersions.merge(
              field.field(),
              field.header().payloadVersion(),
              BinaryOperator.maxBy(RecordVersion::compareTo));
        }
      }
    } else if (!isForClient
        && metadata instanceof ReplicaMetadata.Paused(ReplicaMetadata.OfPage page, var unused)) {
      noteField(page);
    }
  }

  /**
   * Returns whether the reply fits the others. If it casts doubt on those, the read starts over.
   */
  private boolean counts(ReplicaReply reply) {
    Header theirs = headerOf(reply.mapHeader(), reply.hasMapExpired());
    boolean isNewer = theirs.version().isAfter(header.version()) && !mayBeDeleted(theirs, header);
    if (state == State.UNKNOWN) {
      state = State.ASSUMED;
      header = theirs;
    } else if (theirs.version().equals(header.version())) {
      header = header.hasExpired ? header : theirs;
    } else if (hideTheSame(theirs, header)) {
      header = isNewer ? theirs : header;
    } else if (calls.isAnswered() || (state == State.CONFIRMED && !isNewer)) {
      return false;
    } else if (restarts++ < MAX_RESTARTS) {
      readHeader();
      return false;
    } else {
      header = theirs;
    }
    if (theirs.hasExpired) {
      current.expiredUpToMicros =
          Math.max(current.expiredUpToMicros, theirs.state().header().clearedAt().micros());
    }
    return true;
  }

  /** A header record that GC may have removed counts as absent. */
  private Header headerOf(Optional<StoredRecord> record, boolean hasExpired) {
    return record.isPresent() && record.get().header().isRemembered(context.nowUnixSeconds())
        ? new Header(record, hasExpired)
        : Header.NONE;
  }

  /**
   * An expiry is not the same as a delete, because a replica still returns an expired field that is
   * read by its name.
   */
  private boolean hideTheSame(Header one, Header other) {
    return MapHeader.of(one.record).clearedAt().equals(MapHeader.of(other.record).clearedAt())
        && one.state().header().clearedAt().equals(other.state().header().clearedAt())
        && !mayBeDeleted(one, other)
        && !mayBeDeleted(other, one);
  }

  /**
   * Returns whether the replica with {@code other} may have removed the tombstone of {@code one}.
   */
  private boolean mayBeDeleted(Header one, Header other) {
    return other.record.isEmpty()
        && one.record
            .filter(stored -> OldValues.isOldValue(stored.header(), context.nowUnixSeconds()))
            .isPresent();
  }

  private void readHeader() {
    current.read.refuse(Refusal.internal("the read has started over"));
    state = State.READING_HEADER;
    fieldHeaders.clear();
    current =
        new Step(
            new StoredRecordCoordination(
                MapHeader.keyOf(map),
                new ReferenceReplies(Map.of()),
                context,
                record -> header = headerOf(record, /* hasExpired= */ false)));
    askFirst();
  }

  private void onCurrentAnswer(StorageResponse response) {
    Optional<HeaderTtl> ttl = MapState.of(header.record).ttl();
    if (!(response instanceof StorageResponse.Succeeded(Answer answer, var unused))) {
      calls.answer(response);
    } else if (state == State.READING_HEADER) {
      state = State.CONFIRMED;
      current = new Step(readFactory.get());
      askFirst();
    } else if (isForClient && ttl.isPresent()) {
      calls.answer(
          StorageResponse.of(
              FieldAnswers.under(ttl.get(), header.hasExpired, valueVersionOf(answer), answer)));
    } else {
      calls.answer(response);
    }
  }

  /** The answer may be that of a quorum which lacks a write that another replica has reported. */
  private RecordVersion valueVersionOf(Answer answer) {
    if (answer instanceof Answer.Found(var found) && found.isPresent()) {
      fieldHeaders.removeIf(field -> field.payloadVersion().isAfter(found.get().version()));
    } else if (answer instanceof Answer.Expires(var expiration) && expiration.isPresent()) {
      RecordVersion answered =
          fieldHeaders.stream()
              .filter(field -> field.expiration().equals(expiration.get()))
              .map(RecordHeader::version)
              .max(Comparator.naturalOrder())
              .orElse(RecordVersion.NONE);
      fieldHeaders.removeIf(field -> field.payloadVersion().isAfter(answered));
    }
    return valueVersion();
  }
}
