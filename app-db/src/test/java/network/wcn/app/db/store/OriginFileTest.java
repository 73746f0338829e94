package network.wcn.app.db.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.replica.ReferenceOrigin;
import network.wcn.domain.replica.ShardChange;
import network.wcn.port.storage.engine.StoreDirectory;
import network.wcn.port.time.WallClock;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OriginFileTest {
  private static final long NOW = 1_800_000_000;
  private static final ShardSet SOME = ShardSet.ALL.filter(shard -> shard.index() % 1_000 == 7);
  private static final Path FORMAT_1 = Path.of("src/test/resources/formats/origin-1");

  @TempDir private Path directory;
  private long nowSeconds = NOW;
  private final WallClock clock = () -> nowSeconds * 1_000_000;

  @BeforeEach
  void makeADatabase() throws IOException {
    Files.writeString(directory.resolve(StoreDirectory.FORMAT_FILE), "rocksdb 1\n");
  }

  private OriginFile open() {
    return new OriginFile(directory, clock);
  }

  @Test
  void shardsFromTheReferenceAreRememberedAcrossARestartForADay() {
    open().note(new ShardChange(ShardChange.Kind.FROM_REFERENCE, SOME));

    assertThat(directory.resolve("ORIGIN")).hasSameBinaryContentAs(FORMAT_1);
    assertThat(open().recentShardCount()).isEqualTo(SOME.count());
    nowSeconds += 86_400;
    assertThat(open().recentShardCount()).isZero();
  }

  @Test
  void format1Opens() throws IOException {
    Files.copy(FORMAT_1, directory.resolve("ORIGIN"));

    assertThat(open().get()).isEqualTo(new ReferenceOrigin(SOME, NOW + 86_400));
  }

  @Test
  void aDatabaseThatNeverCopiedFromTheReferenceHasNoFile() {
    OriginFile file = open();
    file.note(new ShardChange(ShardChange.Kind.HELD, SOME));
    file.tick();

    assertThat(directory.resolve("ORIGIN")).doesNotExist();
  }

  @Test
  void aDamagedFileCountsAsACopyOfAllShardsAndIsReplaced() throws IOException {
    byte[] bytes = Files.readAllBytes(FORMAT_1);
    bytes[100] ^= 1;
    Files.write(directory.resolve("ORIGIN"), bytes);

    OriginFile file = open();
    assertThat(file.recentShardCount()).isEqualTo(ShardId.COUNT);

    file.tick();
    nowSeconds += 86_400;
    assertThat(open().recentShardCount()).isZero();
  }
}
