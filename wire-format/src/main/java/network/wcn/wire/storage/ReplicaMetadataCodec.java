package network.wcn.wire.storage;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.map.MapState;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.postcard.PostcardReader;
import network.wcn.wire.postcard.PostcardWriter;

/**
 * Encodes the metadata that our replicas append to a response, so that a coordinator can compare
 * replicas. For a record that the answer already contains, the metadata adds only the payload's
 * version.
 */
final class ReplicaMetadataCodec {
  private static final int OF_RECORD = 0;

  // The kinds in between are the answers in ExtensionCodec, or retired.
  private static final int OF_PAGE = 12;
  private static final int OF_KEY = 13;
  private static final int VOTE = 14;
  static final int OF_FIELDS = 15;

  /** The replica has no such record. */
  private static final int ABSENT = 0;

  /** The record is in the answer. */
  private static final int ANSWERED = 1;

  /** The record is not in the answer, or differs from it, so its whole header follows. */
  private static final int HIDDEN = 2;

  private ReplicaMetadataCodec() {}

  static void write(PostcardWriter out, ReplicaMetadata metadata, Answer answer) {
    switch (metadata) {
      case ReplicaMetadata.OfRecord record -> {
        out.variant(OF_RECORD);
        writeRecord(out, record, answer);
      }
      case ReplicaMetadata.OfPage(
              long liveCount,
              long hash,
              var until,
              var dead,
              var listedDead,
              long liveSum) -> {
        out.variant(OF_PAGE);
        out.u64(liveCount);
        out.u64(hash);
        out.option(until, PostcardWriter::bytes);
        KeyViewCodec.writeDead(out, dead);
        out.list(listedDead, KeyViewCodec::writeField);
        out.u64(liveSum);
      }
      case ReplicaMetadata.OfKey(var view, var log, long clockUnixMillis) -> {
        out.variant(OF_KEY);
        KeyViewCodec.writeView(out, view);
        KeyViewCodec.writeStatus(out, log);
        out.u64(clockUnixMillis);
      }
      case ReplicaMetadata.Vote(var outbidBy, boolean isComplete, var promise) -> {
        out.variant(VOTE);
        out.u64(outbidBy.micros());
        out.bool(isComplete);
        out.option(promise, KeyViewCodec::writePromise);
      }
      case ReplicaMetadata.OfFields fields -> {
        out.variant(OF_FIELDS);
        KeyViewCodec.writeFields(out, fields);
      }
    }
  }

  private static void writeRecord(
      PostcardWriter out, ReplicaMetadata.OfRecord record, Answer answer) {
    RecordHeader header = record.header().orElse(null);
    if (header == null) {
      out.variant(ABSENT);
    } else if (record.hiddenPayload().isEmpty() && isAnswered(header, answer)) {
      out.variant(ANSWERED);
      RecordCodec.writePayloadVersion(out, header);
    } else {
      out.variant(HIDDEN);
      RecordCodec.writeHeader(out, header);
      out.option(record.hiddenPayload(), PostcardWriter::bytes);
    }
    out.u16(header == null ? 0 : header.expiration().detail());
    out.u64(record.clockUnixMillis());
  }

  /** Writes the trailer with the header of a field's map, and whether that map has expired. */
  static void writeMapHeader(PostcardWriter out, ReplicaMetadata metadata) {
    if (metadata instanceof ReplicaMetadata.OfRecord record) {
      Trailer.MAP_HEADER.write(
          out,
          record.mapHeader(),
          (to, header) -> {
            KeyViewCodec.writeStored(to, header);
            to.bool(MapState.of(record.mapHeader()).hasExpired(record.clockUnixMillis()));
          });
    }
  }

  /** Reads the body of the main trailer. {@code trailers} is positioned before all trailers. */
  static ReplicaMetadata read(PostcardReader in, int kind, Answer answer, PostcardReader trailers) {
    return switch (kind) {
      case OF_RECORD ->
          readRecord(in, answer, Trailer.MAP_HEADER.read(trailers, KeyViewCodec::readStored));
      case OF_PAGE ->
          new ReplicaMetadata.OfPage(
              in.u64(),
              in.u64(),
              in.option(PostcardReader::bytes),
              KeyViewCodec.readDead(in),
              in.list(KeyViewCodec.MIN_FIELD_SIZE_BYTES, KeyViewCodec::readField),
              in.u64());
      case OF_KEY ->
          new ReplicaMetadata.OfKey(
              KeyViewCodec.readView(in), KeyViewCodec.readStatus(in), in.u64());
      case VOTE ->
          new ReplicaMetadata.Vote(
              RecordCodec.readVersion(in), in.bool(), in.option(KeyViewCodec::readPromise));
      case OF_FIELDS -> KeyViewCodec.readFields(in);
      default -> throw new MalformedMessageException("unknown kind of metadata: " + kind);
    };
  }

  private static ReplicaMetadata readRecord(
      PostcardReader in, Answer answer, Optional<StoredRecord> mapHeader) {
    int form = in.variant(HIDDEN + 1);
    Optional<RecordHeader> header =
        switch (form) {
          case ABSENT -> Optional.empty();
          case ANSWERED -> Optional.of(readAnsweredHeader(in, answer));
          default -> Optional.of(RecordCodec.readHeader(in));
        };
    Optional<Bytes> hiddenPayload =
        form == HIDDEN ? in.option(PostcardReader::bytes) : Optional.empty();
    if (in.remaining() == 0) {
      return new ReplicaMetadata.OfRecord(
          header, hiddenPayload, mapHeader, /* clockUnixMillis= */ 0);
    }
    int detail = in.u16();
    return new ReplicaMetadata.OfRecord(
        header.map(second -> second.withDetail(detail)), hiddenPayload, mapHeader, in.u64());
  }

  private static RecordHeader readAnsweredHeader(PostcardReader in, Answer answer) {
    LiveRecord record =
        answered(answer)
            .orElseThrow(() ->
                new MalformedMessageException("metadata of a record that is not in the answer"));
    return new RecordHeader(
        PayloadKind.VALUE,
        RecordCodec.readPayloadVersion(in, record.version()),
        record.expiration(),
        record.version());
  }

  /** Returns whether the answer has all of {@code header}, except for the payload's version. */
  private static boolean isAnswered(RecordHeader header, Answer answer) {
    return header.kind() == PayloadKind.VALUE
        && answered(answer)
            .filter(record ->
                record.version().equals(header.version())
                    && record.expiration().equals(header.expiration()))
            .isPresent();
  }

  private static Optional<LiveRecord> answered(Answer answer) {
    return answer instanceof Answer.Found(var record) ? record : Optional.empty();
  }
}
