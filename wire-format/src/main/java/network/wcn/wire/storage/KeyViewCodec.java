package network.wcn.wire.storage;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.wcn.domain.map.DeadFields;
import network.wcn.domain.map.FieldFilter;
import network.wcn.domain.map.HeaderTtl;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.StoredField;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.KeyView;
import network.wcn.domain.replication.LogStatus;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.wire.postcard.PostcardReader;
import network.wcn.wire.postcard.PostcardWriter;

/** Encodes what replicas tell a coordinator about a whole key, and its requests to scan a map. */
final class KeyViewCodec {
  /** The shortest {@link StoredField}: an empty name, and five small numbers. */
  static final int MIN_FIELD_SIZE_BYTES = 6;

  /** The index of each constant is its number on the wire. */
  private static final List<KeyView.End> ENDS =
      List.of(KeyView.End.ENOUGH, KeyView.End.END_OF_MAP, KeyView.End.GAVE_UP);

  private static final List<LogStatus.Holds> HOLDS =
      List.of(
          LogStatus.Holds.ALL,
          LogStatus.Holds.SOME,
          LogStatus.Holds.NONE,
          LogStatus.Holds.UNRELATED);

  private static final int ALL = 0;
  private static final int UP_TO = 1;
  private static final int INHERITED = 2;
  private static final int EXPIRING_BEFORE = 3;

  private KeyViewCodec() {}

  static void writeView(PostcardWriter out, KeyView view) {
    out.option(view.header(), KeyViewCodec::writeStored);
    out.list(view.named(), (to, record) -> to.option(record, KeyViewCodec::writeStored));
    out.list(view.leading(), KeyCodec::writeEntry);
    out.variant(ENDS.indexOf(view.end()));
    writeDead(out, view.dead());
    out.bool(view.hasExpiredFields());
    out.u64(view.lastExpiredMillis());
  }

  static KeyView readView(PostcardReader in) {
    return new KeyView(
        in.option(KeyViewCodec::readStored),
        KeyCodec.boundedList(in, each -> each.option(KeyViewCodec::readStored)),
        KeyCodec.boundedList(in, KeyCodec::readEntry),
        ENDS.get(in.variant(ENDS.size())),
        readDead(in),
        in.bool(),
        in.u64());
  }

  static void writeDead(PostcardWriter out, DeadFields dead) {
    out.u64(dead.firstPeriod());
    out.list(
        List.copyOf(new TreeMap<>(dead.sums()).entrySet()),
        (to, sum) -> {
          to.u64(sum.getKey());
          to.u64(sum.getValue());
        });
  }

  static DeadFields readDead(PostcardReader in) {
    long firstPeriod = in.u64();
    Map<Long, Long> sums = new HashMap<>();
    for (int left = in.count(2); left > 0; left--) {
      sums.put(in.u64(), in.u64());
    }
    return new DeadFields(firstPeriod, sums);
  }

  static void writeStatus(PostcardWriter out, LogStatus status) {
    out.u64(status.accepted().micros());
    out.variant(HOLDS.indexOf(status.holds()));
    out.u64(status.decidedAtMillis());
  }

  static LogStatus readStatus(PostcardReader in) {
    return new LogStatus(
        RecordCodec.readVersion(in), HOLDS.get(in.variant(HOLDS.size())), in.u64());
  }

  static void writePromise(PostcardWriter out, ReplicaMetadata.Promise promise) {
    writeStatus(out, promise.status());
    out.option(promise.log(), PostcardWriter::bytes);
    out.option(promise.view(), KeyViewCodec::writeView);
    out.u64(promise.horizon().micros());
    out.u64(promise.lapsedBefore().micros());
    out.u64(promise.clockUnixMillis());
  }

  static ReplicaMetadata.Promise readPromise(PostcardReader in) {
    return new ReplicaMetadata.Promise(
        readStatus(in),
        in.option(PostcardReader::bytes),
        in.option(KeyViewCodec::readView),
        RecordCodec.readVersion(in),
        RecordCodec.readVersion(in),
        in.u64());
  }

  static void writeFilter(PostcardWriter out, FieldFilter filter) {
    switch (filter) {
      case FieldFilter.All unused -> out.variant(ALL);
      case FieldFilter.UpTo(var version) -> {
        out.variant(UP_TO);
        out.u64(version.micros());
      }
      case FieldFilter.Inherited(var ttl, long nowUnixSeconds) -> {
        out.variant(INHERITED);
        out.option(ttl, KeyViewCodec::writeTtl);
        out.u64(nowUnixSeconds);
      }
      case FieldFilter.ExpiringBefore(long unixSeconds) -> {
        out.variant(EXPIRING_BEFORE);
        out.u64(unixSeconds);
      }
    }
  }

  static FieldFilter readFilter(PostcardReader in) {
    return switch (in.variant(EXPIRING_BEFORE + 1)) {
      case ALL -> new FieldFilter.All();
      case UP_TO -> new FieldFilter.UpTo(RecordCodec.readVersion(in));
      case INHERITED -> new FieldFilter.Inherited(in.option(KeyViewCodec::readTtl), in.u64());
      default -> new FieldFilter.ExpiringBefore(in.u64());
    };
  }

  private static void writeTtl(PostcardWriter out, HeaderTtl ttl) {
    KeyCodec.writeExpiration(out, ttl.expiration());
    out.u64(ttl.covers().micros());
    out.bool(ttl.hasCopies());
  }

  private static HeaderTtl readTtl(PostcardReader in) {
    return new HeaderTtl(KeyCodec.readExpiration(in), RecordCodec.readVersion(in), in.bool());
  }

  static void writeFields(PostcardWriter out, ReplicaMetadata.OfFields found) {
    out.u64(found.highest().micros());
    KeyCodec.writeExpiration(out, found.latest());
    out.list(found.fields(), KeyViewCodec::writeField);
    out.bool(found.hasMoreFields());
    out.option(found.resumeAfter(), PostcardWriter::bytes);
  }

  static ReplicaMetadata.OfFields readFields(PostcardReader in) {
    return new ReplicaMetadata.OfFields(
        RecordCodec.readVersion(in),
        KeyCodec.readExpiration(in),
        in.list(MIN_FIELD_SIZE_BYTES, KeyViewCodec::readField),
        in.bool(),
        in.option(PostcardReader::bytes));
  }

  static void writeField(PostcardWriter out, StoredField field) {
    out.bytes(field.name());
    writeExactHeader(out, field.header());
  }

  static StoredField readField(PostcardReader in) {
    return new StoredField(in.bytes(), readExactHeader(in));
  }

  static void writeStored(PostcardWriter out, StoredRecord record) {
    writeExactHeader(out, record.header());
    out.bytes(record.payload());
  }

  static StoredRecord readStored(PostcardReader in) {
    return new StoredRecord(readExactHeader(in), in.bytes());
  }

  private static void writeExactHeader(PostcardWriter out, RecordHeader header) {
    RecordCodec.writeHeader(out, header);
    out.u16(header.expiration().detail());
  }

  private static RecordHeader readExactHeader(PostcardReader in) {
    return RecordCodec.readHeader(in).withDetail(in.u16());
  }
}
