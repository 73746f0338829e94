package network.wcn.wire.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.KeyChange;
import network.wcn.domain.operation.KeyCondition;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.KeySnapshot;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Turn;
import network.wcn.domain.operation.UpdateId;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.FieldFilter;
import network.wcn.domain.record.MapHeader;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.KeyView;
import network.wcn.domain.replication.LogStatus;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.RequestTrailer;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.postcard.PostcardReader;
import network.wcn.wire.postcard.PostcardWriter;

/**
 * Encodes atomic reads and updates of a key, and the replicas' answers. These requests travel as
 * the trailer of a {@code get_exp}, which already contains the key.
 *
 * @see "docs/internals/protocol.md#atomic-keys"
 */
final class KeyCodec {
  /** The index of each constant is its number on the wire. */
  private static final List<KeyView.End> ENDS =
      List.of(KeyView.End.ENOUGH, KeyView.End.END_OF_MAP, KeyView.End.GAVE_UP);

  private static final List<LogStatus.Holds> HOLDS =
      List.of(
          LogStatus.Holds.ALL,
          LogStatus.Holds.SOME,
          LogStatus.Holds.NONE,
          LogStatus.Holds.UNRELATED);

  private static final int UNCHANGED = 0;
  private static final int PUT = 1;
  private static final int EXPIRE = 2;
  private static final int DELETE = 3;

  private KeyCodec() {}

  static void writeSelection(PostcardWriter out, KeySelection selection) {
    out.list(selection.fields(), PostcardWriter::bytes);
    out.bool(selection.hasValues());
    out.u32(selection.leadingCount());
    out.bool(selection.probes());
  }

  static KeySelection readSelection(PostcardReader in, MapKey key) {
    return new KeySelection(
        key,
        boundedList(in, PostcardReader::bytes),
        in.bool(),
        readCount(in, KeySelection.MAX_MAP_FIELDS + 1),
        in.bool());
  }

  /**
   * Reads a list with a bounded length, because an element uses far more memory than its encoding.
   */
  private static <T> List<T> boundedList(PostcardReader in, Function<PostcardReader, T> element) {
    List<T> elements = new ArrayList<>();
    // The longest list has all named fields and the key's single record.
    for (int left = readCount(in, KeySelection.MAX_NAMED_FIELDS + 1); left > 0; left--) {
      elements.add(element.apply(in));
    }
    return elements;
  }

  private static int readCount(PostcardReader in, int max) {
    return in.variant(max + 1);
  }

  static void writeUpdate(PostcardWriter out, Operation.UpdateKey update) {
    KeyCondition condition = update.condition();
    writeSelection(out, condition.selection());
    out.u64(condition.fingerprint());
    out.bool(condition.includesVersions());
    out.u64(condition.unixMillis());
    out.list(update.change().named(), KeyCodec::writeEdit);
    out.option(update.change().header(), KeyCodec::writeHeaderEdit);
    out.u64(update.id().client());
    out.u64(update.id().sequence());
    out.u64(update.id().time().micros());
    out.u64(update.turn().since().micros());
    out.u16(update.turn().holdMillis());
  }

  static Operation.UpdateKey readUpdate(PostcardReader in, MapKey key) {
    return new Operation.UpdateKey(
        new KeyCondition(readSelection(in, key), in.u64(), in.bool(), in.u64()),
        new KeyChange(boundedList(in, KeyCodec::readEdit), in.option(KeyCodec::readHeaderEdit)),
        new UpdateId(in.u64(), in.u64(), RecordCodec.readVersion(in)),
        new Turn(RecordCodec.readVersion(in), in.u16()));
  }

  private static void writeEdit(PostcardWriter out, Optional<KeyChange.Edit> edit) {
    switch (edit.orElse(null)) {
      case null -> out.variant(UNCHANGED);
      case KeyChange.Put(Bytes value, Expiration expiration) -> {
        out.variant(PUT);
        out.bytes(value);
        writeExpiration(out, expiration);
      }
      case KeyChange.Expire(Expiration expiration) -> {
        out.variant(EXPIRE);
        writeExpiration(out, expiration);
      }
      case KeyChange.Delete(boolean cancelsFailedWrites) -> {
        out.variant(DELETE);
        out.bool(cancelsFailedWrites);
      }
    }
  }

  private static Optional<KeyChange.Edit> readEdit(PostcardReader in) {
    return switch (in.variant(DELETE + 1)) {
      case UNCHANGED -> Optional.empty();
      case PUT -> Optional.of(new KeyChange.Put(in.bytes(), readExpiration(in)));
      case EXPIRE -> Optional.of(new KeyChange.Expire(readExpiration(in)));
      default -> Optional.of(new KeyChange.Delete(in.bool()));
    };
  }

  private static void writeHeaderEdit(PostcardWriter out, KeyChange.HeaderEdit edit) {
    out.bool(edit.isSet());
    writeExpiration(out, edit.expiration());
    out.bool(edit.clearsFields());
    out.option(edit.replacedExpiration(), KeyCodec::writeExpiration);
  }

  private static KeyChange.HeaderEdit readHeaderEdit(PostcardReader in) {
    return new KeyChange.HeaderEdit(
        in.bool(), readExpiration(in), in.bool(), in.option(KeyCodec::readExpiration));
  }

  static void writeSnapshot(PostcardWriter out, KeySnapshot snapshot) {
    out.u64(snapshot.unixMillis());
    out.option(
        Optional.of(snapshot.header()).filter(header -> !header.equals(MapHeader.NONE)),
        (to, header) -> to.bytes(header.encode()));
    out.list(snapshot.named(), (to, record) -> to.option(record, KeyCodec::writeLive));
    out.list(snapshot.leading(), KeyCodec::writeEntry);
    out.bool(snapshot.isWholeMap());
  }

  static KeySnapshot readSnapshot(PostcardReader in) {
    return new KeySnapshot(
        in.u64(),
        in.option(KeyCodec::readMapHeader).orElse(MapHeader.NONE),
        boundedList(in, each -> each.option(KeyCodec::readLive)),
        boundedList(in, KeyCodec::readEntry),
        in.bool());
  }

  private static MapHeader readMapHeader(PostcardReader in) {
    return MapHeader.decode(in.bytes())
        .orElseThrow(() -> new MalformedMessageException("the header of a map is unreadable"));
  }

  static void writeView(PostcardWriter out, KeyView view) {
    out.option(view.header(), KeyCodec::writeStored);
    out.list(view.named(), (to, record) -> to.option(record, KeyCodec::writeStored));
    out.list(view.leading(), KeyCodec::writeEntry);
    out.variant(ENDS.indexOf(view.end()));
    out.u64(view.skippedHash());
  }

  static KeyView readView(PostcardReader in) {
    return new KeyView(
        in.option(KeyCodec::readStored),
        boundedList(in, each -> each.option(KeyCodec::readStored)),
        boundedList(in, KeyCodec::readEntry),
        ENDS.get(in.variant(ENDS.size())),
        in.u64());
  }

  /** Writes what follows the vote in a promise. */
  static void writePromise(PostcardWriter out, ReplicaMetadata.KeyPromise promise) {
    out.variant(HOLDS.indexOf(promise.holds()));
    out.option(promise.view(), KeyCodec::writeView);
    out.list(promise.recordLogs(), KeyCodec::writeStatus);
    out.u64(promise.clockUnixMillis());
  }

  static ReplicaMetadata.KeyPromise readPromise(PostcardReader in, ReplicaMetadata.Vote vote) {
    return new ReplicaMetadata.KeyPromise(
        vote,
        HOLDS.get(in.variant(HOLDS.size())),
        in.option(KeyCodec::readView),
        boundedList(in, KeyCodec::readStatus),
        in.u64());
  }

  static void writeScan(PostcardWriter out, RequestTrailer.FieldScan scan) {
    FieldFilter filter = scan.filter();
    out.bytes(filter.header().encode());
    out.u64(filter.deletedUpTo().micros());
    out.u64(filter.extendedToSeconds());
    out.bool(filter.selectsLater());
    out.u64(filter.nowUnixSeconds());
    out.option(scan.after(), PostcardWriter::bytes);
  }

  static RequestTrailer.FieldScan readScan(PostcardReader in) {
    return new RequestTrailer.FieldScan(
        new FieldFilter(
            readMapHeader(in), RecordCodec.readVersion(in), in.u64(), in.bool(), in.u64()),
        in.option(PostcardReader::bytes));
  }

  static void writeFields(PostcardWriter out, ReplicaMetadata.OfFields fields) {
    out.u64(fields.highest().micros());
    out.list(fields.names(), PostcardWriter::bytes);
    out.bool(fields.hasMoreNames());
    out.option(fields.resumeAfter(), PostcardWriter::bytes);
  }

  static ReplicaMetadata.OfFields readFields(PostcardReader in) {
    return new ReplicaMetadata.OfFields(
        RecordCodec.readVersion(in),
        boundedList(in, PostcardReader::bytes),
        in.bool(),
        in.option(PostcardReader::bytes));
  }

  /** Writes the trailer with the map's header, if {@code metadata} has one. */
  static void writeMapHeaderOf(PostcardWriter out, ReplicaMetadata metadata) {
    if (metadata instanceof ReplicaMetadata.UnderMapHeader read) {
      Trailer.MAP_HEADER.write(out, Optional.of(read.header()), KeyCodec::writeStored);
    } else if (metadata instanceof ReplicaMetadata.UnderExpiredMapHeader(var read)) {
      Trailer.MAP_HEADER.write(
          out,
          Optional.of(read.header()),
          (to, header) -> {
            writeStored(to, header);
            ReplicaMetadataCodec.writeFlag(to, true);
          });
    }
  }

  static ReplicaMetadata readUnderMapHeader(PostcardReader in, ReplicaMetadata ofRead) {
    var read = new ReplicaMetadata.UnderMapHeader(ofRead, readStored(in));
    return ReplicaMetadataCodec.readFlag(in)
        ? new ReplicaMetadata.UnderExpiredMapHeader(read)
        : read;
  }

  static void writeStatus(PostcardWriter out, LogStatus status) {
    out.u64(status.accepted().micros());
    out.u64(status.promised().micros());
    out.variant(HOLDS.indexOf(status.holds()));
  }

  static LogStatus readStatus(PostcardReader in) {
    return new LogStatus(
        RecordCodec.readVersion(in),
        RecordCodec.readVersion(in),
        HOLDS.get(in.variant(HOLDS.size())));
  }

  static void writeStored(PostcardWriter out, StoredRecord record) {
    RecordCodec.writeHeader(out, record.header());
    out.u16(record.header().expiration().detail());
    out.bytes(record.payload());
  }

  static StoredRecord readStored(PostcardReader in) {
    return new StoredRecord(RecordCodec.readHeader(in).withDetail(in.u16()), in.bytes());
  }

  private static void writeEntry(PostcardWriter out, MapEntry entry) {
    out.bytes(entry.field());
    writeLive(out, entry.record());
  }

  private static MapEntry readEntry(PostcardReader in) {
    return new MapEntry(in.bytes(), readLive(in));
  }

  private static void writeLive(PostcardWriter out, LiveRecord record) {
    out.bytes(record.value());
    writeExpiration(out, record.expiration());
    out.u64(record.version().micros());
  }

  private static LiveRecord readLive(PostcardReader in) {
    return new LiveRecord(in.bytes(), readExpiration(in), RecordCodec.readVersion(in));
  }

  private static void writeExpiration(PostcardWriter out, Expiration expiration) {
    out.u64(expiration.unixSeconds());
    out.u16(expiration.detail());
  }

  private static Expiration readExpiration(PostcardReader in) {
    return RecordCodec.readExpiration(in).withDetail(in.u16());
  }
}
