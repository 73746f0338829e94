package network.wcn.domain.replication.conditional;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;

/**
 * The bytes of a {@link DecisionLog}, which replicas store without reading them.
 *
 * @see "docs/internals/protocol.md#compare-and-set-and-listing"
 */
public final class DecisionLogFormat {
  private static final byte FORMAT = 1;
  private static final int DECISION_BYTES = 3 * Long.BYTES;

  /** Format, horizon, number of decisions, and the write's kind, version and expiration. */
  private static final int FIXED_BYTES = 1 + Long.BYTES + Short.BYTES + 1 + 2 * Long.BYTES;

  private DecisionLogFormat() {}

  public static Bytes encode(DecisionLog log) {
    Optional<RecordHeader> header = log.write().map(StoredRecord::header);
    Bytes value = log.write().map(StoredRecord::payload).orElse(Bytes.empty());
    ByteBuffer out =
        ByteBuffer.allocate(FIXED_BYTES + log.decisions().size() * DECISION_BYTES + value.size())
            .put(FORMAT)
            .putLong(log.horizon().micros())
            .putShort((short) log.decisions().size());
    for (DecisionLog.Decision decision : log.decisions()) {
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

  /** Returns the log, unless {@code form} is damaged or has a later format. */
  public static Optional<DecisionLog> decode(Bytes form) {
    ByteBuffer in = ByteBuffer.wrap(form.unsafeArray());
    try {
      return in.get() == FORMAT ? Optional.of(read(in)) : Optional.empty();
    } catch (BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  private static DecisionLog read(ByteBuffer in) {
    RecordVersion horizon = new RecordVersion(in.getLong());
    List<DecisionLog.Decision> decisions = new ArrayList<>();
    for (int left = in.getShort(); left > 0; left--) {
      decisions.add(
          new DecisionLog.Decision(
              in.getLong(), new RecordVersion(in.getLong()), new RecordVersion(in.getLong())));
    }
    PayloadKind kind = PayloadKind.BY_CODE.get(in.get());
    RecordVersion version = new RecordVersion(in.getLong());
    Expiration expiration = new Expiration(in.getLong());
    Optional<StoredRecord> write =
        kind == PayloadKind.NONE
            ? Optional.empty()
            : Optional.of(
                new StoredRecord(
                    new RecordHeader(kind, version, expiration, version), Bytes.of(in)));
    return new DecisionLog(write, decisions, horizon);
  }
}
