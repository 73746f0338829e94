package network.wcn.app.node.service.transfer;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import network.wcn.app.base.limit.TransferPace;
import network.wcn.app.node.service.membership.ViewSource;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.auth.NodeRights;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.KeyspaceSchedule;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.transfer.ShardTransfer;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.InboundStream;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.onchain.PrivateSettings;
import network.wcn.wire.storage.DataTransferCodec;
import network.wcn.wire.storage.ReadDataMessage;
import network.wcn.wire.storage.ReadDataRequest;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Streams records from our own database ({@code read_data}) to other operators that copy shards for
 * a migration or a rebuild. All transfers share the bandwidth limit in the contract's settings.
 *
 * @see "docs/internals/protocol.md#bulk-transfer"
 * @see "docs/internals/keyspace.md#time-rules-of-a-keyspace-change"
 */
public final class DataRelay {
  private static final Logger log = LoggerFactory.getLogger(DataRelay.class);
  private static final Duration OPEN_TIMEOUT = Duration.ofSeconds(10);

  private final ViewSource views;
  private final Function<ClusterView, OptionalInt> ownSlot;
  private final RpcLink database;
  private final TransferPace pace;
  private final WallClock clock;
  private final Ticker ticker;
  private final TransferTimeouts timeouts;

  /**
   * Limits concurrent rebuild transfers, keyed by the slots of the operators that list the caller.
   */
  private final Map<List<Integer>, Semaphore> rebuildPermits = new ConcurrentHashMap<>();

  public DataRelay(
      ViewSource views,
      Function<ClusterView, OptionalInt> ownSlot,
      RpcLink database,
      TransferPace pace,
      WallClock clock,
      TransferTimeouts timeouts,
      Ticker ticker) {
    this.views = views;
    this.ownSlot = ownSlot;
    this.database = database;
    this.pace = pace;
    this.clock = clock;
    this.ticker = ticker;
    this.timeouts = timeouts;
  }

  /** Serves one stream. Blocks until it ends, so call it on a virtual thread. */
  public void serve(InboundStream stream) {
    try (FrameStream caller = timeouts.watch(stream.frames())) {
      Optional<Bytes> frame = caller.receive();
      if (frame.isPresent()) {
        serve(stream, caller, frame.get());
      }
    } catch (MalformedMessageException _) {
      log.debug("A request for data could not be read");
    } catch (LinkException fault) {
      log.atDebug().addKeyValue("kind", fault.kind()).log("A transfer was interrupted");
    }
  }

  private void serve(InboundStream stream, FrameStream caller, Bytes frame) {
    ReadDataRequest request = DataTransferCodec.decodeRequest(frame);
    ClusterView view = views.view();
    Optional<Refusal> refusal =
        NodeRights.refusalOfTransfer(
            view,
            PrivateSettings.in(view.contract()).hasPlan(),
            ownSlot.apply(view),
            stream.peer(),
            request.shards(),
            request.keyspaceVersion(),
            KeyspaceSchedule.unixNanos(clock.unixMicros()));
    if (refusal.isPresent()) {
      refuse(caller, refusal.get());
    } else if (view.migration().isPresent()) {
      relayRecords(caller, frame);
    } else {
      Semaphore permits =
          rebuildPermits.computeIfAbsent(
              view.slotsOfNode(stream.peer()),
              _ -> new Semaphore(ShardTransfer.MAX_CONCURRENT_REBUILDS));
      if (!permits.tryAcquire()) {
        refuse(
            caller,
            Refusal.network(
                ShardTransfer.MAX_CONCURRENT_REBUILDS
                    + " transfers to this operator are already running"));
        return;
      }
      try {
        relayRecords(caller, frame);
      } finally {
        permits.release();
      }
    }
  }

  private void relayRecords(FrameStream caller, Bytes request) {
    FrameStream opened;
    try {
      opened = database.open(StorageMethod.READ_DATA, Deadline.after(ticker, OPEN_TIMEOUT));
    } catch (LinkException _) {
      refuse(caller, Refusal.network("the operator's database is not connected"));
      return;
    }
    try (FrameStream source = timeouts.watch(opened)) {
      source.send(request);
      source.finish();
      for (Optional<Bytes> next = source.receive(); next.isPresent(); next = source.receive()) {
        if (!pace.await(next.get().size(), caller::canSend)) {
          return;
        }
        caller.send(next.get());
      }
    }
    caller.finish();
  }

  private static void refuse(FrameStream caller, Refusal refusal) {
    caller.send(DataTransferCodec.encodeMessage(new ReadDataMessage.Refused(refusal)));
    caller.finish();
  }
}
