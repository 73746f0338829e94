package network.wcn.app.db.service.transfer;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import network.wcn.app.base.memory.LargeTransfers;
import network.wcn.app.db.service.commit.StoreRefusals;
import network.wcn.domain.Bytes;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.release.ReleaseFence;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.storage.ExportCursor;
import network.wcn.port.storage.ExportedRecord;
import network.wcn.port.storage.PositionRange;
import network.wcn.port.storage.RecordStore;
import network.wcn.port.storage.StoreException;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.storage.DataItem;
import network.wcn.wire.storage.DataTransferCodec;
import network.wcn.wire.storage.ReadDataMessage;
import network.wcn.wire.storage.ReadDataRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends all records of a key range, including expired records and tombstones, to a node that copies
 * them to another operator ({@code read_data}).
 *
 * @see "docs/internals/protocol.md#bulk-transfer"
 */
final class DataExport {
  private static final Logger log = LoggerFactory.getLogger(DataExport.class);

  /**
   * Shards are probed in blocks of this size. One probe of an empty block saves a scan of each of
   * its ranges.
   */
  private static final int BLOCK_SHARDS = 256;

  /**
   * One in this many filtered-out records is sent anyway, to show the caller that the export is
   * alive.
   */
  private static final int KEEP_ALIVE_RECORDS = 1_000;

  private final RecordStore store;
  private final Supplier<MissingShards> missing;
  private final ShardDrops drops;
  private final BooleanSupplier isNative;
  private final LargeTransfers largeExports;

  DataExport(
      RecordStore store,
      Supplier<MissingShards> missing,
      ShardDrops drops,
      BooleanSupplier isNative,
      LargeTransfers largeExports) {
    this.isNative = isNative;
    this.largeExports = largeExports;
    this.drops = drops;
    this.store = store;
    this.missing = missing;
  }

  void serve(FrameStream frames) {
    Optional<Bytes> frame = frames.receive();
    if (frame.isEmpty()) {
      return;
    }
    ReadDataRequest request;
    try {
      request = DataTransferCodec.decodeRequest(frame.get());
    } catch (MalformedMessageException _) {
      return;
    }
    Optional<Refusal> refusal = refusalOf(request);
    if (refusal.isPresent()) {
      send(frames, new ReadDataMessage.Refused(refusal.get()));
      frames.finish();
      return;
    }
    send(frames, new ReadDataMessage.Accepted(request.among().isPresent()));
    try (Sender sender = new Sender(frames, /* mayRepeat= */ request.among().isPresent())) {
      if (!request.isEmpty()) {
        sendRecords(sender, request);
      }
      // Check again, because shards may have been dropped during the export.
      send(
          frames,
          refusalOf(request)
              .<ReadDataMessage>map(ReadDataMessage.Failed::new)
              .orElseGet(() -> new ReadDataMessage.Item(new DataItem.Done(sender.sentCount))));
    } catch (StoreException fault) {
      log.atError().addKeyValue("kind", fault.kind()).setCause(fault).log("An export failed");
      send(frames, new ReadDataMessage.Failed(StoreRefusals.of(fault)));
    }
    frames.finish();
  }

  /**
   * Returns why the caller would not get a complete copy. Requests from {@code wcn db export} and
   * {@code import} have neither a shard set nor a keyspace version, and ignore dropped shards.
   */
  private Optional<Refusal> refusalOf(ReadDataRequest request) {
    ShardSet shards = request.shards();
    boolean isFromNode = request.among().isPresent() || request.keyspaceVersion() != 0;
    boolean lacksShards =
        missing.get().includesAnyOf(shards)
            || (isFromNode && !drops.movedAway().and(shards).isEmpty());
    if (lacksShards && !request.allowsIncomplete()) {
      return Optional.of(Refusal.refilling());
    }
    return isFromNode || !isNative.getAsBoolean()
        ? Optional.empty()
        : Optional.of(Refusal.unauthorized(ReleaseFence.NO_SWITCH));
  }

  private void sendRecords(Sender sender, ReadDataRequest request) {
    PositionRange requestedRange = new PositionRange(request.first(), request.last());
    if (request.among().isEmpty()) {
      sender.sendRange(requestedRange, /* isVerifiedOnly= */ false);
      return;
    }
    Map<Integer, Boolean> isBlockEmpty = new HashMap<>();
    for (ShardSet.Range shards : request.among().get().ranges()) {
      PositionRange selectedRange = PositionRange.of(shards);
      int block = shards.first().index() / BLOCK_SHARDS;
      boolean isInEmptyBlock =
          block == shards.last().index() / BLOCK_SHARDS
              && isBlockEmpty.computeIfAbsent(
                  block, index -> largeExports.read(() -> isEmpty(index)));
      if (!isInEmptyBlock
          && requestedRange.contains(selectedRange.first())
          && requestedRange.contains(selectedRange.last())) {
        sender.sendRange(selectedRange, request.isVerifiedOnly());
      }
    }
  }

  private boolean isEmpty(int block) {
    int first = block * BLOCK_SHARDS;
    ShardSet.Range shards =
        new ShardSet.Range(new ShardId(first), new ShardId(first + BLOCK_SHARDS - 1));
    try (ExportCursor cursor = store.export(PositionRange.of(shards))) {
      return cursor.next().isEmpty();
    }
  }

  /** Sends the records of one request. */
  private final class Sender implements AutoCloseable {
    private final FrameStream frames;
    private final boolean mayRepeat;
    private final LargeTransfers.Permit permit = largeExports.newPermit();
    private long sentCount;
    private long filteredOutCount;

    /** {@code mayRepeat} is for nodes and backups, which merge records. Others need them sorted. */
    Sender(FrameStream frames, boolean mayRepeat) {
      this.frames = frames;
      this.mayRepeat = mayRepeat;
    }

    void sendRange(PositionRange range, boolean isVerifiedOnly) {
      Optional<RecordKey> resumeKey = sendFrom(Optional.empty(), range, isVerifiedOnly);
      if (resumeKey.isPresent()) {
        // No cursor is open during this wait, because a cursor holds large records, too.
        permit.acquire();
        // The new cursor has a later snapshot, whose rest alone may be half of an atomic update.
        var _ = sendFrom(mayRepeat ? Optional.empty() : resumeKey, range, isVerifiedOnly);
      }
    }

    /**
     * Sends records until a large one has to wait for a {@link LargeTransfers} permit. Returns that
     * record's key, or empty if all were sent.
     */
    private Optional<RecordKey> sendFrom(
        Optional<RecordKey> from, PositionRange range, boolean isVerifiedOnly) {
      try (ExportCursor cursor = largeExports.read(() -> store.export(range, from))) {
        for (var next = largeExports.read(cursor::next);
            next.isPresent();
            next = largeExports.read(cursor::next)) {
          ExportedRecord row = next.get();
          if (!permit.tryAcquireFor((long) row.key().sizeBytes() + row.record().payload().size())) {
            return Optional.of(row.key());
          }
          boolean isWanted = !isVerifiedOnly || row.key().namespace().isVerified();
          if (isWanted || ++filteredOutCount % KEEP_ALIVE_RECORDS == 0) {
            send(frames, new ReadDataMessage.Item(DataItem.Frame.of(row.key(), row.record())));
            sentCount++;
          }
        }
        return Optional.empty();
      }
    }

    @Override
    public void close() {
      permit.close();
    }
  }

  private static void send(FrameStream frames, ReadDataMessage message) {
    frames.send(DataTransferCodec.encodeMessage(message));
  }
}
