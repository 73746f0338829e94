package network.wcn.wire.storage;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.replication.comparison.ShardPage;
import network.wcn.wire.postcard.PostcardReader;
import network.wcn.wire.postcard.PostcardWriter;

/**
 * Encodes and decodes the messages of {@code compare}, by which replicas find out whether they hold
 * the same records.
 *
 * <p>Every decoder throws {@link network.wcn.wire.MalformedMessageException} when the payload is no
 * such message.
 *
 * @see "docs/internals/protocol.md#our-extensions"
 */
public final class ShardPageCodec {
  /** Size of an entry without key: namespace, empty key, no field, and a hash. */
  private static final int MIN_ENTRY_SIZE_BYTES = Namespace.SIZE_BYTES + 3;

  private ShardPageCodec() {}

  public static Bytes encodeRequest(ShardPage.Request request) {
    return PostcardWriter.encode(out -> {
      out.u16(request.shard().index());
      out.option(request.after(), ShardPageCodec::writeKey);
      out.u32(request.limit());
      out.bool(request.listed());
      out.u64(request.nowUnixSeconds());
    });
  }

  public static ShardPage.Request decodeRequest(Bytes payload) {
    PostcardReader in = new PostcardReader(payload);
    return new ShardPage.Request(
        new ShardId(in.u16()), in.option(ShardPageCodec::readKey), in.u32(), in.bool(), in.u64());
  }

  public static Bytes encodePage(ShardPage page) {
    return PostcardWriter.encode(out -> {
      out.u64(page.hash());
      out.list(
          page.records(),
          (to, entry) -> {
            writeKey(to, entry.key());
            to.u64(entry.hash());
          });
      out.option(page.coveredUntil(), ShardPageCodec::writeKey);
    });
  }

  public static ShardPage decodePage(Bytes payload) {
    PostcardReader in = new PostcardReader(payload);
    return new ShardPage(
        in.u64(),
        in.list(MIN_ENTRY_SIZE_BYTES, from -> new ShardPage.Entry(readKey(from), from.u64())),
        in.option(ShardPageCodec::readKey));
  }

  static void writeKey(PostcardWriter out, RecordKey key) {
    out.fixed(key.namespace().toBytes());
    out.bytes(key.key());
    Optional<Bytes> field =
        key instanceof RecordKey.Field place ? Optional.of(place.field()) : Optional.empty();
    out.option(field, PostcardWriter::bytes);
  }

  static RecordKey readKey(PostcardReader in) {
    Namespace namespace = Namespace.fromBytes(in.fixed(Namespace.SIZE_BYTES));
    Bytes key = in.bytes();
    Optional<Bytes> field = in.option(PostcardReader::bytes);
    return field.isPresent()
        ? new RecordKey.Field(namespace, key, field.get())
        : new RecordKey.Single(namespace, key);
  }
}
