package network.wcn.domain.atomic.coordination;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import network.wcn.domain.Bytes;
import network.wcn.domain.map.DeadFields;
import network.wcn.domain.map.MapHeader;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.KeySnapshot;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.KeyView;
import network.wcn.domain.replication.RequestTrailer.Detail;
import network.wcn.domain.replication.admission.RequestLimits;
import network.wcn.domain.replication.coordination.MapReadCoordination;
import network.wcn.domain.replication.coordination.ParentCoordination;
import network.wcn.domain.replication.coordination.RecordRead;
import network.wcn.domain.replication.coordination.StepQueue;

/**
 * Merges the {@link KeyView}s of a quorum into one. Records on which they agree are taken as they
 * are, and the others are read as in a plain read, with read repair. An instance is used once.
 */
final class KeyViewMerge {
  private final KeySelection selection;
  private final Detail detail;
  private final long viewUnixMillis;
  private final long nowUnixMillis;
  private final ParentCoordination parent;
  private final StepQueue reads;
  private final List<Optional<StoredRecord>> named = new ArrayList<>();
  private final List<MapEntry> leading = new ArrayList<>();
  private Optional<StoredRecord> header = Optional.empty();
  private KeyView.End end = KeyView.End.ENOUGH;
  private boolean hasExpiredFields;
  private long lastExpiredMillis;
  private long readBytes;
  private Consumer<KeyView> whenMerged = unused -> {};

  /**
   * Creates a merge whose result has values or digests according to {@code detail}, as the views
   * do.
   *
   * @param viewUnixMillis the time for which the views were made
   * @param nowUnixMillis the time of the step
   */
  KeyViewMerge(
      KeySelection selection,
      Detail detail,
      long viewUnixMillis,
      long nowUnixMillis,
      ParentCoordination parent) {
    this.selection = selection;
    this.detail = detail;
    this.viewUnixMillis = viewUnixMillis;
    this.nowUnixMillis = nowUnixMillis;
    this.parent = parent;
    this.reads = new StepQueue(parent, this::finish);
  }

  /** Starts the merge. A view is empty if its replica could not send it. */
  void begin(List<Optional<KeyView>> sent, Consumer<KeyView> onMerged) {
    whenMerged = onMerged;
    List<RecordKey> keys = selection.named();
    List<KeyView> views =
        sent.stream()
            .flatMap(Optional::stream)
            .filter(view -> view.named().size() == keys.size())
            .toList();
    Optional<KeyView> first =
        views.stream().findFirst().filter(unused -> views.size() == sent.size());
    hasExpiredFields = views.stream().anyMatch(KeyView::hasExpiredFields);
    views.forEach(
        view -> lastExpiredMillis = Math.max(lastExpiredMillis, view.lastExpiredMillis()));
    if (first
        .filter(one -> views.stream().allMatch(view -> view.header().equals(one.header())))
        .isPresent()) {
      header = first.get().header();
    } else {
      read(
          MapHeader.keyOf(selection.key()),
          record -> header = record.map(stored -> KeyView.afterGc(stored, viewUnixMillis)));
    }
    for (int i = 0; i < keys.size(); i++) {
      int index = i;
      named.add(first.flatMap(one -> one.named().get(index)));
      if (first.isEmpty()
          || !views.stream().allMatch(view -> view.named().get(index).equals(named.get(index)))) {
        read(keys.get(i), record -> named.set(index, record.map(this::inView)));
      }
    }
    if (first
        .filter(one -> one.covers(selection) && views.stream().allMatch(one::hasLeadingOf))
        .isPresent()) {
      leading.addAll(first.get().leading());
      end = first.get().end();
    } else if (selection.scans()) {
      readPage(Optional.empty());
    }
    reads.proceed();
  }

  private void read(RecordKey key, Consumer<Optional<StoredRecord>> whenRead) {
    RecordRead read = RecordRead.ofAllCopies(new Operation.Get(key), parent.context);
    reads.add(read, unused -> whenRead.accept(read.result().record()));
  }

  private StoredRecord inView(StoredRecord record) {
    if (KeyView.isExpiredValue(record.header(), viewUnixMillis)) {
      lastExpiredMillis = Math.max(lastExpiredMillis, record.header().expiration().unixMillis());
    }
    return KeyView.inView(record, viewUnixMillis, this::valueOrDigest);
  }

  private Bytes valueOrDigest(Bytes value) {
    if (!selection.hasValues()) {
      return Bytes.empty();
    }
    readBytes += detail == Detail.FULL ? value.size() : 0;
    if (readBytes > RequestLimits.MAX_RECORD_BYTES) {
      parent.refuse(Refusal.Kind.KEY_TOO_LARGE.refusal());
    }
    return detail == Detail.FULL ? value : KeySnapshot.digestOf(value);
  }

  private void readPage(Optional<Bytes> after) {
    int wanted = Math.max(1, selection.leadingCount());
    long pageUnixMillis = Math.min(viewUnixMillis, nowUnixMillis);
    lastExpiredMillis = Math.max(lastExpiredMillis, pageUnixMillis);
    var scan = new Operation.HScan(selection.key(), wanted - leading.size(), after);
    reads.add(
        new MapReadCoordination(scan, OptionalLong.of(pageUnixMillis), parent.context),
        answer -> {
          MapPage page = ((Answer.Page) answer).page();
          page.entries().forEach(this::addLeading);
          if (leading.size() < wanted && page.hasNext()) {
            readPage(Optional.of(page.entries().getLast().field()));
          } else {
            end = leading.size() < wanted ? KeyView.End.END_OF_MAP : KeyView.End.ENOUGH;
          }
        });
  }

  private void addLeading(MapEntry entry) {
    LiveRecord record = entry.record();
    Bytes value =
        detail == Detail.FULL && !selection.probes()
            ? valueOrDigest(record.value())
            : Bytes.empty();
    leading.add(
        new MapEntry(entry.field(), new LiveRecord(value, record.expiration(), record.version())));
  }

  /**
   * Applies the merged header to the fields, because the replicas that returned a field may all
   * lack that header.
   */
  private void finish() {
    MapHeader mapHeader = MapHeader.of(header);
    // Index 0 is the key's single record, which is not a field.
    named.subList(1, named.size()).replaceAll(mapHeader::appliedTo);
    KeyView view =
        new KeyView(
            header, named, leading, end, DeadFields.NONE, hasExpiredFields, lastExpiredMillis);
    if (view.sizeBytes() > RequestLimits.MAX_RECORD_BYTES) {
      parent.refuse(Refusal.Kind.KEY_TOO_LARGE.refusal());
    } else {
      whenMerged.accept(view);
    }
  }
}
