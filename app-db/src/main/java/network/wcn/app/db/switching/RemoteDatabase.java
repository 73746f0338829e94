package network.wcn.app.db.switching;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.rpc.CallOutcome;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.storage.ExportCursor;
import network.wcn.port.storage.Merge;
import network.wcn.port.storage.PositionRange;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.wire.storage.DataItem;
import network.wcn.wire.storage.DataTransferCodec;
import network.wcn.wire.storage.ReadDataRequest;
import network.wcn.wire.storage.StorageCodec;

/**
 * A client of a running database that is the source or the target of a copy. Records are
 * transferred with the {@code read_data} and {@code write_data} RPCs.
 *
 * <p>Methods throw {@link LinkException} when a transfer breaks, and {@link CopyException} when the
 * database is unreachable or refuses the request.
 */
public final class RemoteDatabase implements CopyTarget, AutoCloseable {
  /** Long enough for the first handshake of a cold JVM beside a busy database. */
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(15);

  /** The number of concurrent calls that a database of the reference accepts by default. */
  private static final int MAX_CALLS = 4_000;

  /** The checkpoint's TTL, which is below the 30 days that every database allows. */
  private static final Duration CHECKPOINT_LIFETIME = Duration.ofDays(29);

  /** Databases ignore this value. */
  private static final long KEYSPACE_VERSION = 0;

  private final DatabaseAddress address;
  private final RpcLink transferLink;
  private final RpcLink callLink;
  private final WallClock clock;
  private final Ticker ticker;
  private final RecordKey checkpointKey;

  /**
   * The version of the newest checkpoint seen. The next one has to be higher, even if the clock
   * goes back.
   */
  private long checkpointVersionMicros;

  /**
   * Starts two connections: one for transfers, and one for calls, which must not wait behind
   * transfers.
   */
  public RemoteDatabase(
      RpcTransport transport, DatabaseAddress address, WallClock clock, Ticker ticker) {
    this.address = address;
    this.transferLink = transport.dial(address.target(), linkSettings(Priority.LOW));
    this.callLink = transport.dial(address.target(), linkSettings(Priority.HIGH));
    this.clock = clock;
    this.ticker = ticker;
    // The key includes the peer ID, because migrations of the reference carry the record
    // to other operators.
    this.checkpointKey =
        new RecordKey.Single(Namespace.OF_NODES, Bytes.utf8("copy into " + address.peer()));
  }

  private static LinkSettings linkSettings(Priority priority) {
    return new LinkSettings(
        CONNECT_TIMEOUT, Duration.ofMillis(200), MAX_CALLS, Duration.ofSeconds(10), priority);
  }

  /** Sends a read or write; never blocks. The result fails if no valid response comes. */
  public CompletableFuture<StorageResponse> call(StorageRequest request, Deadline deadline) {
    RpcMethod method = StorageCodec.method(request.operation());
    CompletableFuture<Bytes> response = new CompletableFuture<>();
    callLink.call(
        method, StorageCodec.encodeRequest(request), deadline, CallOutcome.completing(response));
    return response.thenApply(bytes -> StorageCodec.decodeResponse(method, bytes));
  }

  @Override
  public String name() {
    return address.peer().toString();
  }

  /**
   * Returns whether this is a database of the reference. The test is a request for selected shards,
   * an extension that only wcn-java acknowledges.
   */
  public boolean isReference() {
    ReadDataRequest emptySelection =
        new ReadDataRequest(0, 0, KEYSPACE_VERSION, Optional.of(ShardSet.EMPTY));
    try (RemoteCursor cursor = new RemoteCursor(open(StorageMethod.READ_DATA), address)) {
      return !cursor.begin(emptySelection).isSelective();
    }
  }

  @Override
  public ExportCursor read(PositionRange range) {
    RemoteCursor cursor = new RemoteCursor(open(StorageMethod.READ_DATA), address);
    try {
      var _ = cursor.begin(new ReadDataRequest(range.first(), range.last(), KEYSPACE_VERSION));
      return cursor;
    } catch (RuntimeException e) {
      cursor.close();
      throw e;
    }
  }

  @Override
  public void write(List<Merge> records) {
    try (FrameStream stream = open(StorageMethod.WRITE_DATA)) {
      for (Merge merge : records) {
        stream.send(
            DataTransferCodec.encodeMarkedItem(DataItem.Frame.of(merge.key(), merge.incoming())));
      }
      stream.send(DataTransferCodec.encodeItem(new DataItem.Done(records.size())));
      Bytes outcome = stream.receive().orElseThrow(() -> endedEarly(address));
      DataTransferCodec.decodeOutcome(outcome)
          .ifPresent(why -> {
            throw refusal(address, why);
          });
    }
  }

  @Override
  public Optional<Checkpoint> checkpoint() {
    Optional<StoredRecord> saved =
        find(checkpointKey).filter(record -> record.isLive(clock.unixSeconds()));
    saved.ifPresent(record -> checkpointVersionMicros = record.header().version().micros());
    return saved.map(record -> Checkpoint.decode(record.payload(), "the checkpoint in " + address));
  }

  @Override
  public void save(Checkpoint checkpoint) {
    checkpointVersionMicros = Math.max(clock.unixMicros(), checkpointVersionMicros + 1);
    StoredRecord record =
        StoredRecord.value(
            checkpoint.encode(),
            new Expiration(clock.unixSeconds() + CHECKPOINT_LIFETIME.toSeconds()),
            new RecordVersion(checkpointVersionMicros));
    write(List.of(new Merge(checkpointKey, record)));
  }

  /** Waits for both connections, or throws an exception that says why they failed. */
  public void requireReachable() {
    Deadline deadline = Deadline.after(ticker, CONNECT_TIMEOUT);
    if (!transferLink.awaitOpen(deadline) || !callLink.awaitOpen(deadline)) {
      throw notConnected();
    }
  }

  private FrameStream open(RpcMethod method) {
    requireReachable();
    return transferLink.open(method, Deadline.after(ticker, CONNECT_TIMEOUT));
  }

  private CopyException notConnected() {
    LinkException.Kind kind =
        transferLink.lastFailure().map(LinkException::kind).orElse(LinkException.Kind.CONNECT);
    return switch (kind) {
      case WRONG_PEER_ID ->
          refused("has a different peer ID. Your nodes have the right one in DATABASE_PEER_ID");
      case UNKNOWN_API -> refused("is not a database. Is it the port of a node?");
      case REJECTED ->
          refused(
              "refused the connection. Pass --secret-key-file with a key listed in ALLOWED_PEER_IDS");
      default ->
          new CopyException(
              CopyException.Kind.UNREACHABLE,
              address + " does not answer. Is it running, and is this one of its UDP ports?");
    };
  }

  private CopyException refused(String why) {
    return new CopyException(CopyException.Kind.REFUSED, address + " " + why);
  }

  static CopyException endedEarly(DatabaseAddress database) {
    return new CopyException(
        CopyException.Kind.UNREACHABLE, database + " ended a transfer prematurely");
  }

  static CopyException refusal(DatabaseAddress database, Refusal why) {
    if (why.kind() == Refusal.Kind.REFILLING) {
      return new CopyException(
          CopyException.Kind.INCOMPLETE_SOURCE,
          database + " is being rebuilt and lacks data. Wait until its nodes are ready");
    }
    String reason = why.message().orElse("no reason").replaceAll("\\p{Cntrl}", " ");
    return new CopyException(CopyException.Kind.REFUSED, database + " refuses: " + reason);
  }

  @Override
  public void close() {
    transferLink.close();
    callLink.close();
  }
}
