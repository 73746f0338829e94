package network.wcn.wire.storage;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import network.wcn.domain.Bytes;
import network.wcn.domain.repair.GcClock;
import network.wcn.domain.repair.GcState;
import network.wcn.domain.repair.RepairHistory;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.postcard.PostcardReader;
import network.wcn.wire.postcard.PostcardWriter;

/**
 * Encodes and decodes a database's file {@code GC}. It holds the format (2), five u64, an optional
 * history as in the protocol, its peers' fetch times and then their settled times, and the
 * big-endian XXH3-64 of all preceding bytes. The five numbers are the GC clock, the size of a clock
 * jump that is not yet accepted, the running time since that jump, the expiry time, and the time up
 * to which GC has run.
 *
 * @see "docs/internals/protocol.md#full-repair"
 */
public final class GcStateCodec {
  private static final int FORMAT = 2;

  /** Has the same fields, but its GC horizon does not say that all replicas have the tombstones. */
  private static final int FORMAT_WITHOUT_HORIZON = 1;

  private GcStateCodec() {}

  public static Bytes encode(GcState state) {
    Bytes content =
        PostcardWriter.encode(out -> {
          out.u8(FORMAT);
          out.u64(state.clock().unixSeconds());
          out.u64(state.clock().jumpSeconds());
          out.u64(state.clock().waitedSeconds());
          out.u64(state.expiredBySeconds());
          out.u64(state.gcHorizonSeconds());
          out.option(state.history(), GcStateCodec::writeHistory);
          state.history().ifPresent(history -> writeTimes(out, history));
        });
    return content.concat(ReplicaMetadata.hash(content));
  }

  /**
   * Decodes the file.
   *
   * @throws MalformedMessageException if it is damaged, or has another format
   */
  public static GcState decode(Bytes file) {
    Bytes content = file.slice(0, Math.max(0, file.size() - Long.BYTES));
    PostcardReader in = new PostcardReader(content);
    int format = file.equals(content.concat(ReplicaMetadata.hash(content))) ? in.u8() : 0;
    if (format != FORMAT && format != FORMAT_WITHOUT_HORIZON) {
      throw new MalformedMessageException("its checksum is wrong, or its format is not " + FORMAT);
    }
    GcClock clock = new GcClock(in.u64(), in.u64(), in.u64());
    long expiredBySeconds = in.u64();
    long horizonSeconds = in.u64();
    return new GcState(
        clock,
        expiredBySeconds,
        format == FORMAT ? horizonSeconds : 0,
        in.option(GcStateCodec::readHistory).map(history -> withTimes(in, history)));
  }

  static void writeHistory(PostcardWriter out, RepairHistory history) {
    out.u64(history.keyspaceVersion());
    out.bool(history.isMigrating());
    writeMap(
        out,
        history.peers(),
        (to, peer) -> {
          to.u64(peer.generation());
          to.u64(peer.confirmedSeconds());
          to.u32(peer.missedRounds());
          to.bool(peer.isReference());
        });
    out.u64(history.roundSeconds());
    out.u64(history.caughtUpGeneration());
    out.u64(history.heldBytes());
  }

  static RepairHistory readHistory(PostcardReader in) {
    return new RepairHistory(
        in.u64(),
        in.bool(),
        readMap(
            in,
            peer -> new RepairHistory.Peer(peer.u64(), 0, peer.u64(), 0, peer.u32(), peer.bool())),
        in.u64(),
        in.u64(),
        in.u64());
  }

  private static void writeTimes(PostcardWriter out, RepairHistory history) {
    history.peers().values().forEach(peer -> out.u64(peer.fetchedSeconds()));
    history.peers().values().forEach(peer -> out.u64(peer.settledSeconds()));
  }

  /** Adds the times that {@link #writeTimes} wrote. An earlier release's file ends sooner. */
  private static RepairHistory withTimes(PostcardReader in, RepairHistory history) {
    SortedMap<Integer, RepairHistory.Peer> peers = new TreeMap<>(history.peers());
    peers.replaceAll((unused, peer) -> peer.withFetchedSeconds(in.remaining() == 0 ? 0 : in.u64()));
    peers.replaceAll((unused, peer) -> peer.withSettledSeconds(in.remaining() == 0 ? 0 : in.u64()));
    return history.withPeers(peers);
  }

  /** Writes a map whose keys have 16 bits. */
  static <V> void writeMap(
      PostcardWriter out, Map<Integer, V> map, BiConsumer<PostcardWriter, V> value) {
    out.list(
        List.copyOf(map.entrySet()),
        (to, entry) -> {
          to.u16(entry.getKey());
          value.accept(to, entry.getValue());
        });
  }

  static <V> SortedMap<Integer, V> readMap(PostcardReader in, Function<PostcardReader, V> value) {
    SortedMap<Integer, V> map = new TreeMap<>();
    for (int left = in.count(2); left > 0; left--) {
      map.put(in.u16(), value.apply(in));
    }
    return map;
  }
}
