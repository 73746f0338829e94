package network.wcn.domain.atomic.log;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.map.MapHeader;
import network.wcn.domain.operation.Turn;
import network.wcn.domain.operation.UpdateId;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;

/**
 * Encodes and decodes a {@link KeyLog}. The encoding names fields but not the key, so a log can
 * write only to the key at which it is stored.
 *
 * @see "docs/internals/protocol.md#atomic-keys"
 */
public final class KeyLogFormat {
  private static final byte FORMAT = 1;

  /** Format, the time, two versions, the turn, and the numbers of outcomes and writes. */
  private static final int FIXED_BYTES = 1 + 4 * Long.BYTES + 3 * Short.BYTES;

  private static final int OUTCOME_BYTES = 4 * Long.BYTES;

  /** Target, kind, two versions, the expiration with its detail, and two sizes. */
  private static final int WRITE_BYTES = 2 + 3 * Long.BYTES + Short.BYTES + 2 * Integer.BYTES;

  private static final byte SINGLE = 0;
  private static final byte FIELD = 1;
  private static final byte HEADER = 2;

  private KeyLogFormat() {}

  public static Bytes encode(KeyLog log) {
    int size = FIXED_BYTES + log.outcomes().size() * OUTCOME_BYTES;
    for (Map.Entry<RecordKey, StoredRecord> write : log.writes().entrySet()) {
      size += WRITE_BYTES + nameOf(write.getKey()).size() + write.getValue().payload().size();
      size += isRenewal(write.getValue()) ? Long.BYTES : 0;
    }
    ByteBuffer out =
        ByteBuffer.allocate(size)
            .put(FORMAT)
            .putLong(log.decidedAtMillis() * 1_000)
            .putLong(log.latest().micros())
            .putLong(log.horizon().micros())
            .putLong(log.turn().map(turn -> turn.since().micros()).orElse(0L))
            .putShort(log.turn().map(Turn::holdMillis).orElse(0).shortValue())
            .putShort((short) log.outcomes().size());
    for (KeyLog.Outcome outcome : log.outcomes()) {
      out.putLong(outcome.id().client())
          .putLong(outcome.id().sequence())
          .putLong(outcome.id().time().micros())
          .putLong(outcome.written().micros());
    }
    out.putShort((short) log.writes().size());
    log.writes().forEach((key, write) -> putWrite(out, key, write));
    // Release 0.8.0 cannot read a renewal's payload version in its place, and ignores this end.
    log.writes().values().stream()
        .filter(KeyLogFormat::isRenewal)
        .forEach(renewal -> out.putLong(renewal.header().payloadVersion().micros()));
    return Bytes.wrap(out.array());
  }

  private static boolean isRenewal(StoredRecord write) {
    return write.header().kind() == PayloadKind.NONE;
  }

  private static byte targetOf(RecordKey key) {
    if (key instanceof RecordKey.Single) {
      return SINGLE;
    }
    return key.namespace().equals(Namespace.OF_MAP_HEADERS) ? HEADER : FIELD;
  }

  private static Bytes nameOf(RecordKey key) {
    return key instanceof RecordKey.Field field && targetOf(key) == FIELD
        ? field.field()
        : Bytes.empty();
  }

  private static void putWrite(ByteBuffer out, RecordKey key, StoredRecord write) {
    RecordHeader header = write.header();
    Bytes name = nameOf(key);
    out.put(targetOf(key))
        .putInt(name.size())
        .put(name.unsafeArray())
        .put((byte) header.kind().code())
        .putLong(isRenewal(write) ? 0 : header.payloadVersion().micros())
        .putLong(header.expiration().unixSeconds())
        .putShort((short) header.expiration().detail())
        .putLong(header.version().micros())
        .putInt(write.payload().size())
        .put(write.payload().unsafeArray());
  }

  /** Returns the log of {@code key}, unless {@code encoded} is damaged or has a later format. */
  public static Optional<KeyLog> decode(MapKey key, Bytes encoded) {
    ByteBuffer in = ByteBuffer.wrap(encoded.unsafeArray());
    try {
      return in.get() == FORMAT ? Optional.of(read(key, in)) : Optional.empty();
    } catch (BufferUnderflowException
        | IndexOutOfBoundsException
        | IllegalArgumentException unused) {
      return Optional.empty();
    }
  }

  private static KeyLog read(MapKey key, ByteBuffer in) {
    long decidedAtMillis = in.getLong() / 1_000;
    RecordVersion latest = readVersion(in);
    RecordVersion horizon = readVersion(in);
    Optional<Turn> turn =
        Optional.of(new Turn(readVersion(in), in.getShort())).filter(held -> held.holdMillis() > 0);
    List<KeyLog.Outcome> outcomes = new ArrayList<>();
    for (int left = in.getShort(); left > 0; left--) {
      UpdateId id = new UpdateId(in.getLong(), in.getLong(), readVersion(in));
      outcomes.add(new KeyLog.Outcome(id, readVersion(in)));
    }
    Map<RecordKey, StoredRecord> writes = new LinkedHashMap<>();
    for (int left = in.getShort(); left > 0; left--) {
      writes.put(readTarget(key, in), readWrite(in));
    }
    if (in.hasRemaining()) {
      writes.replaceAll((record, write) ->
          isRenewal(write)
              ? StoredRecord.renewal(
                  readVersion(in), write.header().expiration(), write.header().version())
              : write);
    }
    return new KeyLog(writes, decidedAtMillis, latest, outcomes, horizon, turn);
  }

  private static RecordKey readTarget(MapKey key, ByteBuffer in) {
    byte target = in.get();
    Bytes name = readBytes(in);
    return switch (target) {
      case SINGLE -> new RecordKey.Single(key.namespace(), key.key());
      case FIELD -> key.field(name);
      case HEADER -> MapHeader.keyOf(key);
      default -> throw new IllegalArgumentException("unknown target of a write: " + target);
    };
  }

  private static StoredRecord readWrite(ByteBuffer in) {
    RecordHeader header =
        new RecordHeader(
            PayloadKind.BY_CODE.get(in.get()),
            readVersion(in),
            new Expiration(in.getLong()).withDetail(in.getShort()),
            readVersion(in));
    return new StoredRecord(header, readBytes(in));
  }

  private static RecordVersion readVersion(ByteBuffer in) {
    return new RecordVersion(in.getLong());
  }

  private static Bytes readBytes(ByteBuffer in) {
    int size = in.getInt();
    Bytes bytes = Bytes.of(in.slice(in.position(), size));
    in.position(in.position() + size);
    return bytes;
  }
}
