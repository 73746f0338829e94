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
 * Manages the shards of our own database: synchronizes the list of missing shards, and drops old
 * ones. Databases that run the reference support neither. All methods block, and throw {@link
 * network.wcn.port.rpc.LinkException} if the database does not answer.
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

  /** Sends the shards known to be missing, and returns the database's updated list. */
  public Optional<MissingShards> syncMissingShards(MissingShards known) {
    return exchange(StorageMethod.MISSING_SHARDS, known.toBytes()).map(MissingShards::fromBytes);
  }

  /**
   * Announces a change that deletes nothing. The reference does not need it, so its refusal is
   * ignored.
   */
  void announce(ShardChange change) {
    if (!change.shards().isEmpty()) {
      var _ = send(change);
    }
  }

  private Optional<Bytes> send(ShardChange change) {
    return exchange(StorageMethod.FORGET, ShardChangeCodec.encode(change));
  }

  void dropShards(ShardChange removal) {
    ShardSet shards = removal.shards();
    log.atInfo().addKeyValue("shards", shards.count()).log("The database is removing old shards");
    Optional<Bytes> answer = send(removal);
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
              + DatabaseWriter.describe(refusal.get()));
    }
  }

  private Optional<Bytes> exchange(RpcMethod method, Bytes request) {
    Deadline deadline = Deadline.after(ticker, OPEN_TIMEOUT);
    database.awaitOpen(deadline); // A node that has just started may not be connected yet.
    try (FrameStream call = database.open(method, deadline)) {
      call.send(request);
      call.finish();
      return call.receive();
    }
  }
}
