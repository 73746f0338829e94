package network.wcn.wire.storage;

import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.release.Release;
import network.wcn.domain.release.ServerReleases;
import network.wcn.domain.repair.DatabaseGc;
import network.wcn.domain.repair.MissedShards;
import network.wcn.domain.repair.RepairHistory;
import network.wcn.domain.replica.Loss;
import network.wcn.domain.replica.Provenance;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.postcard.PostcardReader;
import network.wcn.wire.postcard.PostcardWriter;

/**
 * The fields that end a check-in and a repair status. They form a {@link Trailer}, so that they
 * cannot be confused with the database run that nodes append to every request.
 *
 * @param fetchedSeconds one fetch time for each peer in the message's history
 * @param missed in a check-in, the reported shards and the fetched mark
 * @param settledSeconds likewise one time for each peer
 * @param loss in a status, why the database is incomplete
 * @param provenance in a status, the past of the records; not sent if there is none
 * @param hasLossField false in a check-in, and in a status of release 0.8.0
 */
record RepairTrailer(
    List<Long> fetchedSeconds,
    Optional<ServerReleases> releases,
    MissedShards missed,
    List<Long> settledSeconds,
    Optional<Loss> loss,
    Provenance provenance,
    boolean hasLossField) {
  private static final List<Loss.Cause> CAUSES = List.of(Loss.Cause.values());

  static RepairTrailer of(
      Optional<RepairHistory> history, Optional<ServerReleases> releases, MissedShards missed) {
    List<RepairHistory.Peer> peers =
        history.stream().flatMap(known -> known.peers().values().stream()).toList();
    return new RepairTrailer(
        peers.stream().map(RepairHistory.Peer::fetchedSeconds).toList(),
        releases,
        missed,
        peers.stream().map(RepairHistory.Peer::settledSeconds).toList(),
        Optional.empty(),
        Provenance.NONE,
        /* hasLossField= */ false);
  }

  RepairTrailer withOrigin(Optional<Loss> own, Provenance ofRecords) {
    return new RepairTrailer(
        fetchedSeconds, releases, missed, settledSeconds, own, ofRecords, /* hasLossField= */ true);
  }

  void write(PostcardWriter out) {
    Trailer.MAIN.write(
        out,
        Optional.of(this),
        (body, unused) -> {
          body.list(fetchedSeconds, PostcardWriter::u64);
          body.option(releases, RepairTrailer::writeReleases);
          writeMissed(body, missed);
          body.list(settledSeconds, PostcardWriter::u64);
          if (hasLossField) {
            body.option(loss, RepairTrailer::writeLoss);
          }
          if (!provenance.equals(Provenance.NONE)) {
            body.u64(provenance.acceptedLossMicros());
            body.u64(provenance.restoredAtSeconds());
            body.u64(provenance.backupRoundSeconds());
          }
        });
  }

  private static void writeLoss(PostcardWriter out, Loss loss) {
    out.variant(CAUSES.indexOf(loss.cause()));
    out.u64(loss.sinceUnixMicros());
  }

  private static void writeReleases(PostcardWriter out, ServerReleases releases) {
    out.u32(releases.installed().number());
    out.option(releases.finalized(), (to, release) -> to.u32(release.number()));
  }

  static RepairTrailer read(PostcardReader behindMessage) {
    return Trailer.MAIN
        .read(behindMessage, RepairTrailer::readBody)
        .orElseGet(() -> of(Optional.empty(), Optional.empty(), MissedShards.NONE));
  }

  private static RepairTrailer readBody(PostcardReader body) {
    List<Long> fetchedSeconds = body.list(1, PostcardReader::u64);
    Optional<ServerReleases> releases =
        body.option(
            in -> new ServerReleases(readRelease(in), in.option(RepairTrailer::readRelease)));
    MissedShards missed = body.remaining() == 0 ? MissedShards.NONE : readMissed(body);
    List<Long> settledSeconds =
        body.remaining() == 0 ? List.of() : body.list(1, PostcardReader::u64);
    boolean hasLossField = body.remaining() > 0;
    Optional<Loss> loss =
        hasLossField
            ? body.option(in -> new Loss(CAUSES.get(in.variant(CAUSES.size())), in.u64()))
            : Optional.empty();
    Provenance provenance =
        body.remaining() == 0
            ? Provenance.NONE
            : new Provenance(body.u64(), body.u64(), body.u64());
    return new RepairTrailer(
        fetchedSeconds, releases, missed, settledSeconds, loss, provenance, hasLossField);
  }

  /**
   * Returns the loss of a database with this health. One that cannot name the cause counts as
   * empty, so that the cluster view decides.
   */
  Optional<Loss> lossAt(DatabaseGc.Health health) {
    return !hasLossField && health == DatabaseGc.Health.INCOMPLETE
        ? Optional.of(new Loss(Loss.Cause.EMPTY, 0))
        : loss;
  }

  static void writeMissed(PostcardWriter out, MissedShards missed) {
    out.u64(missed.mark());
    out.option(
        Optional.of(missed.shards()).filter(shards -> !shards.isEmpty()),
        (to, shards) -> to.fixed(shards.toBytes()));
  }

  static MissedShards readMissed(PostcardReader in) {
    return new MissedShards(
        in.u64(),
        in.option(from -> ShardSet.fromBytes(from.fixed(ShardSet.SIZE_BYTES)))
            .orElse(ShardSet.EMPTY));
  }

  private static Release readRelease(PostcardReader in) {
    try {
      return Release.ofNumber(in.u32());
    } catch (IllegalArgumentException e) {
      throw new MalformedMessageException("a release is invalid: " + e.getMessage(), e);
    }
  }

  /** Returns {@code history} with those times of which there is one for each of its peers. */
  RepairHistory addTo(RepairHistory history) {
    return withTimes(
        withTimes(history, fetchedSeconds, RepairHistory.Peer::withFetchedSeconds),
        settledSeconds,
        RepairHistory.Peer::withSettledSeconds);
  }

  private static RepairHistory withTimes(
      RepairHistory history,
      List<Long> seconds,
      BiFunction<RepairHistory.Peer, Long, RepairHistory.Peer> setter) {
    if (seconds.size() != history.peers().size()) {
      return history;
    }
    Iterator<Long> times = seconds.iterator();
    SortedMap<Integer, RepairHistory.Peer> peers = new TreeMap<>(history.peers());
    peers.replaceAll((unused, peer) -> setter.apply(peer, times.next()));
    return history.withPeers(peers);
  }
}
