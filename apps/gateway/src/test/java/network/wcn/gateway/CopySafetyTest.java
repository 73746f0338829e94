package network.wcn.gateway;

import static network.wcn.gateway.ScriptedRedis.bulk;
import static network.wcn.gateway.ScriptedRedis.page;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.StringWriter;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A copy must not harm the other server, and must not report success if it is incomplete. */
class CopySafetyTest {
  private static final String VALUE = "x".repeat(100_000);
  private static final String DENIED = "-NOPERM no\r\n";

  @AutoClose private final TestGateway gateway = TestGateway.likeRedis();
  private final StringWriter printed = new StringWriter();

  private int copy(String direction, String url) {
    return CopyTest.run(gateway, printed, "copy", direction, url);
  }

  private void storeString() throws IOException {
    try (RespClient client = gateway.connect()) {
      assertEquals("+OK", client.call("SET k v"));
    }
  }

  /** Answers as a server with 30 large strings, and a hash of 30 large fields. */
  private static String withLargeValues(List<String> words) {
    return switch (words.getFirst()) {
      case "SCAN" -> page(0, IntStream.rangeClosed(0, 30).mapToObj(i -> "k" + i).toList());
      case "TYPE" -> words.get(1).equals("k0") ? "+hash\r\n" : "+string\r\n";
      case "STRLEN" -> ":" + VALUE.length() + "\r\n";
      case "GET" -> words.get(1).equals("k0") ? "-WRONGTYPE\r\n" : bulk(VALUE);
      case "PEXPIRETIME" -> ":-1\r\n";
      case "HPEXPIRETIME" -> "-ERR unknown command\r\n";
      case "HSCAN" -> {
        int from = Integer.parseInt(words.get(2));
        int to = Math.min(30, from + Integer.parseInt(words.get(4)));
        yield page(
            to % 30,
            IntStream.range(from, to).boxed().flatMap(i -> Stream.of("f" + i, VALUE)).toList());
      }
      default -> "+OK\r\n";
    };
  }

  @Test
  void theSourceIsAskedForLittleDataAtATime() throws IOException {
    try (ScriptedRedis source = new ScriptedRedis(CopySafetyTest::withLargeValues)) {
      assertEquals(0, copy("--from", source.url() + "/0"), printed::toString);

      assertThat(printed.toString()).contains("30 strings and 30 hash fields copied");
      assertThat(source.maxUnsentBytes).hasValueLessThan(256 << 10);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "master_link_down_since_seconds:-1, has not synchronized",
    "master_sync_in_progress:1, has not synchronized",
    "loading:1, still loading",
    "redis_mode:sentinel, is a Sentinel"
  })
  void aSourceThatLacksItsDataIsRefusedByName(String info, String reason) throws IOException {
    try (ScriptedRedis source =
        new ScriptedRedis(words ->
            switch (words.getFirst()) {
              case "INFO" -> bulk(info);
              case "SCAN" -> page(0, List.of());
              default -> "+OK\r\n";
            })) {
      assertEquals(1, copy("--from", source.url()));

      assertThat(printed.toString()).contains(reason);
    }
  }

  @Test
  void aUserWhoCannotSeeTheOtherDatabasesMustNameTheFirst() throws IOException {
    try (ScriptedRedis source =
        new ScriptedRedis(words ->
            switch (words.getFirst()) {
              case "PING" -> "+PONG\r\n";
              case "SCAN" -> page(0, List.of());
              default -> DENIED;
            })) {
      assertEquals(1, copy("--from", source.url()));
      assertThat(printed.toString()).contains("add /0 to the URL");

      assertEquals(0, copy("--from", source.url() + "/0"));
    }
  }

  @Test
  void aStringDoesNotReplaceAKeyOfAnotherType() throws IOException {
    storeString();
    try (ScriptedRedis target =
        new ScriptedRedis(words -> words.getFirst().equals("TYPE") ? "+list\r\n" : "+OK\r\n")) {
      assertEquals(1, copy("--to", target.url()));

      assertThat(printed.toString()).contains("the server has a list of this name");
      assertThat(target.commands).doesNotContain("SET");
    }
  }

  @ParameterizedTest
  @CsvSource({"999990, would have to evict keys, false", "0, has evicted keys, true"})
  void aTargetThatEvictsKeysEndsTheCopy(int usedBytes, String reason, boolean isWritten)
      throws IOException {
    storeString();
    AtomicInteger evicted = new AtomicInteger();
    String info =
        "maxmemory:1000000\nmaxmemory_policy:allkeys-lru\nused_memory:"
            + usedBytes
            + "\nevicted_keys:";
    try (ScriptedRedis target =
        new ScriptedRedis(words ->
            switch (words.getFirst()) {
              case "INFO" -> bulk(info + evicted.getAndIncrement());
              case "TYPE" -> "+none\r\n";
              default -> "+OK\r\n";
            })) {
      assertEquals(1, copy("--to", target.url()));

      assertThat(printed.toString()).contains(reason);
      assertEquals(isWritten, target.commands.contains("SET"));
    }
  }
}
