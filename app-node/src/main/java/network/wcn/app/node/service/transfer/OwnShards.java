package network.wcn.app.node.service.transfer;

import java.time.Duration;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.replica.ShardChange;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.wire.storage.DataTransferCodec;
import network.wcn.wire.storage.ShardChangeCodec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks our own database which shards it lacks, and has it delete old ones. Databases of the
 * reference implementation can do neither. All methods block, and throw {@link
 * network.wcn.port.rpc.LinkException} if it does not answer.
 */
public final class OwnShards {
  private static final Logger log = LoggerFactory.getLogger(OwnShards.class);
  private static final Duration OPEN_TIMEOUT = Duration.ofSeconds(10);

  private final RpcLink database;
  private final Ticker ticker;

  public OwnShards(RpcLink database, Ticker ticker) {
    this.database = database;
    this.ticker = ticker;
  }

  /** Tells the database what it lacks as far as we know, and returns what it says itself. */
  public Optional<MissingShards> missing(MissingShards known) {
    return ask(StorageMethod.MISSING_SHARDS, known.toBytes()).map(MissingShards::fromBytes);
  }

  /** Reports a change that deletes nothing. Older databases refuse it, and have no use for it. */
  void tell(ShardChange change) {
    if (!change.shards().isEmpty()) {
      var _ = send(change);
    }
  }

  private Optional<Bytes> send(ShardChange change) {
    return ask(StorageMethod.FORGET, ShardChangeCodec.encode(change));
  }

  /** Databases up to 0.5.0 refuse anything but a plain bitmap. */
  private boolean tracksDroppedShards() {
    return send(new ShardChange(ShardChange.Kind.ARRIVED, ShardSet.EMPTY))
        .flatMap(DataTransferCodec::decodeOutcome)
        .isEmpty();
  }

  void forget(ShardChange removal) {
    ShardSet shards = removal.shards();
    log.atInfo().addKeyValue("shards", shards.count()).log("The database is removing old shards");
    Optional<Bytes> answer =
        tracksDroppedShards() ? send(removal) : ask(StorageMethod.FORGET, shards.toBytes());
    if (answer.isEmpty()) {
      log.warn(
          "The database does not support removing shards (the reference implementation"
              + " does not), so it keeps them");
      return;
    }
    Optional<Refusal> refusal = DataTransferCodec.decodeOutcome(answer.get());
    if (refusal.isPresent()) {
      throw new TransferException(
          "the operator's database refused to remove shards: "
              + DatabaseWriter.words(refusal.get()));
    }
  }

  private Optional<Bytes> ask(RpcMethod method, Bytes request) {
    Deadline soon = Deadline.after(ticker, OPEN_TIMEOUT);
    database.awaitOpen(soon); // A node asks as soon as it starts.
    try (FrameStream call = database.open(method, soon)) {
      call.send(request);
      call.finish();
      return call.receive();
    }
  }
}
