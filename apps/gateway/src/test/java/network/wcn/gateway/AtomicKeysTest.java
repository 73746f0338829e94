package network.wcn.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.wcn.client.Records;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.TimeToLive;
import network.wcn.domain.replication.admission.RequestLimits;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a hash or set is one unit, whatever its size and whichever gateway is used. */
class AtomicKeysTest {
  private static final String WRONG_TYPE =
      "-WRONGTYPE Operation against a key holding the wrong kind of value";

  @AutoClose private final TestGateway gateway = new TestGateway(Map.of(), TimeToLive.UNLIMITED);
  @AutoClose private final RespClient client = gateway.connect();

  AtomicKeysTest() throws IOException {}

  /** Returns the words of so many fields, each with the value 1. */
  static String fields(int count) {
    return IntStream.range(0, count).mapToObj(i -> "f" + i + " 1").collect(Collectors.joining(" "));
  }

  private List<String> send(String... requests) {
    return client.pipeline(List.of(requests));
  }

  private static String eval(String source, String keysAndValues) {
    return "EVAL " + RespClient.word(source) + " " + keysAndValues;
  }

  @Test
  void aTokenBucketKeepsTwoFieldsAndATtlInOneScript() {
    String take =
        eval(
            """
            local left = tonumber(redis.call('hmget', KEYS[1], 'left', 'seen')[1]) or 2
            if left > 0 then redis.call('hset', KEYS[1], 'left', left - 1, 'seen', ARGV[1]) end
            redis.call('expire', KEYS[1], 60)
            return {left, redis.call('hgetall', KEYS[1])}\
            """,
            "1 bucket 7");

    assertThat(send(take, take, take, "TTL bucket"))
        .containsExactly(
            "*[:2 *[$left $1 $seen $7]]",
            "*[:1 *[$left $0 $seen $7]]",
            "*[:0 *[$left $0 $seen $7]]",
            ":60");
  }

  @ParameterizedTest
  @CsvSource({
    "DEL k, SET k 1, GET k, $1, DEL k",
    "DEL k, SADD k a, EXISTS k, :1, DEL k",
    "HSET k a 1, HSET k b 2, HGET k b, $2, HDEL k b",
    "DEL k, SET k 1, HGET k a, " + WRONG_TYPE + ", DEL k"
  })
  void aTransactionFailsIfAReadAfterWatchHasSeenAChangeThatWasUndone(
      String setUp, String change, String read, String seen, String undo) throws IOException {
    try (RespClient other = gateway.connect()) {
      var _ = send(setUp, "WATCH k");
      var _ = other.pipeline(List.of(change));
      assertThat(send(read)).containsExactly(seen);
      var _ = other.pipeline(List.of(undo));
    }
    assertThat(send("MULTI", "SET k new", "EXEC", "TYPE k").getLast()).isNotEqualTo("+string");
  }

  @Test
  void aTransactionFailsIfAReadAfterWatchHasSeenALargeHashThatWasDeleted() throws IOException {
    aTransactionFailsIfAReadAfterWatchHasSeenAChangeThatWasUndone(
        "DEL k", "HSET k " + fields(1_025), "HGET k f7", "$1", "DEL k");
  }

  @Test
  void aWatchedHashCanBeReadAfterItHasGrownTooLargeForOneStep() {
    var _ = send("WATCH h", "HSET h " + fields(1_025));
    assertThat(send("HGET h f7", "HLEN h")).containsExactly("$1", ":1025");
  }

  @Test
  void aKeyThatWasALargeHashIsReadAsWhatItIsNow() {
    assertThat(send("HSET h " + fields(1_025), "HLEN h", "HLEN h", "SCARD h", "SMEMBERS h"))
        .containsExactly(":1025", ":1025", ":1025", WRONG_TYPE, WRONG_TYPE);
    assertThat(send("SET h 1", "HLEN h", "DEL h", "HSET h a 1", "HGETALL h"))
        .containsExactly("+OK", WRONG_TYPE, ":1", ":1", "*[$a $1]");
  }

  @Test
  void aRandomFieldOfALargeHashComesFromAnyPage() {
    var _ = send("HSET h " + fields(2_000));

    // All of 60 fair draws miss a half less than once in 10^17 runs.
    assertThat(client.pipeline(Collections.nCopies(60, "HRANDFIELD h")))
        .allMatch(name -> name.matches("\\$f\\d+"))
        .anyMatch(name -> name.length() == "$f1000".length())
        .anyMatch(name -> name.length() < "$f1000".length());
  }

  @Test
  void aScriptMayReadTheFieldsOfALargeHashOneByOne() {
    String sum =
        "local n = 0 for i = 0, 299 do n = n + redis.call('hget', 'h', 'f' .. i) end return n";
    assertThat(send("HSET h " + fields(1_500), eval(sum, "1 h"))).endsWith(":300");
  }

  @Test
  void aScriptThatNeedsAllOfAHugeHashIsRefusedAndChangesNothing() {
    String source = "redis.call('hset', 'h', 'new', 1) return redis.pcall('hgetall', 'h')";
    List<String> replies = send("HSET h " + fields(1_025), eval(source, "1 h"), "HLEN h");
    assertThat(replies.get(1)).startsWith("-NOPERM ").contains("at most 1024 fields");
    assertEquals(":1025", replies.getLast());
  }

  @ParameterizedTest
  @CsvSource({"PING, *[:1 :1]", "HSET h f0 1, *[]", "HDEL h f1, *[]", "EXPIRE h 9, *[]"})
  void aTransactionOnAHashRunsUnlessItHasChangedSinceWatch(String between, String reply) {
    assertThat(
            send(
                "HSET h " + fields(2),
                "WATCH h",
                between,
                "MULTI",
                "HSET h g 1",
                "EXPIRE h 60",
                "EXEC"))
        .endsWith(reply);
  }

  @ParameterizedTest
  @ValueSource(ints = {60, 61})
  void watchNoticesAnyExpire(int seconds) {
    var _ = send("HSET h " + fields(2), "EXPIRE h 60", "WATCH h", "EXPIRE h " + seconds);
    assertThat(send("MULTI", "HLEN h", "EXEC")).endsWith("*[]");
  }

  @ParameterizedTest
  @CsvSource({
    "SET k 1, EXPIREAT k %d",
    "HSET k a 1, EXPIREAT k %d",
    "SADD k a, EXPIREAT k %d",
    "ZADD k 1 a, EXPIREAT k %d",
    "HSET k a 1, HEXPIREAT k %d FIELDS 1 a",
    "SET k 1, GETEX k EXAT %d",
    "SET k 1, SET k 1",
    "HSET k a 1, HSET k a 1"
  })
  void watchNoticesAWriteThatLeavesTheKeyAsItWas(String setUp, String pattern) {
    String write = pattern.formatted(gateway.network.now().getEpochSecond() + 60);
    for (String request : List.of(setUp, write, "WATCH k", write)) {
      assertThat(client.call(request)).doesNotStartWith("-");
    }
    assertThat(send("MULTI", "EXISTS k", "EXEC")).endsWith("*[]");
  }

  @ParameterizedTest
  @CsvSource({"PING, *[:0]", "HSET h f1024 1, *[]", "HDEL h f500, *[]", "HSET h g 1, *[]"})
  void watchCoversAHashOfAnySize(String between, String reply) {
    var _ = send("HSET h " + fields(1_025));
    assertThat(send("WATCH h", "HGET h f0", between)).startsWith("+OK", "$1");
    assertThat(send("MULTI", "HSET h f0 2", "EXEC")).endsWith(reply);
  }

  @ParameterizedTest
  @CsvSource({
    "DEL k, SET k 1, DEL k",
    "DEL k, HSET k a 1, DEL k",
    "DEL k, SADD k a, SREM k a",
    "DEL k, SET k 1 PX 5, PING",
    "HSET k a 1, HSET k b 2, HDEL k b"
  })
  void watchNoticesWhatIsCreatedAndGoneAgain(String setUp, String create, String remove) {
    for (String request : List.of(setUp, "WATCH k", create, remove)) {
      assertThat(client.call(request)).doesNotStartWith("-");
    }
    gateway.network.advance(Duration.ofMillis(10));
    assertThat(send("MULTI", "SET k new", "EXEC")).endsWith("*[]");
  }

  @Test
  void watchNoticesATtlThatIsSetAndRemovedAgain() {
    gateway.app.records().hset("h", "f", "v", Duration.ofHours(1));
    for (String request :
        List.of("HSET h f 1", "EXPIRE h 9", "PERSIST h", "WATCH h", "EXPIRE h 9", "PERSIST h")) {
      assertThat(client.call(request)).doesNotStartWith("-");
    }
    assertThat(send("MULTI", "HLEN h", "EXEC")).endsWith("*[]");
  }

  @Test
  void aWatchEndsBeforeReplicasForgetADelete() {
    var _ = send("WATCH k");
    gateway.network.advance(Duration.ofMinutes(46));
    assertThat(send("MULTI", "SET k new", "EXEC")).endsWith("*[]");
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 200, 3_000})
  void aHashOfAnySizeExpiresAsAWholeAndStartsAnew(int size) {
    assertThat(
            send(
                "HSET h " + fields(size),
                "HEXPIRE h 5 FIELDS 1 f1",
                "PEXPIRE h 10300",
                "HSET h g 1"))
        .containsExactly(":" + size, "*[:1]", ":1", ":1");
    gateway.network.advance(Duration.ofSeconds(9));
    assertThat(send("PEXPIRE h 10300", "HLEN h", "HTTL h FIELDS 2 f0 g"))
        .containsExactly(":1", ":" + size, "*[:-1 :-1]");
    gateway.network.advance(Duration.ofMillis(10_290));
    assertEquals(size, gateway.app.records().hcard("h"));

    gateway.network.advance(Duration.ofMillis(20));
    assertThat(send("HGET h f0", "HSETNX h g 2", "EXPIRE h 60", "HGETALL h"))
        .containsExactly("nil", ":1", ":1", "*[$g $2]");
    assertEquals(1, gateway.app.records().hcard("h"));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 200})
  void aHashKeepsItsFieldsAfterPersist(int size) {
    assertThat(send("HSET h " + fields(size), "EXPIRE h 10", "PERSIST h", "TTL h"))
        .endsWith(":1", ":-1");
    gateway.network.advance(Duration.ofDays(90));
    assertThat(send("HLEN h", "EXPIRE h 10", "TTL h")).containsExactly(":" + size, ":1", ":10");
  }

  @Test
  void whatFollowsDelInATransactionSurvivesIt() {
    assertThat(
            send(
                "HSET h " + fields(200),
                "MULTI",
                "DEL h",
                "HSET h f1 2",
                "EXPIRE h 9",
                "EXEC",
                "HGETALL h"))
        .endsWith("*[:1 :1 :1]", "*[$f1 $2]");
  }

  @Test
  void commandsThatAreTooLargeForOneStepRunInSeveral() {
    String names = fields(5_000).replace(" 1", "");
    assertThat(send("HSET h " + fields(5_000), "HLEN h")).containsExactly(":5000", ":5000");
    assertEquals("*[" + "$1 ".repeat(4_999) + "$1]", client.call("HMGET h " + names));
    assertThat(send("HDEL h " + names, "EXISTS h")).containsExactly(":5000", ":0");
  }

  @Test
  void aMalformedCommandIsNotSplit() {
    assertThat(client.call("HSET h " + fields(3_000) + " odd")).startsWith("-ERR ");
    assertEquals(":3000", client.call("HSET h " + fields(3_000)));
    assertThat(client.call("HGETDEL h FIELDS 1 " + fields(3_000).replace(" 1", "")))
        .startsWith("-ERR ");
    assertEquals(":3000", client.call("HLEN h"));
  }

  @Test
  void aSplitCommandThatFailsMidwayIsNotReportedAsRefused() {
    assertThat(client.call("HSET h f 1 g " + "v".repeat(RequestLimits.MAX_RECORD_BYTES)))
        .startsWith("-UNKNOWN ");
    assertEquals("$1", client.call("HGET h f"));
  }

  @Test
  void aRenameThatFailsAfterDeletingItsTargetIsNotReportedAsRefused() throws IOException {
    try (TestGateway lenient = TestGateway.likeRedis();
        RespClient user = lenient.connect()) {
      String largest = "v".repeat(RequestLimits.MAX_RECORD_BYTES - 100);
      var _ = user.pipeline(List.of("HSET to f 1", "HSET from f " + largest));

      assertThat(user.call("RENAME from to")).startsWith("-UNKNOWN ");
      assertThat(user.pipeline(List.of("EXISTS to", "EXISTS from"))).containsExactly(":0", ":1");
    }
  }

  @Test
  void hgetdelDeletesNothingIfItsReplyIsTooLarge() throws IOException {
    try (TestGateway small = new TestGateway(Map.of("GATEWAY_MAX_BUFFER_BYTES", "1048576"));
        RespClient user = small.connect()) {
      IntStream.range(0, 3_000)
          .forEach(i -> small.app.records().hset("h", "f" + i, "v".repeat(40), Duration.ofDays(1)));
      assertThat(user.call("HGETDEL h FIELDS 3000 " + fields(3_000).replace(" 1", "")))
          .startsWith("-ERR the reply has more than");
      assertEquals(":3000", user.call("HLEN h"));
      assertThat(user.call("HGETDEL h FIELDS 2100 " + fields(2_100).replace(" 1", "")))
          .startsWith("*[$v")
          .doesNotContain("nil");
      assertEquals(":900", user.call("HLEN h"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"GETSET s new", "SET s new GET"})
  void aStringIsNotReplacedIfItsOldValueIsTooLargeForTheReply(String request) throws IOException {
    try (TestGateway small = new TestGateway(Map.of("GATEWAY_MAX_BUFFER_BYTES", "1048576"));
        RespClient user = small.connect()) {
      small.app.records().set("s", "v".repeat(300_000), Duration.ofDays(1));
      // The first atomic command tells the gateway that it may use non-blocking calls.
      assertEquals(":1", user.call("INCR other"));

      assertThat(user.call(request)).startsWith("-ERR the reply has more than");
      assertEquals(":300000", user.call("STRLEN s"));
    }
  }

  private void fillNatively(int count) {
    IntStream.range(0, count)
        .forEach(i -> gateway.app.records().hset("h", "f" + i, "v", Duration.ofSeconds(100)));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 1_025})
  void theTtlsOfANativeClientsFieldsAreNotTheMaps(int count) {
    fillNatively(count);

    assertThat(send("TTL h", "PERSIST h", "EXPIRE h 900", "PERSIST h"))
        .containsExactly(":-1", ":0", ":1", ":1");
    gateway.network.advance(Duration.ofSeconds(200));
    assertEquals(":0", client.call("HLEN h"));
  }

  @Test
  void aLongerTtlOfItsMapProlongsNoField() {
    Records records = gateway.app.records();
    Bytes value = Bytes.utf8("v");
    Duration brief = Duration.ofSeconds(5);
    records.hset("plain", "f", "v", brief);
    records
        .key("plain")
        .update(key -> {
          key.map().expire(Duration.ofHours(1));
          return true;
        });
    records
        .key("together")
        .update(key -> {
          key.map().field("f").set(value, brief);
          key.map().expire(Duration.ofHours(1));
          return true;
        });
    assertThat(send("HLEN plain", "HLEN together")).containsOnly(":1");

    gateway.network.advance(Duration.ofSeconds(7));

    assertThat(records.hget("plain", "f")).isEmpty();
    assertThat(records.hget("together", "f")).isEmpty();
  }

  @Test
  void aFieldOfTheLargestSizeGetsItsHashsTtl() {
    String largest = "v".repeat(RequestLimits.MAX_RECORD_BYTES - 100);
    assertThat(send("HSET h f 1", "EXPIRE h 60", "HSET h g " + largest, "HSTRLEN h g"))
        .endsWith(":1", ":" + largest.length());
    gateway.network.advance(Duration.ofSeconds(61));
    assertEquals(":0", client.call("EXISTS h"));
  }

  @Test
  void aFieldOfTheLargestSizeDoesNotReviveTheTtlOfAnEmptiedHash() {
    var _ = send("HSETEX h EX 1 FIELDS 1 f 1", "EXPIRE h 60");
    gateway.network.advance(Duration.ofSeconds(2));
    String largest = "v".repeat(RequestLimits.MAX_RECORD_BYTES - 100);
    assertThat(send("HSET h g " + largest, "TTL h", "HSET h f 2"))
        .containsExactly(":1", ":-1", ":1");
    gateway.network.advance(Duration.ofSeconds(61));
    assertEquals(":2", client.call("HLEN h"));
  }

  @Test
  void aSetIsATypeOfItsOwn() {
    assertThat(
            send(
                "SADD s a b a",
                "SISMEMBER s a",
                "SMISMEMBER s b c",
                "SCARD s",
                "SMEMBERS s",
                "SSCAN s 0 MATCH b"))
        .containsExactly(":2", ":1", "*[:1 :0]", ":2", "*[$a $b]", "*[$0 *[$b]]");
    assertThat(send("TYPE s", "HGET s a", "GET s", "HSET h f 1", "SCAN 0 TYPE set"))
        .containsExactly("+set", WRONG_TYPE, WRONG_TYPE, ":1", "*[$0 *[$s]]");
    assertThat(send("EXPIRE s 9", "SREM s a c", "SPOP s", "SPOP s", "HSET s f 1", "TTL s"))
        .containsExactly(":1", ":1", "$b", "nil", ":1", ":-1");
  }

  @Test
  void aSetWithOptionsReplacesAHash() {
    assertThat(send("HSET k f 1", "EXPIRE k 60", "SET k v XX KEEPTTL", "HGET k f", "TTL k"))
        .endsWith("+OK", WRONG_TYPE, ":60");
  }

  @ParameterizedTest
  @CsvSource({"SET k v PX 900", "PSETEX k 900 v", "MSET k v"})
  void aReplacedHashDoesNotReturnWhenTheStringExpires(String set) {
    assertEquals(":1025", client.call("HSET k " + fields(1_025)));
    assertEquals("+OK", client.call(set));
    assertThat(send("GET k", "HGET k f1", "PEXPIRE k 900")).containsExactly("$v", WRONG_TYPE, ":1");

    gateway.network.advance(Duration.ofSeconds(1));

    assertThat(send("HGETALL k", "EXISTS k")).containsExactly("*[]", ":0");
  }
}
