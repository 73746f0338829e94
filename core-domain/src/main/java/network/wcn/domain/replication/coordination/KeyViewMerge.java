package network.wcn.domain.replication.coordination;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.KeySnapshot;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.MapHeader;
import network.wcn.domain.record.MapState;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.KeyView;
import network.wcn.domain.replication.ReplicaMetadata.Vote;
import network.wcn.domain.replication.RequestTrailer.Detail;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.replication.admission.RequestLimits;
import network.wcn.domain.replication.reads.ExactExpiry;

/**
 * Merges the {@link KeyView}s of a quorum into one. Records on which they agree are taken as they
 * are. The others are read as in a plain read, with read repair and the rules for old values.
 * {@link KeySelection} defines <em>named</em> records and <em>leading</em> fields. An instance is
 * used once.
 */
final class KeyViewMerge {
  /** Limits memory use, because each read may return a large value from every replica. */
  private static final int MAX_PARALLEL_READS = 32;

  private final KeySelection selection;
  private final Detail detail;
  private final long viewUnixMillis;
  private final long viewSecond;
  private final CoordinationContext backdatedContext;
  private final NestedCoordinations nested;
  private final Consumer<Refusal> whenRefused;

  private final Deque<Runnable> queuedReads = new ArrayDeque<>();
  private final List<Optional<StoredRecord>> named = new ArrayList<>();
  private final List<MapEntry> leading = new ArrayList<>();
  private Optional<StoredRecord> header = Optional.empty();
  private KeyView.End end = KeyView.End.ENOUGH;
  private int runningReads;
  private long readBytes;
  private Consumer<KeyView> whenMerged = unused -> {};

  /**
   * Creates a merge whose result has values or digests according to {@code detail}, as the views
   * do.
   */
  KeyViewMerge(
      KeySelection selection,
      Detail detail,
      long viewUnixMillis,
      CoordinationContext context,
      NestedCoordinations nested,
      Consumer<Refusal> whenRefused) {
    this.selection = selection;
    this.detail = detail;
    this.viewUnixMillis = viewUnixMillis;
    this.viewSecond = viewUnixMillis / 1_000;
    // Read at an earlier time, so that replicas ignore their own clocks (see ExactExpiry).
    // Otherwise a map could expire in the middle of one read.
    this.backdatedContext =
        context.at(
            Math.min(viewSecond, context.nowUnixSeconds()) - ExactExpiry.IGNORED_FROM_SECONDS);
    this.nested = nested;
    this.whenRefused = whenRefused;
  }

  /**
   * Starts the merge.
   *
   * @param views each replica's view, by slot; empty where a replica could not send its view
   * @param changed records that may have been written since the views were read
   */
  void begin(
      Map<Integer, Optional<KeyView>> views, Set<RecordKey> changed, Consumer<KeyView> onMerged) {
    whenMerged = onMerged;
    List<RecordKey> keys = selection.named();
    Map<Integer, KeyView> usableViews = new LinkedHashMap<>();
    views.forEach((replica, view) ->
        view.filter(keyView -> keyView.named().size() == keys.size())
            .ifPresent(keyView -> usableViews.put(replica, keyView)));
    boolean areAllViewsUsable = !usableViews.isEmpty() && usableViews.size() == views.size();
    merge(
        MapHeader.keyOf(selection.key()),
        usableViews,
        areAllViewsUsable,
        KeyView::header,
        mergedHeader -> {
          header = mergedHeader;
          mergeLeading(usableViews.values(), areAllViewsUsable);
        });
    for (int i = 0; i < keys.size(); i++) {
      int index = i;
      named.add(Optional.empty());
      merge(
          keys.get(i),
          usableViews,
          areAllViewsUsable && !changed.contains(keys.get(i)),
          view -> view.named().get(index),
          record -> named.set(index, record));
    }
    proceed();
  }

  private void merge(
      RecordKey key,
      Map<Integer, KeyView> views,
      boolean areCurrent,
      Function<KeyView, Optional<StoredRecord>> recordInView,
      Consumer<Optional<StoredRecord>> whenResolved) {
    List<Optional<StoredRecord>> distinct =
        views.values().stream().map(recordInView).distinct().toList();
    if (areCurrent && distinct.size() == 1) {
      whenResolved.accept(distinct.getFirst());
      return;
    }
    Map<Integer, Vote> votes = new LinkedHashMap<>();
    views.forEach((replica, view) ->
        votes.put(
            replica,
            new Vote(
                RecordVersion.NONE,
                /* isComplete= */ true,
                Optional.empty(),
                recordInView.apply(view))));
    UnaryOperator<Bytes> valueMapper =
        MapHeader.mapOf(key).isPresent() ? UnaryOperator.identity() : this::valueOrDigest;
    queuedReads.add(() ->
        run(
            new StoredRecordCoordination(
                key,
                new ReferenceReplies(votes),
                backdatedContext,
                record -> whenResolved.accept(KeyView.normalized(record, viewSecond, valueMapper))),
            unused -> {}));
  }

  private Bytes valueOrDigest(Bytes value) {
    if (!selection.hasValues()) {
      return Bytes.empty();
    }
    readBytes += detail == Detail.FULL ? value.size() : 0;
    return detail == Detail.FULL ? value : KeySnapshot.digestOf(value);
  }

  private void mergeLeading(Collection<KeyView> views, boolean areAllViewsUsable) {
    Optional<KeyView> agreed =
        views.stream()
            .findFirst()
            .filter(first ->
                areAllViewsUsable
                    && first.covers(selection)
                    && views.stream().allMatch(first::hasLeadingOf)
                    && views.stream().noneMatch(this::hasMissedRenewal));
    if (agreed.isPresent()) {
      leading.addAll(agreed.get().leading());
      end = agreed.get().end();
    } else if (selection.scans()) {
      queuedReads.add(() -> readPage(Optional.empty(), Math.max(1, selection.leadingCount())));
    }
  }

  /** Returns whether a replica's scan has skipped fields because of a TTL that is outdated. */
  private boolean hasMissedRenewal(KeyView view) {
    return !view.header().equals(header) && MapState.of(view.header()).hasExpired(viewUnixMillis);
  }

  /**
   * Each page is twice as large as the last, because any number of fields may have just expired.
   */
  private void readPage(Optional<Bytes> after, int count) {
    int wanted = Math.max(1, selection.leadingCount());
    Operation.HScan scan = new Operation.HScan(selection.key(), count, after);
    MapHeaderAgreement read =
        MapHeaderAgreement.ofStored(
            selection.key(),
            backdatedContext,
            () -> new MapReadCoordination(scan, backdatedContext));
    run(
        read,
        answer -> {
          MapPage page = ((Answer.Page) answer).page();
          for (MapEntry entry : page.entries()) {
            if (leading.size() < wanted) {
              addLeading(entry, read.valueVersionIn(entry));
            }
          }
          if (leading.size() < wanted && page.hasNext() && !page.entries().isEmpty()) {
            int nextCount = Math.min(2 * count, KeySelection.MAX_MAP_FIELDS);
            queuedReads.add(
                () -> readPage(Optional.of(page.entries().getLast().field()), nextCount));
          } else {
            end = leading.size() < wanted ? KeyView.End.END_OF_MAP : KeyView.End.ENOUGH;
          }
        });
  }

  private void addLeading(MapEntry entry, RecordVersion valueVersion) {
    LiveRecord record = entry.record();
    MapState map = MapState.of(header);
    if (!map.hasExpiredField(valueVersion, record.expiration(), viewUnixMillis)
        && map.header().isFieldLive(record.expiration(), viewUnixMillis)) {
      Bytes value =
          detail == Detail.FULL && !selection.probes()
              ? valueOrDigest(record.value())
              : Bytes.empty();
      leading.add(
          new MapEntry(
              entry.field(), new LiveRecord(value, record.expiration(), record.version())));
    }
  }

  private void run(Coordination read, Consumer<Answer> whenAnswered) {
    runningReads++;
    nested.begin(
        read,
        response -> {
          runningReads--;
          switch (response) {
            case StorageResponse.Refused(Refusal refusal) -> whenRefused.accept(refusal);
            case StorageResponse.Succeeded(Answer answer, var unused) -> {
              whenAnswered.accept(answer);
              proceed();
            }
          }
        });
  }

  private void proceed() {
    if (readBytes > RequestLimits.MAX_RECORD_BYTES) {
      whenRefused.accept(Refusal.Kind.KEY_TOO_LARGE.refusal());
      return;
    }
    while (runningReads < MAX_PARALLEL_READS && !queuedReads.isEmpty()) {
      queuedReads.remove().run();
    }
    if (runningReads == 0) {
      finish();
    }
  }

  /**
   * Applies the merged header to the fields, because the replicas that returned a field may all
   * lack that header.
   */
  private void finish() {
    MapHeader mapHeader = MapHeader.of(header);
    // Index 0 is the key's single record, which is not a field.
    for (int i = 1; i < named.size(); i++) {
      named.set(
          i,
          KeyView.normalized(
              mapHeader.appliedTo(named.get(i)), viewSecond, UnaryOperator.identity()));
    }
    KeyView view = new KeyView(header, named, leading, end, /* skippedHash= */ 0);
    if (view.sizeBytes() > RequestLimits.MAX_RECORD_BYTES) {
      whenRefused.accept(Refusal.Kind.KEY_TOO_LARGE.refusal());
    } else {
      whenMerged.accept(view);
    }
  }
}
