package network.wcn.wire.storage;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.wcn.domain.Bytes;
import network.wcn.domain.Sha256;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.repair.DatabaseGc;
import network.wcn.domain.repair.MissedShards;
import network.wcn.domain.repair.RepairHistory;
import network.wcn.domain.repair.RepairProgress;
import network.wcn.domain.repair.RepairRange;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.repair.RepairRequest;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.postcard.PostcardReader;
import network.wcn.wire.postcard.PostcardWriter;

/**
 * Encodes and decodes the messages of {@code repair}. Every decoder throws {@link
 * MalformedMessageException} when the payload is no such message.
 *
 * @see "docs/internals/protocol.md#full-repair"
 */
public final class RepairCodec {
  /**
   * Starts every reply, to distinguish it from the generic refusal that a database may send for any
   * call.
   */
  private static final int REPLY_MARKER = 0xFE;

  private static final List<Class<? extends RepairRequest>> REQUESTS =
      List.of(
          RepairRequest.GetStatus.class,
          RepairRequest.Begin.class,
          RepairRequest.Hash.class,
          RepairRequest.Read.class,
          RepairRequest.Store.class,
          RepairRequest.CheckIn.class,
          RepairRequest.RepairNow.class);
  private static final List<Class<? extends RepairReply>> REPLIES =
      List.of(
          RepairReply.Status.class,
          RepairReply.Hashes.class,
          RepairReply.Rows.class,
          RepairReply.Failed.class,
          RepairReply.Unsupported.class,
          RepairReply.Missed.class);
  private static final List<DatabaseGc.Health> HEALTH =
      List.of(
          DatabaseGc.Health.OK,
          DatabaseGc.Health.DISK_FULL,
          DatabaseGc.Health.FAILING,
          DatabaseGc.Health.INCOMPLETE);

  private RepairCodec() {}

  public static Bytes encodeRequest(RepairRequest request) {
    return PostcardWriter.encode(out -> {
      out.variant(REQUESTS.indexOf(variantOf(request)));
      switch (request) {
        case RepairRequest.GetStatus unused -> {}
        case RepairRequest.InheritLoss loss ->
            Trailer.MAIN.write(out, Optional.of(loss.sinceUnixMicros()), PostcardWriter::u64);
        case RepairRequest.RepairNow unused -> {}
        case RepairRequest.Begin begin -> out.u64(begin.nowUnixSeconds());
        case RepairRequest.GetMissed missed -> {
          out.u64(missed.nowUnixSeconds());
          Trailer.MAIN.write(
              out,
              Optional.of(missed),
              (body, unused) -> {
                body.u16(missed.slot());
                body.u64(missed.acknowledgedMark());
              });
        }
        case RepairRequest.Hash hash -> {
          writeRange(out, hash.range());
          out.u8(hash.scale());
          out.u64(hash.nowUnixSeconds());
          out.u64(hash.gcHorizonSeconds());
        }
        case RepairRequest.Read read -> {
          writeRange(out, read.range());
          out.list(read.buckets(), PostcardWriter::u16);
          Trailer.MAIN.write(out, read.longKey(), PostcardWriter::fixed);
        }
        case RepairRequest.Store store -> out.list(store.rows(), RepairCodec::writeRow);
        case RepairRequest.CheckIn node -> {
          out.u64(node.id());
          out.bool(node.isConnected());
          out.u64(node.generation());
          out.option(node.history(), GcStateCodec::writeHistory);
          writeProgress(out, node.progress());
          RepairTrailer.of(
                  node.history(),
                  node.releases(),
                  new MissedShards(node.missed().fetchedMark(), node.missed().reported()))
              .write(out);
        }
      }
    });
  }

  /** Two requests are trailers of others, which earlier releases answer with their status. */
  private static Class<? extends RepairRequest> variantOf(RepairRequest request) {
    return switch (request) {
      case RepairRequest.GetMissed unused -> RepairRequest.Begin.class;
      case RepairRequest.InheritLoss unused -> RepairRequest.GetStatus.class;
      default -> request.getClass();
    };
  }

  public static RepairRequest decodeRequest(Bytes payload) {
    PostcardReader in = new PostcardReader(payload);
    return switch (in.variant(REQUESTS.size())) {
      case 0 ->
          Trailer.MAIN
              .<RepairRequest>read(in, body -> new RepairRequest.InheritLoss(body.u64()))
              .orElseGet(RepairRequest.GetStatus::new);
      case 1 -> readBegin(in);
      case 2 -> new RepairRequest.Hash(readRange(in), in.u8(), in.u64(), in.u64());
      case 3 ->
          new RepairRequest.Read(
              readRange(in),
              in.list(1, PostcardReader::u16),
              Trailer.MAIN.read(in, body -> body.fixed(Sha256.SIZE_BYTES)));
      case 4 -> new RepairRequest.Store(readRows(in));
      case 5 -> readCheckIn(in);
      default -> new RepairRequest.RepairNow();
    };
  }

  private static RepairRequest readBegin(PostcardReader in) {
    long nowUnixSeconds = in.u64();
    return Trailer.MAIN
        .<RepairRequest>read(
            in, body -> new RepairRequest.GetMissed(nowUnixSeconds, body.u16(), body.u64()))
        .orElseGet(() -> new RepairRequest.Begin(nowUnixSeconds));
  }

  private static RepairRequest readCheckIn(PostcardReader in) {
    long id = in.u64();
    boolean isConnected = in.bool();
    long generation = in.u64();
    Optional<RepairHistory> history = in.option(GcStateCodec::readHistory);
    RepairProgress progress = readProgress(in);
    RepairTrailer trailer = RepairTrailer.read(in);
    return new RepairRequest.CheckIn(
        id,
        isConnected,
        generation,
        history.map(trailer::addTo),
        progress,
        trailer.releases(),
        new RepairRequest.MissedUpdate(trailer.missed().shards(), trailer.missed().mark()));
  }

  public static Bytes encodeReply(RepairReply reply) {
    return PostcardWriter.encode(out -> {
      out.u8(REPLY_MARKER);
      out.variant(REPLIES.indexOf(reply.getClass()));
      switch (reply) {
        case RepairReply.Status status -> {
          out.u64(status.generation());
          out.u64(status.gcHorizonSeconds());
          GcStateCodec.writeHistory(out, status.history());
          writeProgress(out, status.progress());
          out.variant(HEALTH.indexOf(status.health()));
          out.bool(status.isCallerLeader());
          RepairTrailer.of(Optional.of(status.history()), status.releases(), status.missed())
              .withOrigin(status.loss(), status.provenance())
              .write(out);
        }
        case RepairReply.Hashes hashes -> {
          GcStateCodec.writeMap(out, hashes.sums(), PostcardWriter::u64);
          out.u64(hashes.records());
          out.u64(hashes.heldBytes());
          out.option(hashes.cutAt(), RepairCodec::writeKey);
          Trailer.MAIN.write(out, Optional.of(hashes.ofLongKeys()), RepairCodec::writeLongKeys);
        }
        case RepairReply.Rows rows -> {
          out.list(rows.rows(), RepairCodec::writeRow);
          out.bool(rows.isCut());
        }
        case RepairReply.Failed failed -> out.string(failed.reason());
        case RepairReply.Unsupported unused -> {}
        case RepairReply.Missed(var missed, boolean reachesCaller, long primaryVersion) -> {
          RepairTrailer.writeMissed(out, missed);
          out.bool(reachesCaller);
          out.u64(primaryVersion);
        }
      }
    });
  }

  public static RepairReply decodeReply(Bytes payload) {
    PostcardReader in = new PostcardReader(payload);
    if (in.u8() != REPLY_MARKER) {
      return new RepairReply.Failed("its database is not in service");
    }
    return switch (in.variant(REPLIES.size())) {
      case 0 -> readStatus(in);
      case 1 ->
          new RepairReply.Hashes(
              GcStateCodec.readMap(in, PostcardReader::u64),
              in.u64(),
              in.u64(),
              in.option(RepairCodec::readKey),
              Trailer.MAIN.read(in, RepairCodec::readLongKeys).orElse(Map.of()));
      case 2 -> new RepairReply.Rows(readRows(in), in.bool());
      case 3 -> new RepairReply.Failed(in.string());
      case 4 -> new RepairReply.Unsupported();
      default -> new RepairReply.Missed(RepairTrailer.readMissed(in), in.bool(), in.u64());
    };
  }

  private static RepairReply readStatus(PostcardReader in) {
    long generation = in.u64();
    long gcHorizonSeconds = in.u64();
    RepairHistory history = GcStateCodec.readHistory(in);
    RepairProgress progress = readProgress(in);
    DatabaseGc.Health health = HEALTH.get(in.variant(HEALTH.size()));
    boolean isCallerLeader = in.bool();
    RepairTrailer trailer = RepairTrailer.read(in);
    return new RepairReply.Status(
        generation,
        gcHorizonSeconds,
        trailer.addTo(history),
        progress,
        health,
        isCallerLeader,
        trailer.releases(),
        trailer.missed(),
        trailer.lossAt(health),
        trailer.provenance());
  }

  private static void writeLongKeys(PostcardWriter out, Map<Bytes, Long> hashes) {
    out.list(
        List.copyOf(hashes.entrySet()),
        (to, entry) -> {
          to.fixed(entry.getKey());
          to.u64(entry.getValue());
        });
  }

  private static Map<Bytes, Long> readLongKeys(PostcardReader in) {
    Map<Bytes, Long> hashes = new TreeMap<>();
    for (int left = in.count(Sha256.SIZE_BYTES); left > 0; left--) {
      hashes.put(in.fixed(Sha256.SIZE_BYTES), in.u64());
    }
    return hashes;
  }

  private static void writeRange(PostcardWriter out, RepairRange range) {
    out.fixed(range.shards().toBytes());
    out.option(range.after(), RepairCodec::writeKey);
    out.option(range.until(), RepairCodec::writeKey);
  }

  private static RepairRange readRange(PostcardReader in) {
    return new RepairRange(
        ShardSet.fromBytes(in.fixed(ShardSet.SIZE_BYTES)),
        in.option(RepairCodec::readKey),
        in.option(RepairCodec::readKey));
  }

  private static void writeRow(PostcardWriter out, RepairReply.Row row) {
    writeKey(out, row.key());
    RecordCodec.writeHeader(out, row.record().header());
    out.u16(row.record().header().expiration().detail());
    out.bytes(row.record().payload());
  }

  private static List<RepairReply.Row> readRows(PostcardReader in) {
    try {
      return in.list(
          Namespace.SIZE_BYTES,
          row ->
              new RepairReply.Row(
                  readKey(row),
                  new StoredRecord(
                      RecordCodec.readHeader(row).withDetail(row.u16()), row.bytes())));
    } catch (IllegalArgumentException e) {
      throw new MalformedMessageException("a record is invalid: " + e.getMessage(), e);
    }
  }

  private static void writeProgress(PostcardWriter out, RepairProgress progress) {
    out.u64(progress.compared());
    out.u64(progress.fetched());
  }

  private static RepairProgress readProgress(PostcardReader in) {
    return new RepairProgress(in.u64(), in.u64());
  }

  private static void writeKey(PostcardWriter out, RecordKey key) {
    out.fixed(key.namespace().toBytes());
    out.bytes(key.key());
    Optional<Bytes> field =
        key instanceof RecordKey.Field place ? Optional.of(place.field()) : Optional.empty();
    out.option(field, PostcardWriter::bytes);
  }

  private static RecordKey readKey(PostcardReader in) {
    Namespace namespace = Namespace.fromBytes(in.fixed(Namespace.SIZE_BYTES));
    Bytes key = in.bytes();
    Optional<Bytes> field = in.option(PostcardReader::bytes);
    return field.isPresent()
        ? new RecordKey.Field(namespace, key, field.get())
        : new RecordKey.Single(namespace, key);
  }
}
