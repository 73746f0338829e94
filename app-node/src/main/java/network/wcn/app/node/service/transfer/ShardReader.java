package network.wcn.app.node.service.transfer;

import static network.wcn.domain.transfer.TransferSchedule.FailureKind.FAILED;
import static network.wcn.domain.transfer.TransferSchedule.FailureKind.REFUSED;
import static network.wcn.domain.transfer.TransferSchedule.FailureKind.UNUSABLE;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.reference.ReferenceRecords;
import network.wcn.domain.transfer.TransferSchedule;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.storage.DataItem;
import network.wcn.wire.storage.DataTransferCodec;
import network.wcn.wire.storage.ReadDataMessage;
import network.wcn.wire.storage.ReadDataRequest;

/**
 * Reads the records of some shards from a node or a database ({@code read_data}), and checks that
 * all of them have arrived. The methods block, so call them on virtual threads.
 *
 * <p>The reference cannot select shards: it sends everything from the first requested shard to the
 * last. While the shards in between are nearly empty, skipping their records is much cheaper than
 * one call for each contiguous range.
 */
final class ShardReader {
  private static final Duration OPEN_TIMEOUT = Duration.ofSeconds(10);
  private static final int MAX_REASON_LENGTH = 200;

  /** After skipping more bytes than this, the reader requests each contiguous range separately. */
  static final int MAX_SKIPPED_BYTES = 1 << 20;

  private final RpcLink source;
  private final long keyspaceVersion;
  private final Scope scope;
  private final TransferTimeouts timeouts;
  private final Ticker ticker;

  /** Which records of the shards the source is asked to send. */
  enum Scope {
    /** All records, provided that the source has them all. */
    ALL,
    /** Whatever the source has, even during its rebuild. */
    INCOMPLETE,
    /** Like {@link #ALL}, but the source may omit records outside verified namespaces. */
    VERIFIED
  }

  /** Why a source failed to send the requested shards. */
  record Miss(String why, TransferSchedule.FailureKind kind) {
    /**
     * Shortens the other side's text and removes control characters, because it is shown on a
     * terminal.
     */
    Miss {
      String printable = why.replaceAll("\\p{Cntrl}", " ");
      why = printable.substring(0, Math.min(MAX_REASON_LENGTH, printable.length()));
    }
  }

  /** Thrown when a source fails to send the requested shards. */
  static final class MissedException extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient Miss miss;

    MissedException(String why, TransferSchedule.FailureKind kind) {
      super(why);
      miss = new Miss(why, kind);
    }

    Miss miss() {
      return miss;
    }
  }

  /** Receives each client record at least once. */
  @FunctionalInterface
  interface Receiver {
    void accept(DataItem.Frame frame, RecordKey key, StoredRecord record) throws MissedException;
  }

  ShardReader(
      RpcLink source, long keyspaceVersion, Scope scope, TransferTimeouts timeouts, Ticker ticker) {
    this.source = source;
    this.keyspaceVersion = keyspaceVersion;
    this.scope = scope;
    this.timeouts = timeouts;
    this.ticker = ticker;
  }

  /**
   * Returns whether the source holds any client record in {@code shards}. Starts a transfer, and
   * aborts it at the first such record.
   *
   * @throws MissedException if the source refuses or fails
   */
  boolean holdsAny(ShardSet shards) throws MissedException {
    try (FrameStream stream = open()) {
      boolean _ = request(stream, shards);
      while (true) {
        switch (next(stream)) {
          case ReadDataMessage.Item(DataItem.Frame frame)
              when TransferRecords.isInternal(frame.recordKey()) -> {}
          case ReadDataMessage.Item(DataItem.Done _) -> {
            return false;
          }
          case ReadDataMessage.Failed(Refusal why) -> throw failedMidway(why);
          default -> {
            return true;
          }
        }
      }
    } catch (LinkException e) {
      throw new MissedException(describeBrokenConnection(e), FAILED);
    } catch (MalformedMessageException _) {
      return true; // Copying will reveal which shard is corrupt.
    }
  }

  private static String describeBrokenConnection(LinkException fault) {
    return "the connection broke (" + fault.kind().metricName() + ")";
  }

  /**
   * Hands all records of {@code shards} to {@code receiver}, except the ambiguous deletes of the
   * reference.
   *
   * @throws MissedException unless the source confirms that it has sent all records
   */
  void read(ShardSet shards, Receiver receiver) throws MissedException {
    read(shards, receiver, (_, _, _) -> {});
  }

  /** Also passes on the {@linkplain ReferenceRecords#isAmbiguousDelete ambiguous deletes}. */
  void read(ShardSet shards, Receiver receiver, Receiver ofAmbiguous) throws MissedException {
    try {
      if (!readInOneCall(shards, receiver, ofAmbiguous)) {
        for (ShardSet.Range range : shards.ranges()) {
          readInOneCall(ShardSet.EMPTY.with(List.of(range)), receiver, ofAmbiguous);
        }
      }
    } catch (LinkException e) {
      throw new MissedException(describeBrokenConnection(e), FAILED);
    } catch (MalformedMessageException e) {
      throw new MissedException("it sent malformed data: " + e.getMessage(), UNUSABLE);
    }
  }

  /** Reads the shards in one stream. Returns false if it gave up after skipping too many bytes. */
  private boolean readInOneCall(ShardSet shards, Receiver receiver, Receiver ofAmbiguous)
      throws MissedException {
    try (FrameStream stream = open()) {
      boolean isOfReference = !request(stream, shards);
      return receive(
          stream,
          shards,
          (frame, key, record) ->
              (isOfReference && ReferenceRecords.isAmbiguousDelete(record.header())
                      ? ofAmbiguous
                      : receiver)
                  .accept(frame, key, record));
    }
  }

  private FrameStream open() {
    return timeouts.watch(
        source.open(StorageMethod.READ_DATA, Deadline.after(ticker, OPEN_TIMEOUT)));
  }

  /**
   * Asks for shards, and waits until the source has accepted. Returns whether it can select shards,
   * as only our databases can.
   */
  private boolean request(FrameStream stream, ShardSet shards) throws MissedException {
    ShardSet.Range span = spanOf(shards);
    stream.send(
        DataTransferCodec.encodeRequest(
            new ReadDataRequest(
                span.first().firstPosition(),
                span.last().lastPosition(),
                keyspaceVersion,
                Optional.of(shards),
                scope == Scope.INCOMPLETE,
                scope == Scope.VERIFIED)));
    stream.finish();
    return switch (next(stream)) {
      case ReadDataMessage.Accepted(boolean isSelective) -> isSelective;
      case ReadDataMessage.Refused(Refusal why) -> throw refused(why);
      case ReadDataMessage.Failed(Refusal why) -> throw failedMidway(why);
      case ReadDataMessage.Item _ ->
          throw new MissedException("it sent data before accepting the request", UNUSABLE);
    };
  }

  private static ShardSet.Range spanOf(ShardSet shards) {
    List<ShardSet.Range> ranges = shards.ranges();
    return new ShardSet.Range(ranges.getFirst().first(), ranges.getLast().last());
  }

  private static boolean receive(FrameStream stream, ShardSet shards, Receiver receiver)
      throws MissedException {
    ShardSet.Range span = spanOf(shards);
    long receivedCount = 0;
    long skippedBytes = 0;
    while (true) {
      switch (next(stream)) {
        case ReadDataMessage.Item(DataItem.Frame frame) -> {
          receivedCount++;
          // Decode here, because our database would abort the transfer on a malformed record.
          RecordKey key = frame.recordKey();
          Optional<StoredRecord> record = frame.record();
          if (!shards.contains(shardOf(key, span))) {
            skippedBytes += sizeOf(frame);
          } else if (!TransferRecords.isInternal(key) && record.isPresent()) {
            receiver.accept(frame, key, record.get());
          }
          if (skippedBytes > MAX_SKIPPED_BYTES) {
            return false;
          }
        }
        case ReadDataMessage.Item(DataItem.Done(long announced)) -> {
          if (announced != receivedCount) {
            throw new MissedException(
                "it announced "
                    + Long.toUnsignedString(announced)
                    + " records and sent "
                    + receivedCount,
                UNUSABLE);
          }
          return true;
        }
        case ReadDataMessage.Failed(Refusal why) -> throw failedMidway(why);
        case ReadDataMessage.Accepted _, ReadDataMessage.Refused _ ->
            throw new MissedException("it answered twice", UNUSABLE);
      }
    }
  }

  private static ReadDataMessage next(FrameStream stream) throws MissedException {
    Optional<Bytes> frame = stream.receive();
    if (frame.isEmpty()) {
      throw new MissedException("the transfer ended too early", FAILED);
    }
    return DataTransferCodec.decodeMessage(frame.get());
  }

  /** Returns the shard of a key, which has to be in the range that was asked for. */
  private static ShardId shardOf(RecordKey key, ShardSet.Range requested) throws MissedException {
    ShardId shard = ShardId.of(key.key());
    if (shard.compareTo(requested.first()) < 0 || shard.compareTo(requested.last()) > 0) {
      throw new MissedException("it sent a record of another shard, " + shard.index(), UNUSABLE);
    }
    return shard;
  }

  static int sizeOf(DataItem.Frame frame) {
    return frame.key().size() + frame.value().size();
  }

  private static MissedException refused(Refusal why) {
    TransferSchedule.FailureKind kind = TransferSchedule.FailureKind.of(why);
    return new MissedException(
        kind == REFUSED
            ? "refused: it sees another keyspace, or its nodes send data only while a"
                + " migration is running, as those of the reference do"
            : "refused: " + DatabaseWriter.describe(why),
        kind);
  }

  private static MissedException failedMidway(Refusal why) {
    return new MissedException("its database failed: " + DatabaseWriter.describe(why), FAILED);
  }
}
