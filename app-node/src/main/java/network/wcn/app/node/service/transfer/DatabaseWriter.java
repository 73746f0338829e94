package network.wcn.app.node.service.transfer;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.operation.Refusal;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.storage.DataItem;
import network.wcn.wire.storage.DataTransferCodec;

/**
 * Writes copied records into our own database ({@code write_data}). Failures throw a {@link
 * TransferException}, because trying another source would not help.
 */
final class DatabaseWriter implements AutoCloseable {
  private static final Duration OPEN_TIMEOUT = Duration.ofSeconds(10);

  private final RpcLink database;
  private final TransferTimeouts timeouts;
  private final Ticker ticker;
  private Optional<FrameStream> out = Optional.empty();
  private long recordCount;

  /** Creates a writer that opens its stream when the first record is written. */
  DatabaseWriter(RpcLink database, TransferTimeouts timeouts, Ticker ticker) {
    this.database = database;
    this.timeouts = timeouts;
    this.ticker = ticker;
  }

  void write(DataItem.Frame frame) {
    send(open(), frame);
    recordCount++;
  }

  /** Sends an empty transfer, which tells the database that shards were copied. */
  void sendEmptyTransfer() {
    var _ = open();
    boolean _ = end();
  }

  private FrameStream open() {
    if (out.isEmpty()) {
      try {
        Deadline deadline = Deadline.after(ticker, OPEN_TIMEOUT);
        out = Optional.of(timeouts.watch(database.open(StorageMethod.WRITE_DATA, deadline)));
      } catch (LinkException e) {
        throw connectionFailure(e);
      }
    }
    return out.get();
  }

  /**
   * Ends the transfer and waits for the database's reply. Returns false if its disk was too full
   * for some records.
   */
  boolean end() {
    if (out.isEmpty()) {
      return true;
    }
    send(out.get(), new DataItem.Done(recordCount));
    Optional<Refusal> refusal = readAnswer(out.get());
    if (refusal.isPresent() && refusal.get().kind() != Refusal.Kind.DISK_FULL) {
      throw refused(refusal.get());
    }
    return refusal.isEmpty();
  }

  private void send(FrameStream to, DataItem item) {
    try {
      if (item instanceof DataItem.Done done) {
        to.send(DataTransferCodec.encodeMarkedItem(done));
        to.finish();
      } else {
        to.send(
            recordCount == 0
                ? DataTransferCodec.encodeMarkedItem(item)
                : DataTransferCodec.encodeItem(item));
      }
    } catch (LinkException _) {
      // A database that refuses a transfer sends the reason before it closes the stream.
      throw readAnswer(to)
          .map(DatabaseWriter::refused)
          .orElseGet(
              () -> new TransferException("the operator's database ended a transfer prematurely"));
    }
  }

  /** Returns the database's refusal, or empty if it has stored everything. */
  private static Optional<Refusal> readAnswer(FrameStream from) {
    try {
      Bytes answer =
          from.receive()
              .orElseThrow(() -> new TransferException("the operator's database did not answer"));
      return DataTransferCodec.decodeOutcome(answer);
    } catch (LinkException e) {
      throw connectionFailure(e);
    } catch (MalformedMessageException e) {
      throw new TransferException("the operator's database sent a malformed response", e);
    }
  }

  static TransferException refused(Refusal refusal) {
    return new TransferException("the operator's database refused the data: " + describe(refusal));
  }

  static String describe(Refusal refusal) {
    return refusal
        .message()
        .orElseGet(() -> refusal.code().toString().toLowerCase(Locale.ROOT).replace('_', ' '));
  }

  private static TransferException connectionFailure(LinkException fault) {
    return new TransferException(
        "the connection to the operator's database broke (" + fault.kind().metricName() + ")",
        fault);
  }

  @Override
  public void close() {
    out.ifPresent(FrameStream::close);
  }
}
