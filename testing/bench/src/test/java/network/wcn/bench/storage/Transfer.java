package network.wcn.bench.storage;

import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import network.wcn.adapter.quic.QuicSettings;
import network.wcn.adapter.quic.library.QuicLibrary;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.port.rpc.FrameStream;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.storage.DataItem;
import network.wcn.wire.storage.DataTransferCodec;
import network.wcn.wire.storage.ReadDataMessage;
import network.wcn.wire.storage.ReadDataRequest;

/**
 * Moves many records into a database, out of it, or from one into another, as migrations do.
 *
 * @param records how many
 * @param bytes of their keys and values
 */
record Transfer(long records, long bytes, double seconds) {
  private static final LinkSettings SETTINGS =
      new LinkSettings(
          Duration.ofSeconds(5), Duration.ofMillis(100), 100, Duration.ofSeconds(10), Priority.LOW);

  private static final ReadDataRequest EVERYTHING =
      new ReadDataRequest(0, -1L, 0, Optional.empty());

  /**
   * Writes {@code count} records that live for a day; always the same ones for the same version.
   */
  static Transfer fill(
      LinkTarget target, Namespace namespace, RecordVersion version, int count, int valueBytes)
      throws IOException {
    long begun = System.nanoTime();
    long bytes = 0;
    Expiration expiration = new Expiration(version.unixSeconds() + Duration.ofDays(1).toSeconds());
    SplittableRandom random = new SplittableRandom(version.micros());
    try (RpcTransport transport = QuicLibrary.chosen().open(QuicSettings.of(SecretKey.random()));
        FrameStream out = open(transport, target, StorageMethod.WRITE_DATA)) {
      for (int i = 0; i < count; i++) {
        byte[] value = new byte[valueBytes];
        random.nextBytes(value);
        DataItem.Frame frame =
            DataItem.Frame.of(
                new RecordKey.Single(namespace, Bytes.utf8("moving-" + i)),
                StoredRecord.value(Bytes.wrap(value), expiration, version));
        out.send(DataTransferCodec.encodeItem(frame));
        bytes += frame.key().size() + frame.value().size();
      }
      end(out, new DataItem.Done(count));
      return new Transfer(count, bytes, (System.nanoTime() - begun) / 1e9);
    }
  }

  /** Reads all records of a database. */
  static Transfer read(LinkTarget source) throws IOException {
    try (RpcTransport transport = QuicLibrary.chosen().open(QuicSettings.of(SecretKey.random()))) {
      return read(transport, source, _ -> {});
    }
  }

  /** Copies all records of a database into another one. */
  static Transfer copy(LinkTarget source, LinkTarget target) throws IOException {
    long begun = System.nanoTime();
    try (RpcTransport transport = QuicLibrary.chosen().open(QuicSettings.of(SecretKey.random()));
        FrameStream out = open(transport, target, StorageMethod.WRITE_DATA)) {
      Transfer read =
          read(transport, source, frame -> out.send(DataTransferCodec.encodeItem(frame)));
      end(out, new DataItem.Done(read.records()));
      return new Transfer(read.records(), read.bytes(), (System.nanoTime() - begun) / 1e9);
    }
  }

  private static Transfer read(
      RpcTransport transport, LinkTarget source, Consumer<DataItem.Frame> taker)
      throws IOException {
    long begun = System.nanoTime();
    long records = 0;
    long bytes = 0;
    try (FrameStream in = open(transport, source, StorageMethod.READ_DATA)) {
      in.send(DataTransferCodec.encodeRequest(EVERYTHING));
      in.finish();
      while (true) {
        switch (DataTransferCodec.decodeMessage(next(in))) {
          case ReadDataMessage.Accepted _ -> {}
          case ReadDataMessage.Item(DataItem.Frame frame) -> {
            taker.accept(frame);
            records++;
            bytes += frame.key().size() + frame.value().size();
          }
          case ReadDataMessage.Item(DataItem.Done(long announced)) -> {
            if (announced != records) {
              throw new IOException(records + " records came of " + announced);
            }
            return new Transfer(records, bytes, (System.nanoTime() - begun) / 1e9);
          }
          case ReadDataMessage.Refused(Refusal why) -> throw refused(why);
          case ReadDataMessage.Failed(Refusal why) -> throw refused(why);
        }
      }
    }
  }

  private static void end(FrameStream out, DataItem.Done done) throws IOException {
    out.send(DataTransferCodec.encodeItem(done));
    out.finish();
    Optional<Refusal> refusal = DataTransferCodec.decodeOutcome(next(out));
    if (refusal.isPresent()) {
      throw refused(refusal.get());
    }
  }

  static FrameStream open(RpcTransport transport, LinkTarget target, RpcMethod method) {
    Deadline deadline = Deadline.after(Ticker.system(), Duration.ofSeconds(10));
    RpcLink link = transport.dial(target, SETTINGS);
    link.awaitOpen(deadline);
    return link.open(method, deadline);
  }

  private static Bytes next(FrameStream stream) throws IOException {
    return stream
        .receive()
        .orElseThrow(() -> new IOException("a transfer ended before it was complete"));
  }

  private static IOException refused(Refusal why) {
    return new IOException("a transfer was refused: " + why);
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT, "%,d records in %.1f s, %.0f MB/s", records, seconds, bytes / seconds / 1e6);
  }
}
