package network.wcn.wire.storage;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.operation.Refusal;
import network.wcn.wire.postcard.PostcardReader;
import network.wcn.wire.postcard.PostcardWriter;
import network.wcn.wire.stored.RowTable;

/**
 * Encodes and decodes the messages by which operators copy whole shards from each other ({@code
 * read_data} and {@code write_data}).
 *
 * <p>Decoders throw {@link network.wcn.wire.MalformedMessageException} for any other payload.
 *
 * @see "docs/internals/protocol.md#bulk-transfer"
 */
public final class DataTransferCodec {
  private static final int OK = 0;
  private static final int ERR = 1;
  private static final int ACK = 0;
  private static final int ITEM = 1;
  private static final int FRAME = 0;
  private static final int DONE = 1;

  /** The index of a table is its number on the wire. */
  private static final List<RowTable> TABLES = List.of(RowTable.RECORDS, RowTable.FIELDS);

  private DataTransferCodec() {}

  /** Returns the payload of the one request frame of {@code read_data}. */
  public static Bytes encodeRequest(ReadDataRequest request) {
    return PostcardWriter.encode(out -> {
      out.u64(request.first());
      out.u64(request.last());
      out.u64(request.keyspaceVersion());
      Trailer.MAIN.write(
          out,
          request.among(),
          (to, shards) -> {
            to.fixed(shards.toBytes());
            if (request.allowsIncomplete() || request.isVerifiedOnly()) {
              to.bool(request.allowsIncomplete());
            }
            if (request.isVerifiedOnly()) {
              to.bool(true);
            }
          });
    });
  }

  public static ReadDataRequest decodeRequest(Bytes payload) {
    PostcardReader in = new PostcardReader(payload);
    long first = in.u64();
    long last = in.u64();
    long keyspaceVersion = in.u64();
    return Trailer.MAIN
        .read(
            in,
            body ->
                new ReadDataRequest(
                    first,
                    last,
                    keyspaceVersion,
                    Optional.of(ShardSet.fromBytes(body.fixed(ShardSet.SIZE_BYTES))),
                    body.remaining() > 0 && body.bool(),
                    body.remaining() > 0 && body.bool()))
        .orElseGet(() -> new ReadDataRequest(first, last, keyspaceVersion));
  }

  /** Returns the payload of one response frame of {@code read_data}. */
  public static Bytes encodeMessage(ReadDataMessage message) {
    return PostcardWriter.encode(out -> {
      switch (message) {
        case ReadDataMessage.Accepted(boolean isSelective) -> {
          out.variant(ACK);
          out.variant(OK);
          Trailer.MAIN.write(
              out,
              isSelective ? Optional.of(Bytes.empty()) : Optional.empty(),
              PostcardWriter::fixed);
        }
        case ReadDataMessage.Refused(var refusal) -> {
          out.variant(ACK);
          out.variant(ERR);
          RecordCodec.writeRefusal(out, refusal);
        }
        case ReadDataMessage.Item(var item) -> {
          out.variant(ITEM);
          out.variant(OK);
          writeItem(out, item);
        }
        case ReadDataMessage.Failed(var refusal) -> {
          out.variant(ITEM);
          out.variant(ERR);
          RecordCodec.writeRefusal(out, refusal);
        }
      }
    });
  }

  public static ReadDataMessage decodeMessage(Bytes payload) {
    PostcardReader in = new PostcardReader(payload);
    boolean item = in.variant(2) == ITEM;
    boolean failed = in.variant(2) == ERR;
    if (item) {
      return failed
          ? new ReadDataMessage.Failed(RecordCodec.readRefusal(in))
          : new ReadDataMessage.Item(readItem(in));
    }
    return failed
        ? new ReadDataMessage.Refused(RecordCodec.readRefusal(in))
        : new ReadDataMessage.Accepted(Trailer.MAIN.read(in, unused -> true).orElse(false));
  }

  /** Returns the payload of one request frame of {@code write_data}. */
  public static Bytes encodeItem(DataItem item) {
    return PostcardWriter.encode(out -> writeItem(out, item));
  }

  /**
   * Returns a frame of {@code write_data} with a trailer, which other implementations ignore. On
   * the first frame, it says that all tombstones are real. On the end marker, it says that the node
   * reports separately which shards are complete.
   */
  public static Bytes encodeMarkedItem(DataItem item) {
    return PostcardWriter.encode(out -> {
      writeItem(out, item);
      Trailer.MAIN.write(out, Optional.of(Bytes.empty()), PostcardWriter::fixed);
    });
  }

  /** Returns whether a frame was made by {@link #encodeMarkedItem}. */
  public static boolean isMarked(Bytes payload) {
    PostcardReader in = new PostcardReader(payload);
    DataItem unusedItem = readItem(in);
    return Trailer.MAIN.read(in, unused -> true).isPresent();
  }

  public static DataItem decodeItem(Bytes payload) {
    return readItem(new PostcardReader(payload));
  }

  /**
   * Returns the response to {@code write_data}. An empty {@code refusal} means that everything was
   * stored.
   */
  public static Bytes encodeOutcome(Optional<Refusal> refusal) {
    return PostcardWriter.encode(out -> {
      out.variant(refusal.isPresent() ? ERR : OK);
      refusal.ifPresent(why -> RecordCodec.writeRefusal(out, why));
    });
  }

  public static Optional<Refusal> decodeOutcome(Bytes payload) {
    PostcardReader in = new PostcardReader(payload);
    return in.variant(2) == ERR ? Optional.of(RecordCodec.readRefusal(in)) : Optional.empty();
  }

  private static void writeItem(PostcardWriter out, DataItem item) {
    switch (item) {
      case DataItem.Frame(var table, var key, var value) -> {
        out.variant(FRAME);
        out.variant(TABLES.indexOf(table));
        out.bytes(key);
        out.bytes(value);
      }
      case DataItem.Done(long frameCount) -> {
        out.variant(DONE);
        out.u64(frameCount);
      }
    }
  }

  private static DataItem readItem(PostcardReader in) {
    if (in.variant(2) == DONE) {
      return new DataItem.Done(in.u64());
    }
    return new DataItem.Frame(TABLES.get(in.variant(TABLES.size())), in.bytes(), in.bytes());
  }
}
