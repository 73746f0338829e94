package network.wcn.wire.storage;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.usage.NamespaceUsage;
import network.wcn.domain.usage.StorageTally;
import network.wcn.domain.usage.UsageReport;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.postcard.PostcardReader;
import network.wcn.wire.postcard.PostcardWriter;

/**
 * Encodes the request and the response of {@code GetUsage}.
 *
 * @see "docs/internals/protocol.md#metrics-api"
 */
public final class UsageCodec {
  /** Keeps the sums of many reports from overflowing. */
  private static final long MAX_FIGURE = 1L << 50;

  private UsageCodec() {}

  public static Bytes encodeScope(StorageTally.Scope scope) {
    return PostcardWriter.encode(out -> {
      out.fixed(scope.shards().toBytes());
      out.list(List.copyOf(scope.tracked()), (to, namespace) -> to.fixed(namespace.toBytes()));
    });
  }

  public static StorageTally.Scope decodeScope(Bytes request) {
    PostcardReader in = new PostcardReader(request);
    return new StorageTally.Scope(
        ShardSet.fromBytes(in.fixed(ShardSet.SIZE_BYTES)),
        new LinkedHashSet<>(in.list(Namespace.SIZE_BYTES, UsageCodec::namespace)));
  }

  public static Bytes encodeReport(UsageReport report) {
    return PostcardWriter.encode(out -> {
      out.u64(report.shardCount());
      out.u64(report.ageSeconds());
      out.list(
          List.copyOf(report.namespaces().keySet()),
          (to, namespace) -> {
            NamespaceUsage usage = report.of(namespace);
            to.fixed(namespace.toBytes());
            LongStream.of(
                    usage.records(),
                    usage.bytes(),
                    usage.reads(),
                    usage.writes(),
                    usage.rejected(),
                    usage.requestsPerSecond())
                .forEach(to::u64);
          });
    });
  }

  public static UsageReport decodeReport(Bytes response) {
    PostcardReader in = new PostcardReader(response);
    long shardCount = figure(in);
    long ageSeconds = figure(in);
    Map<Namespace, NamespaceUsage> namespaces = new LinkedHashMap<>();
    for (int left = in.count(Namespace.SIZE_BYTES); left > 0; left--) {
      namespaces.put(
          namespace(in),
          new NamespaceUsage(
              figure(in), figure(in), figure(in), figure(in), figure(in), figure(in)));
    }
    return new UsageReport(shardCount, ageSeconds, namespaces);
  }

  private static Namespace namespace(PostcardReader in) {
    return Namespace.fromBytes(in.fixed(Namespace.SIZE_BYTES));
  }

  private static long figure(PostcardReader in) {
    long value = in.u64();
    if (value < 0 || value > MAX_FIGURE) {
      throw new MalformedMessageException(
          "a usage figure must be at most 2^50, got " + Long.toUnsignedString(value));
    }
    return value;
  }
}
