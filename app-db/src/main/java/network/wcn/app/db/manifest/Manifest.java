package network.wcn.app.db.manifest;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.Bytes;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.release.Release;
import network.wcn.domain.replica.DroppedShards;
import network.wcn.domain.replica.Loss;
import network.wcn.domain.replica.Provenance;
import network.wcn.domain.replica.Replica;
import network.wcn.domain.replica.ReplicaEvent;
import network.wcn.domain.replica.ReplicaPhase;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.wire.postcard.PostcardReader;
import network.wcn.wire.postcard.PostcardWriter;

/**
 * The safeguards of a database's directory, which the file {@code MANIFEST} holds.
 *
 * <p>The file has the format number 2, the components in postcard encoding, and the XXH3-64 of all
 * preceding bytes. The replica's {@link Provenance} follows the last component.
 *
 * @param number grows with each save, so that an older copy of the file can be recognized
 * @param replica which shards the database lacks or has dropped, and why
 * @param usedAtSeconds the Unix time at which a server last had the database open
 * @param actedAtSeconds the latest Unix time that the clock has shown at any write; 0 if none
 * @param finalized the release that the network has finalized, as the database's nodes report it
 * @param files those of {@link #GUARDED_FILES} that must exist
 * @see "docs/reference/data-files.md"
 */
public record Manifest(
    int number,
    Replica replica,
    long usedAtSeconds,
    long actedAtSeconds,
    Optional<Release> finalized,
    Set<String> files) {
  public static final String NAME = "MANIFEST";

  /** The other files with safeguards. Once one has been written, its absence is a loss. */
  public static final List<String> GUARDED_FILES =
      List.of("COMMITTED", "GC", "IDENTITY.json", "IMPORT", "SWITCH");

  private static final int FORMAT = 2;
  private static final int FORMAT_WITHOUT_PROVENANCE = 1;

  public Manifest {
    files = Set.copyOf(files);
  }

  /** Returns the manifest of a directory that had none. */
  public static Manifest first(Replica replica, long usedAtSeconds) {
    return new Manifest(1, replica, usedAtSeconds, 0, Optional.empty(), Set.of());
  }

  /** Returns this manifest after {@code event}. */
  public Manifest on(ReplicaEvent event) {
    return new Manifest(number, replica.on(event), usedAtSeconds, actedAtSeconds, finalized, files);
  }

  public Manifest withNumber(int next) {
    return new Manifest(next, replica, usedAtSeconds, actedAtSeconds, finalized, files);
  }

  public Manifest withTimes(long usedAt, long actedAt) {
    return new Manifest(number, replica, usedAt, actedAt, finalized, files);
  }

  public Manifest withFinalized(Release next) {
    return new Manifest(number, replica, usedAtSeconds, actedAtSeconds, Optional.of(next), files);
  }

  public Manifest withFiles(Set<String> next) {
    return new Manifest(number, replica, usedAtSeconds, actedAtSeconds, finalized, next);
  }

  public Bytes encode() {
    Bytes content =
        PostcardWriter.encode(out -> {
          out.u8(FORMAT);
          out.u32(number);
          writeReplica(out);
          out.u64(usedAtSeconds);
          out.u64(actedAtSeconds);
          out.option(finalized, (to, release) -> to.u32(release.number()));
          out.list(files.stream().sorted().toList(), PostcardWriter::string);
          writeProvenance(out);
        });
    return content.concat(ReplicaMetadata.hash(content));
  }

  private void writeReplica(PostcardWriter out) {
    out.string(replica.dataPhase().name());
    out.u64(replica.missing().since());
    writeShards(out, replica.missing().shards());
    out.option(replica.loss(), (to, loss) -> to.string(loss.cause().name()));
    writeShards(out, replica.dropped().movedAway());
    writeShards(out, replica.dropped().incoming());
  }

  private void writeProvenance(PostcardWriter out) {
    Provenance provenance = replica.provenance();
    out.u64(provenance.acceptedLossMicros());
    out.u64(provenance.restoredAtSeconds());
    out.u64(provenance.backupRoundSeconds());
  }

  private static void writeShards(PostcardWriter out, ShardSet shards) {
    out.option(
        Optional.of(shards).filter(any -> !any.isEmpty()), (to, any) -> to.fixed(any.toBytes()));
  }

  /** Returns nothing if {@code file} is damaged, or has another format. */
  public static Optional<Manifest> decode(Bytes file) {
    Bytes content = file.slice(0, Math.max(0, file.size() - Long.BYTES));
    PostcardReader in = new PostcardReader(content);
    boolean isIntact =
        !content.isEmpty() && file.equals(content.concat(ReplicaMetadata.hash(content)));
    int format = isIntact ? in.u8() : 0;
    if (format != FORMAT && format != FORMAT_WITHOUT_PROVENANCE) {
      return Optional.empty();
    }
    int number = in.u32();
    Replica replica = readReplica(in);
    long usedAtSeconds = in.u64();
    long actedAtSeconds = in.u64();
    Optional<Release> finalized = in.option(from -> Release.ofNumber(from.u32()));
    Set<String> files = Set.copyOf(in.list(1, PostcardReader::string));
    Provenance provenance =
        format == FORMAT_WITHOUT_PROVENANCE
            ? Provenance.NONE
            : new Provenance(in.u64(), in.u64(), in.u64());
    return Optional.of(
        new Manifest(
            number, replica.with(provenance), usedAtSeconds, actedAtSeconds, finalized, files));
  }

  private static Replica readReplica(PostcardReader in) {
    return Replica.saved(
        ReplicaPhase.valueOf(in.string()),
        new MissingShards(in.u64(), readShards(in)),
        in.option(PostcardReader::string).map(Loss.Cause::valueOf).orElse(Loss.Cause.LOST),
        new DroppedShards(readShards(in), readShards(in)));
  }

  private static ShardSet readShards(PostcardReader in) {
    return in.option(from -> ShardSet.fromBytes(from.fixed(ShardSet.SIZE_BYTES)))
        .orElse(ShardSet.EMPTY);
  }
}
