package network.wcn.wire.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import network.wcn.domain.Bytes;
import network.wcn.domain.map.MapHeader;
import network.wcn.domain.map.MapType;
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
import network.wcn.domain.record.MapKey;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.postcard.PostcardReader;
import network.wcn.wire.postcard.PostcardWriter;

/**
 * Encodes atomic reads and updates of a key, and their answers. These requests travel as the
 * trailer of a {@code get_exp}, which already contains the key.
 *
 * @see "docs/internals/protocol.md#atomic-keys"
 */
final class KeyCodec {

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
  static <T> List<T> boundedList(PostcardReader in, Function<PostcardReader, T> element) {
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
    writeId(out, update.id());
    out.u64(update.turn().since().micros());
    out.u16(update.turn().holdMillis());
  }

  static Operation.UpdateKey readUpdate(PostcardReader in, MapKey key) {
    return new Operation.UpdateKey(
        new KeyCondition(readSelection(in, key), in.u64(), in.bool(), in.u64()),
        new KeyChange(boundedList(in, KeyCodec::readEdit), in.option(KeyCodec::readHeaderEdit)),
        readId(in),
        new Turn(RecordCodec.readVersion(in), in.u16()));
  }

  static void writeId(PostcardWriter out, UpdateId id) {
    out.u64(id.client());
    out.u64(id.sequence());
    out.u64(id.time().micros());
  }

  static UpdateId readId(PostcardReader in) {
    return new UpdateId(in.u64(), in.u64(), RecordCodec.readVersion(in));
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
    out.variant(edit.type().code());
    writeExpiration(out, edit.expiration());
    out.bool(edit.clearsFields());
    out.option(edit.replacedExpiration(), KeyCodec::writeExpiration);
  }

  private static KeyChange.HeaderEdit readHeaderEdit(PostcardReader in) {
    return new KeyChange.HeaderEdit(
        MapType.BY_CODE.get(in.variant(MapType.BY_CODE.size())),
        readExpiration(in),
        in.bool(),
        in.option(KeyCodec::readExpiration));
  }

  static void writeSnapshot(PostcardWriter out, KeySnapshot snapshot) {
    out.u64(snapshot.unixMillis());
    out.option(
        Optional.of(snapshot.header()).filter(header -> !header.equals(MapHeader.NONE)),
        (to, header) -> to.bytes(header.encode()));
    out.list(snapshot.named(), (to, record) -> to.option(record, KeyCodec::writeLive));
    out.list(snapshot.leading(), KeyCodec::writeEntry);
    out.bool(snapshot.isWholeMap());
    if (snapshot.stamp() != 0 || snapshot.doubtMillis() != 0) {
      out.u64(snapshot.stamp());
    }
    if (snapshot.doubtMillis() != 0) {
      out.u16(snapshot.doubtMillis());
    }
  }

  static KeySnapshot readSnapshot(PostcardReader in) {
    return new KeySnapshot(
        in.u64(),
        in.option(KeyCodec::readMapHeader).orElse(MapHeader.NONE),
        boundedList(in, each -> each.option(KeyCodec::readLive)),
        boundedList(in, KeyCodec::readEntry),
        in.bool(),
        in.remaining() == 0 ? 0 : in.u64(),
        in.remaining() == 0 ? 0 : in.u16());
  }

  private static MapHeader readMapHeader(PostcardReader in) {
    return MapHeader.decode(in.bytes())
        .orElseThrow(() -> new MalformedMessageException("the header of a map is unreadable"));
  }

  static void writeEntry(PostcardWriter out, MapEntry entry) {
    out.bytes(entry.field());
    writeLive(out, entry.record());
  }

  static MapEntry readEntry(PostcardReader in) {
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

  static void writeExpiration(PostcardWriter out, Expiration expiration) {
    out.u64(expiration.unixSeconds());
    out.u16(expiration.detail());
  }

  static Expiration readExpiration(PostcardReader in) {
    return RecordCodec.readExpiration(in).withDetail(in.u16());
  }
}
