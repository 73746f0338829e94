package network.wcn.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import network.wcn.harness.Extended;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Opens replicas with map headers of format 2. The README beside the fixtures lists the writes. */
@Extended
class StoredHeaderTtlsIT {
  private static final Path FIXTURES = Path.of("src/test/resources/gateway/replicas-0.8.0");

  @ParameterizedTest
  @ValueSource(strings = {"rocksdb", "lmdb"})
  void headersStillExpireAndHideTheirFields(String engine, @TempDir Path directory)
      throws IOException {
    ReleasedKeysIT.unpack(FIXTURES.resolve(engine + ".zip"), directory);
    try (ClockedNetwork network =
        ReleasedKeysIT.serve(engine, directory, Duration.ofMinutes(90), "0.8.0")) {
      RespClient redis = network.redis;

      assertThat(redis.call("HGETALL refilled")).isEqualTo("*[$f1 $new]");
      assertThat(network.records.hcard("refilled")).isOne();
      assertThat(redis.call("HGETALL expired")).isEqualTo("*[$later $2]");
      assertThat(network.records.hget("expired", "a")).isEmpty();

      assertThat(redis.call("HMGET renewed a b c")).isEqualTo("*[$1 $2 nil]");
      assertThat(redis.call("PEXPIRETIME renewed")).isEqualTo(":1800864000500");
      assertThat(redis.call("HPEXPIRETIME renewed FIELDS 2 a b"))
          .isEqualTo("*[:-1 :1800432000125]");
      assertThat(network.records.hgetExp("renewed", "a").orElseThrow().unixSeconds())
          .isEqualTo(1_800_864_001);
      assertThat(redis.call("TTL persisted")).isEqualTo(":-1");
      assertThat(redis.call("SCARD team")).isEqualTo(":2");
      assertThat(redis.call("PEXPIRETIME team")).isEqualTo(":1800864000500");
    }
  }
}
