package network.wcn.wire.storage;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.postcard.PostcardReader;
import network.wcn.wire.postcard.PostcardWriter;

/**
 * Encodes the metadata that our replicas append to a response, so that a coordinator can compare
 * replicas.
 *
 * <p>For a record that the answer already contains, the metadata adds only the payload's version.
 * In a page, such a field takes two bytes if its two versions are equal.
 */
final class ReplicaMetadataCodec {
  private static final int OF_RECORD = 0;
  private static final int OF_PAGE = 1;
  private static final int OF_DIGEST = 2;
  private static final int PAUSED = 3;
  private static final int VOTE = 4;

  // Kinds 5 to 7 are the answers in ExtensionCodec, which use the same trailer.
  private static final int OF_KEY = 8;
  private static final int KEY_PROMISE = 9;
  private static final int BESIDE_KEY_LOG = 10;
  static final int OF_FIELDS = 11;

  /** The replica has no such record. */
  private static final int ABSENT = 0;

  /** The record is in the answer. In a page, it is the next entry. */
  private static final int ANSWERED = 1;

  /** The record is not in the answer, or differs from it, so its whole header follows. */
  private static final int HIDDEN = 2;

  private static final int FORMS = 3;

  /** The shortest metadata of a field: its form and the payload's version. */
  private static final int MIN_FIELD_SIZE_BYTES = 2;

  private ReplicaMetadataCodec() {}

  static void write(PostcardWriter out, ReplicaMetadata metadata, Answer answer) {
    switch (metadata) {
      case ReplicaMetadata.OfRecord(var header, var hiddenPayload) -> {
        out.variant(OF_RECORD);
        if (header.isEmpty()) {
          out.variant(ABSENT);
        } else if (hiddenPayload.isEmpty() && matchesRecord(answered(answer), header.get())) {
          out.variant(ANSWERED);
          RecordCodec.writePayloadVersion(out, header.get());
        } else {
          out.variant(HIDDEN);
          RecordCodec.writeHeader(out, header.get());
          out.option(hiddenPayload, PostcardWriter::bytes);
        }
      }
      case ReplicaMetadata.OfPage(var fields, boolean endsAtDeadField) -> {
        out.variant(OF_PAGE);
        out.u64(fields.size());
        writeFields(out, fields, entries(answer));
        writeFlag(out, endsAtDeadField);
      }
      case ReplicaMetadata.OfDigest(
              long liveCount,
              long hash,
              var coveredUntil,
              boolean endsAtDeadField) -> {
        out.variant(OF_DIGEST);
        out.u64(liveCount);
        out.u64(hash);
        out.option(coveredUntil, PostcardWriter::bytes);
        writeFlag(out, endsAtDeadField);
      }
      case ReplicaMetadata.Vote vote -> writeVote(out, VOTE, vote);
      case ReplicaMetadata.KeyPromise promise -> {
        writeVote(out, KEY_PROMISE, promise.vote());
        KeyCodec.writePromise(out, promise);
      }
      case ReplicaMetadata.BesideKeyLog(var vote, var keyLog) -> {
        writeVote(out, BESIDE_KEY_LOG, vote);
        KeyCodec.writeStatus(out, keyLog);
      }
      case ReplicaMetadata.OfKey(var view, var log, long clockUnixMillis) -> {
        out.variant(OF_KEY);
        KeyCodec.writeView(out, view);
        KeyCodec.writeStatus(out, log);
        out.u64(clockUnixMillis);
      }
      case ReplicaMetadata.UnderMapHeader(var ofRead, var unused) -> write(out, ofRead, answer);
      case ReplicaMetadata.UnderExpiredMapHeader(var read) -> write(out, read, answer);
      case ReplicaMetadata.OfFields fields -> {
        out.variant(OF_FIELDS);
        KeyCodec.writeFields(out, fields);
      }
      case ReplicaMetadata.Paused(var retained, long gcHorizonSeconds) -> {
        out.variant(PAUSED);
        out.u64(gcHorizonSeconds);
        write(out, retained, answer);
      }
    }
  }

  /** Writes the optional flag at the end of a trailer body. False is encoded by omitting it. */
  static void writeFlag(PostcardWriter out, boolean flag) {
    if (flag) {
      out.bool(true);
    }
  }

  static boolean readFlag(PostcardReader in) {
    return in.remaining() > 0 && in.u8() == 1;
  }

  private static void writeFields(
      PostcardWriter out, List<ReplicaMetadata.FieldHeader> fields, List<MapEntry> entries) {
    int next = 0;
    for (ReplicaMetadata.FieldHeader field : fields) {
      if (next < entries.size() && matchesEntry(entries.get(next), field)) {
        out.variant(ANSWERED);
        RecordCodec.writePayloadVersion(out, field.header());
        next++;
      } else {
        writeHiddenField(out, field);
      }
    }
  }

  private static void writeHiddenField(PostcardWriter out, ReplicaMetadata.FieldHeader field) {
    out.variant(HIDDEN);
    out.bytes(field.field());
    RecordCodec.writeHeader(out, field.header());
    out.option(field.hiddenPayload(), PostcardWriter::bytes);
  }

  private static void writeVote(PostcardWriter out, int kind, ReplicaMetadata.Vote vote) {
    out.variant(kind);
    out.u64(vote.outbidBy().micros());
    out.bool(vote.isComplete());
    out.option(vote.accepted(), ReplicaMetadataCodec::writeStored);
    out.option(vote.digest(), ReplicaMetadataCodec::writeStored);
  }

  private static ReplicaMetadata.Vote readVote(PostcardReader in) {
    return new ReplicaMetadata.Vote(
        RecordCodec.readVersion(in),
        in.bool(),
        in.option(ReplicaMetadataCodec::readStored),
        in.option(ReplicaMetadataCodec::readStored));
  }

  private static void writeStored(PostcardWriter out, StoredRecord record) {
    RecordCodec.writeHeader(out, record.header());
    out.bytes(record.payload());
  }

  private static StoredRecord readStored(PostcardReader in) {
    return new StoredRecord(RecordCodec.readHeader(in), in.bytes());
  }

  static ReplicaMetadata read(PostcardReader in, int kind, Answer answer) {
    return switch (kind) {
      case PAUSED -> {
        long gcHorizonSeconds = in.u64();
        yield new ReplicaMetadata.Paused(read(in, in.variant(PAUSED), answer), gcHorizonSeconds);
      }
      case VOTE -> readVote(in);
      case OF_FIELDS -> KeyCodec.readFields(in);
      case KEY_PROMISE -> KeyCodec.readPromise(in, readVote(in));
      case BESIDE_KEY_LOG ->
          new ReplicaMetadata.BesideKeyLog(readVote(in), KeyCodec.readStatus(in));
      case OF_KEY ->
          new ReplicaMetadata.OfKey(KeyCodec.readView(in), KeyCodec.readStatus(in), in.u64());
      case OF_RECORD -> readRecord(in, answered(answer));
      case OF_PAGE -> new ReplicaMetadata.OfPage(readFields(in, entries(answer)), readFlag(in));
      default ->
          new ReplicaMetadata.OfDigest(
              in.u64(), in.u64(), in.option(PostcardReader::bytes), readFlag(in));
    };
  }

  private static ReplicaMetadata readRecord(PostcardReader in, Optional<LiveRecord> answered) {
    return switch (in.variant(FORMS)) {
      case ABSENT -> new ReplicaMetadata.OfRecord(Optional.empty(), Optional.empty());
      case ANSWERED -> {
        LiveRecord record =
            answered.orElseThrow(() ->
                new MalformedMessageException("metadata of a record that is not in the answer"));
        yield new ReplicaMetadata.OfRecord(
            Optional.of(readAnsweredHeader(in, record)), Optional.empty());
      }
      default ->
          new ReplicaMetadata.OfRecord(
              Optional.of(RecordCodec.readHeader(in)), in.option(PostcardReader::bytes));
    };
  }

  private static List<ReplicaMetadata.FieldHeader> readFields(
      PostcardReader in, List<MapEntry> entries) {
    int count = in.count(MIN_FIELD_SIZE_BYTES);
    List<ReplicaMetadata.FieldHeader> fields = new ArrayList<>(count);
    int next = 0;
    for (int i = 0; i < count; i++) {
      switch (in.variant(FORMS)) {
        case ANSWERED -> {
          if (next == entries.size()) {
            throw new MalformedMessageException(
                "metadata of more than the page's " + next + " entries");
          }
          MapEntry entry = entries.get(next++);
          RecordHeader header = readAnsweredHeader(in, entry.record());
          fields.add(new ReplicaMetadata.FieldHeader(entry.field(), header, Optional.empty()));
        }
        case HIDDEN -> {
          Bytes field = in.bytes();
          RecordHeader header = RecordCodec.readHeader(in);
          fields.add(
              new ReplicaMetadata.FieldHeader(field, header, in.option(PostcardReader::bytes)));
        }
        default -> throw new MalformedMessageException("metadata of an absent field");
      }
    }
    return fields;
  }

  private static RecordHeader readAnsweredHeader(PostcardReader in, LiveRecord record) {
    return new RecordHeader(
        PayloadKind.VALUE,
        RecordCodec.readPayloadVersion(in, record.version()),
        record.expiration(),
        record.version());
  }

  private static boolean matchesEntry(MapEntry entry, ReplicaMetadata.FieldHeader field) {
    return field.hiddenPayload().isEmpty()
        && matchesRecord(Optional.of(entry.record()), field.header())
        && entry.field().equals(field.field());
  }

  /**
   * Returns whether {@code header} can be derived from {@code record}, except for the payload's
   * version.
   */
  private static boolean matchesRecord(Optional<LiveRecord> record, RecordHeader header) {
    return header.kind() == PayloadKind.VALUE
        && record.isPresent()
        && record.get().version().equals(header.version())
        && record.get().expiration().equals(header.expiration());
  }

  private static Optional<LiveRecord> answered(Answer answer) {
    return answer instanceof Answer.Found(var record) ? record : Optional.empty();
  }

  private static List<MapEntry> entries(Answer answer) {
    return answer instanceof Answer.Page(var page) ? page.entries() : List.of();
  }
}
