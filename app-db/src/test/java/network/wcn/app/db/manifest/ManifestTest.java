package network.wcn.app.db.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.Bytes;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.release.Release;
import network.wcn.domain.replica.DroppedShards;
import network.wcn.domain.replica.Loss;
import network.wcn.domain.replica.Replica;
import network.wcn.domain.replica.ReplicaEvent;
import network.wcn.domain.replica.ReplicaPhase;
import org.junit.jupiter.api.Test;

class ManifestTest {
  private static final Path FORMAT_1 = Path.of("src/test/resources/formats/manifest-1");
  private static final Path FORMAT_2 = Path.of("src/test/resources/formats/manifest-2");

  private static final Manifest MANIFEST =
      new Manifest(
          300,
          Replica.saved(
              ReplicaPhase.INCOMPLETE,
              new MissingShards(1_800_000_000_000_000L, eightShardsFrom(0)),
              Loss.Cause.RESTORED,
              new DroppedShards(eightShardsFrom(8), ShardSet.EMPTY)),
          1_800_000_060,
          1_800_000_061,
          Optional.of(new Release(0, 9, 0)),
          Set.of("COMMITTED", "GC"));

  private static ShardSet eightShardsFrom(int first) {
    return ShardSet.ALL.filter(shard -> shard.index() / 8 == first / 8);
  }

  @Test
  void format1IsRead() throws IOException {
    Bytes file = Bytes.wrap(Files.readAllBytes(FORMAT_1));

    assertThat(Manifest.decode(file).map(Manifest::encode)).contains(MANIFEST.encode());
  }

  @Test
  void format2IsWrittenAndRead() throws IOException {
    Bytes file = Bytes.wrap(Files.readAllBytes(FORMAT_2));
    Manifest restored =
        MANIFEST
            .on(new ReplicaEvent.LossInherited(1_700_000_000_000_000L))
            .on(new ReplicaEvent.Restored(1_800_000_050_000_000L, 1_799_990_000));

    assertThat(restored.encode()).isEqualTo(file);
    assertThat(Manifest.decode(file).map(Manifest::encode)).contains(file);
  }

  @Test
  void aChangedOrTruncatedFileIsNotRead() {
    Bytes file = MANIFEST.encode();
    for (int at = 0; at < file.size(); at += at < 64 ? 1 : 61) {
      byte[] flipped = file.toArray();
      flipped[at] ^= 1;

      assertThat(Manifest.decode(Bytes.wrap(flipped))).isEmpty();
      assertThat(Manifest.decode(file.slice(0, at))).isEmpty();
    }
  }
}
