package network.wcn.app.node.service.transfer;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import network.wcn.app.node.service.DatabaseCalls;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.domain.upgrade.MapConversion;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.wire.MalformedMessageException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link MapConversion} of every map in the operator's database, once the network is in
 * native mode. It scans blocks of shards, and stores its position in the database after each. So it
 * continues after a crash, and runs again for a database that was restored or rebuilt.
 */
public final class MapConverter implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(MapConverter.class);

  /** Its version is the index of the first shard that is left. */
  private static final RecordKey POSITION =
      new RecordKey.Single(Namespace.OF_NODES, Bytes.utf8("maps converted up to"));

  private static final int BLOCK_SHARDS = 1_024;
  private static final Duration RETRY = Duration.ofSeconds(5);

  /** After each scan, the thread pauses for this multiple of the time that the scan took. */
  private static final int PAUSE_FACTOR = 3;

  private final BooleanSupplier mayRun;
  private final DatabaseCalls database;
  private final ShardReader reader;
  private final Function<MapKey, CompletableFuture<StorageResponse>> conversion;
  private final WallClock clock;
  private final Ticker ticker;
  private final Thread thread = Thread.ofVirtual().name("map-converter").unstarted(this::run);

  private volatile int shardsLeft;

  /**
   * Creates the service without starting it.
   *
   * @param mayRun whether the network is in native mode, and this node repairs a database that has
   *     caught up
   */
  public MapConverter(
      BooleanSupplier mayRun,
      RpcLink database,
      Function<MapKey, CompletableFuture<StorageResponse>> conversion,
      TransferTimeouts timeouts,
      WallClock clock,
      Ticker ticker,
      Metrics metrics) {
    this.mayRun = mayRun;
    this.database = new DatabaseCalls(database, ticker);
    this.reader =
        new ShardReader(
            database, /* keyspaceVersion= */ 0, ShardReader.Scope.INCOMPLETE, timeouts, ticker);
    this.conversion = conversion;
    this.clock = clock;
    this.ticker = ticker;
    metrics.gauge("wcn_node_shards_to_convert", () -> shardsLeft);
  }

  public void start() {
    thread.start();
  }

  private void run() {
    try {
      while (true) {
        Thread.sleep(RETRY);
        shardsLeft = mayRun.getAsBoolean() ? convertRest() : 0;
      }
    } catch (InterruptedException _) {
      log.debug("Maps are no longer converted");
    }
  }

  /** Converts blocks until one fails, and returns how many shards are left. */
  int convertRest() throws InterruptedException {
    int position = 0;
    try {
      position = database.get(POSITION).map(saved -> (int) saved.version().micros()).orElse(0);
      if (position == 0 && shardsLeft == 0) {
        log.info("Converting maps of earlier formats, if there are any");
      }
      for (; position < ShardId.COUNT && convertBlock(position); position += BLOCK_SHARDS) {
        int next = position + BLOCK_SHARDS;
        var _ =
            database.call(
                new ReplicaRequest.Repair(
                    POSITION,
                    StoredRecord.value(Bytes.empty(), Expiration.NEVER, new RecordVersion(next))));
        shardsLeft = ShardId.COUNT - next;
        if (shardsLeft == 0) {
          log.info("All maps are converted");
        }
      }
    } catch (ShardReader.MissedException | LinkException | MalformedMessageException e) {
      log.atDebug().setCause(e).log("The maps to convert could not be read");
    }
    return ShardId.COUNT - position;
  }

  private boolean convertBlock(int firstShard)
      throws ShardReader.MissedException, InterruptedException {
    ShardSet.Range block =
        new ShardSet.Range(new ShardId(firstShard), new ShardId(firstShard + BLOCK_SHARDS - 1));
    Set<MapKey> maps = new LinkedHashSet<>();
    long startNanos = ticker.nanos();
    long now = clock.unixSeconds();
    reader.read(
        ShardSet.EMPTY.with(List.of(block)),
        (_, key, record) -> MapConversion.candidateOf(key, record, now).ifPresent(maps::add));
    Thread.sleep(Duration.ofNanos(PAUSE_FACTOR * (ticker.nanos() - startNanos)));
    for (MapKey map : maps) {
      // A namespace that has moved to a child network is refused for good.
      if (conversion.apply(map).join() instanceof StorageResponse.Refused(Refusal why)
          && !why.isInvalid()) {
        return false;
      }
    }
    return true;
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
