package network.wcn.wire.storage;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.wire.postcard.PostcardReader;
import network.wcn.wire.postcard.PostcardWriter;

/** Encodes and decodes what many storage messages contain: records, map entries and errors. */
final class RecordCodec {
  /** Size of an entry without field and value: two empty byte strings and two numbers. */
  static final int MIN_ENTRY_SIZE_BYTES = 4;

  /** The index of a code is its number on the wire. */
  private static final List<Refusal.Code> REFUSALS =
      List.of(
          Refusal.Code.INTERNAL, Refusal.Code.UNAUTHORIZED, Refusal.Code.KEYSPACE_VERSION_MISMATCH);

  /** The error code that only the reference sends. */
  private static final int INVALID_ARGUMENT = 3;

  private RecordCodec() {}

  static void writeRecord(PostcardWriter out, LiveRecord record) {
    out.bytes(record.value());
    out.u64(record.expiration().unixSeconds());
    out.u64(record.version().micros());
  }

  static LiveRecord readRecord(PostcardReader in) {
    return new LiveRecord(in.bytes(), readExpiration(in), readVersion(in));
  }

  static void writeEntry(PostcardWriter out, MapEntry entry) {
    out.bytes(entry.field());
    writeRecord(out, entry.record());
  }

  static MapEntry readEntry(PostcardReader in) {
    return new MapEntry(in.bytes(), readRecord(in));
  }

  static Expiration readExpiration(PostcardReader in) {
    return new Expiration(in.u64());
  }

  static RecordVersion readVersion(PostcardReader in) {
    return new RecordVersion(in.u64());
  }

  /** Writes a record header as our trailers encode it. */
  static void writeHeader(PostcardWriter out, RecordHeader header) {
    out.variant(header.kind().code());
    out.u64(header.expiration().unixSeconds());
    out.u64(header.expirationVersion().micros());
    writePayloadVersion(out, header);
  }

  static RecordHeader readHeader(PostcardReader in) {
    PayloadKind kind = PayloadKind.BY_CODE.get(in.variant(PayloadKind.BY_CODE.size()));
    Expiration expiration = readExpiration(in);
    RecordVersion version = readVersion(in);
    RecordVersion payloadVersion = readPayloadVersion(in, version);
    return new RecordHeader(
        kind, kind == PayloadKind.NONE ? RecordVersion.NONE : payloadVersion, expiration, version);
  }

  /** Writes the payload's version, or 0 if it equals the expiration's version. */
  static void writePayloadVersion(PostcardWriter out, RecordHeader header) {
    boolean same = header.payloadVersion().equals(header.expirationVersion());
    out.u64(same ? 0 : header.payloadVersion().micros());
  }

  static RecordVersion readPayloadVersion(PostcardReader in, RecordVersion expirationVersion) {
    RecordVersion payloadVersion = readVersion(in);
    return payloadVersion.isNone() ? expirationVersion : payloadVersion;
  }

  static void writeRefusal(PostcardWriter out, Refusal refusal) {
    out.u8(REFUSALS.indexOf(refusal.code()));
    out.option(refusal.message(), PostcardWriter::string);
  }

  /** Reads a refusal. An unknown code becomes an internal error that names the code. */
  static Refusal readRefusal(PostcardReader in) {
    int code = in.u8();
    Optional<String> message = in.option(PostcardReader::string);
    if (code == INVALID_ARGUMENT) {
      return Refusal.invalid(
          message.orElse(
              "a server of the reference has rejected an argument, such as a page size"));
    }
    return code < REFUSALS.size()
        ? new Refusal(REFUSALS.get(code), message)
        : Refusal.internal("unknown error code " + code + message.map(m -> ": " + m).orElse(""));
  }
}
