package network.wcn.domain.replication.paxos;

import com.dynatrace.hash4j.hashing.Hashing;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Turn;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;

/**
 * Encodes and decodes a {@link DecisionLog}.
 *
 * <p>The format has no fields for a turn or for the detail of a write. They are stored in
 * <em>annexes</em>, which have the layout of decisions. An annex is recognized by a hash of the
 * ballot in its ID.
 *
 * @see "docs/internals/protocol.md#compare-and-set-and-listing"
 */
public final class DecisionLogFormat {
  private static final byte FORMAT = 1;
  private static final int DECISION_BYTES = 3 * Long.BYTES;

  /** Format, horizon, number of decisions, and the write's kind, version and expiration. */
  private static final int FIXED_BYTES = 1 + Long.BYTES + Short.BYTES + 1 + 2 * Long.BYTES;

  private static final int WRITE_ANNEX = 1;
  private static final int TURN_ANNEX = 2;

  /** The bits of an annex's ID that hold its data: an expiration's detail, or a turn's duration. */
  private static final long ANNEX_DATA_MASK = 0xffff;

  private DecisionLogFormat() {}

  private static long annexId(int kind, RecordVersion ballot) {
    return Hashing.xxh3_64().hashLongLongToLong(kind, ballot.micros()) & ~ANNEX_DATA_MASK;
  }

  private static List<DecisionLog.Decision> entriesOf(DecisionLog log, RecordVersion ballot) {
    List<DecisionLog.Decision> entries = new ArrayList<>();
    log.write()
        .map(StoredRecord::header)
        .filter(write ->
            write.expiration().detail() != 0 || write.version().isAfter(write.payloadVersion()))
        .ifPresent(write ->
            entries.add(
                new DecisionLog.Decision(
                    annexId(WRITE_ANNEX, ballot) | write.expiration().detail(),
                    log.horizon(),
                    write.payloadVersion())));
    log.turn()
        .ifPresent(turn ->
            entries.add(
                new DecisionLog.Decision(
                    annexId(TURN_ANNEX, ballot) | turn.holdMillis(), log.horizon(), turn.since())));
    entries.addAll(log.decisions());
    return entries;
  }

  /** Removes and returns the first entry if it is the annex with {@code id}. */
  private static Optional<DecisionLog.Decision> takeAnnex(
      List<DecisionLog.Decision> entries, long id) {
    return !entries.isEmpty() && (entries.getFirst().id() & ~ANNEX_DATA_MASK) == id
        ? Optional.of(entries.removeFirst())
        : Optional.empty();
  }

  /** Returns the bytes to propose with {@code ballot}. */
  public static Bytes encode(DecisionLog log, RecordVersion ballot) {
    List<DecisionLog.Decision> entries = entriesOf(log, ballot);
    Optional<RecordHeader> header = log.write().map(StoredRecord::header);
    Bytes value = log.write().map(StoredRecord::payload).orElse(Bytes.empty());
    ByteBuffer out =
        ByteBuffer.allocate(FIXED_BYTES + entries.size() * DECISION_BYTES + value.size())
            .put(FORMAT)
            .putLong(log.horizon().micros())
            .putShort((short) entries.size());
    for (DecisionLog.Decision decision : entries) {
      out.putLong(decision.id())
          .putLong(decision.requested().micros())
          .putLong(decision.written().micros());
    }
    out.put((byte) header.map(RecordHeader::kind).orElse(PayloadKind.NONE).code())
        .putLong(header.map(write -> write.version().micros()).orElse(0L))
        .putLong(header.map(write -> write.expiration().unixSeconds()).orElse(0L))
        .put(value.unsafeArray());
    return Bytes.wrap(out.array());
  }

  /** Returns the log, unless {@code encoded} is damaged or has a later format. */
  public static Optional<DecisionLog> decode(Bytes encoded, RecordVersion ballot) {
    ByteBuffer in = ByteBuffer.wrap(encoded.unsafeArray());
    try {
      return in.get() == FORMAT ? Optional.of(read(in, ballot)) : Optional.empty();
    } catch (BufferUnderflowException
        | IndexOutOfBoundsException
        | IllegalArgumentException unused) {
      return Optional.empty();
    }
  }

  private static DecisionLog read(ByteBuffer in, RecordVersion ballot) {
    RecordVersion horizon = new RecordVersion(in.getLong());
    List<DecisionLog.Decision> decisions = new ArrayList<>();
    for (int left = in.getShort(); left > 0; left--) {
      decisions.add(
          new DecisionLog.Decision(
              in.getLong(), new RecordVersion(in.getLong()), new RecordVersion(in.getLong())));
    }
    PayloadKind kind = PayloadKind.BY_CODE.get(in.get());
    RecordVersion version = new RecordVersion(in.getLong());
    Optional<DecisionLog.Decision> writeAnnex = takeAnnex(decisions, annexId(WRITE_ANNEX, ballot));
    RecordVersion valueVersion = writeAnnex.map(DecisionLog.Decision::written).orElse(version);
    Expiration expiration =
        new Expiration(in.getLong())
            .withDetail(writeAnnex.map(annex -> (int) (annex.id() & ANNEX_DATA_MASK)).orElse(0));
    Optional<Turn> turn =
        takeAnnex(decisions, annexId(TURN_ANNEX, ballot))
            .map(annex -> new Turn(annex.written(), (int) (annex.id() & ANNEX_DATA_MASK)));
    Optional<StoredRecord> write =
        kind == PayloadKind.NONE
            ? Optional.empty()
            : Optional.of(
                new StoredRecord(
                    new RecordHeader(kind, valueVersion, expiration, version), Bytes.of(in)));
    return new DecisionLog(write, decisions, horizon, turn);
  }
}
