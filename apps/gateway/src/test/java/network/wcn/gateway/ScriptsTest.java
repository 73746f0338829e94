package network.wcn.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.wcn.client.Change;
import network.wcn.client.RecordHandle;
import network.wcn.client.WcnClient;
import network.wcn.domain.Bytes;
import network.wcn.gateway.lua.Script;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Shows what scripts guarantee beyond their replies, which {@link RecordedScriptsTest} checks. */
class ScriptsTest {
  private static final String INCREMENT =
      "local n = (redis.call('get', KEYS[1]) or 0) + 1 redis.call('set', KEYS[1], n) return n";

  private final TestGateway gateway = TestGateway.likeRedis();
  private final RespClient client;

  ScriptsTest() throws IOException {
    client = gateway.connect();
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    gateway.close();
  }

  private static String eval(String script, String keysAndArguments) {
    return "EVAL " + RespClient.word(script) + " " + keysAndArguments;
  }

  private static String sha(String script) {
    return new Script(Bytes.utf8(script)).sha();
  }

  private List<String> send(String... requests) {
    return client.pipeline(List.of(requests));
  }

  @Test
  void aRefusalNamesAnUnknownCommandUnlessItCouldBeAPassword() {
    List<String> replies =
        send(eval("redis.call('JSON.GET')", "0"), eval("redis.call('sixteen_letters_')", "0"));

    assertThat(replies.getFirst())
        .contains("NOPERM Unknown command called from script: 'json.get';");
    assertThat(replies.getLast()).contains("NOPERM Unknown command called from script;");
  }

  /** These are the steps of Laravel's login throttle. */
  @Test
  void aThrottleThatCreatesItsCounterByScriptStopsAtItsLimitUntilTheWindowEnds() {
    String create =
        eval(
            "return redis.call('exists', KEYS[1]) == 0 and redis.call('setex', KEYS[1], 600, 0)",
            "1 login");
    assertThat(send(create, "INCR login", create, "INCR login"))
        .containsExactly("+OK", ":1", "nil", ":2");
    gateway.network.advance(Duration.ofSeconds(601));
    assertThat(send(create, "INCR login")).containsExactly("+OK", ":1");
  }

  @Test
  void onlyItsOwnerReleasesALock() {
    String release = "return redis.call('get', KEYS[1]) == ARGV[1] and redis.call('del', KEYS[1])";
    assertThat(
            send(
                "SET job a NX EX 600",
                eval(release, "1 job b"),
                eval(release, "1 job a"),
                "SET job b NX"))
        .containsExactly("+OK", "nil", ":1", "+OK");
  }

  @Test
  void scriptsAndAnotherClientLoseNoUpdate() {
    try (WcnClient other = gateway.network.connect()) {
      RecordHandle counter =
          other.namespace(gateway.app.records().async().namespace()).at(Bytes.utf8("n"));
      client.send(RespClient.encode(eval(INCREMENT, "1 n")).repeat(100));
      for (int i = 0; i < 100; i++) {
        var _ =
            counter.update(old -> {
              int next = old.map(record -> Integer.parseInt(record.value().toUtf8())).orElse(0) + 1;
              return new Change.Set(Bytes.utf8(String.valueOf(next)), Duration.ofDays(1));
            });
        assertThat(client.reply()).startsWith(":");
      }
    }
    assertEquals("$200", client.call("GET n"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "redis.pcall('get', 'other')", "pcall(redis.call, 'del', 'k', 'other')",
            "redis.pcall('hget', 'h', 'f')",
        "redis.pcall('keys', '*')", "redis.pcall('zadd', 'k', 1, 'a')",
            "redis.pcall('publish', 'k', 'a')",
        "redis.call('select', 1) redis.pcall('get', 'k')", "redis.pcall('json.get', 'k')",
            "pcall(redis.set_repl, redis.REPL_NONE)",
        "pcall(string.rep, 'a', 2^30)"
      })
  void aScriptThatNeedsMoreChangesNothingEvenIfNonAtomicCommandsAreAllowed(String more) {
    String request = eval("redis.call('set', 'k', 1) " + more, "1 k");
    assertThat(client.call(request)).startsWith("-NOPERM ");
    assertThat(send("MULTI", "INCR k", request, "EXEC").getLast()).startsWith("-NOPERM ");
    assertEquals(":0", client.call("DBSIZE"));
  }

  @Test
  void aScriptMayComputeItsKeyInTheSelectedDatabase() {
    assertThat(
            send(
                "SELECT 3",
                eval("return redis.call('incr', 'k' .. 1)", "0"),
                "GET k1",
                "SELECT 0",
                "GET k1"))
        .containsExactly("+OK", ":1", "$1", "+OK", "nil");
  }

  @Test
  void aScriptCanSelectADatabaseForItself() {
    assertThat(
            send(eval("redis.call('select', 3) " + INCREMENT, "1 k"), "GET k", "SELECT 3", "GET k"))
        .containsExactly(":1", "nil", "+OK", "$1");
  }

  @Test
  void aScriptIsPartOfATransactionOnItsString() {
    assertEquals(
        "*[:1 :2 :3]", send("MULTI", "INCR k", eval(INCREMENT, "1 k"), "INCR k", "EXEC").getLast());
  }

  @Test
  void readOnlyScriptsCannotWrite() {
    assertThat(
            send(
                "EVAL_RO " + RespClient.word(INCREMENT) + " 1 k",
                "EVALSHA_RO " + sha(INCREMENT) + " 1 k",
                eval("#!lua flags=no-writes\n" + INCREMENT, "1 k")))
        .allMatch(reply -> reply.startsWith("-ERR Write commands are not allowed"));
  }

  @Test
  void aPipelineSeesTheCacheChangeInOrder() {
    String sha = sha(INCREMENT);
    assertThat(
            send(
                eval(INCREMENT, "1 a"),
                "EVALSHA " + sha + " 1 b",
                "SCRIPT FLUSH",
                "EVALSHA " + sha + " 1 b",
                "SCRIPT LOAD " + RespClient.word(INCREMENT),
                "SCRIPT EXISTS " + sha + " 00"))
        .containsExactly(
            ":1",
            ":1",
            "+OK",
            "-NOSCRIPT No matching script. Please use EVAL.",
            "$" + sha,
            "*[:1 :0]");
  }

  @Test
  void aScriptThatDoesNotCompileIsNotKept() {
    assertThat(client.call("SCRIPT LOAD if")).startsWith("-ERR Error compiling script");
    assertEquals("*[:0]", client.call("SCRIPT EXISTS " + sha("if")));
  }

  @Test
  void aSettingTurnsScriptsOff() throws IOException {
    try (TestGateway off = new TestGateway(Map.of("GATEWAY_SCRIPTS", "false"));
        RespClient user = off.connect()) {
      assertThat(user.pipeline(List.of("EVAL return 0", "SCRIPT LOAD return")))
          .allMatch(reply -> reply.matches("-NOPERM .*GATEWAY_SCRIPTS=true"));
    }
  }

  @Test
  void aStringOfDigitsThatReplacesANumberStaysAString() {
    String update = "local t = cjson.decode('{\"id\":0}') t.id = ARGV[1] return cjson.encode(t)";

    assertThat(send(eval(update, "0 1234567890123456789"), eval(update, "0 00420")))
        .containsExactly("${\"id\":\"1234567890123456789\"}", "${\"id\":\"00420\"}");
  }

  @Test
  void jsonWithNanRawTabsAndLeadingZerosIsDecodedAsInRedis() {
    String decode =
        "local t = cjson.decode('[NaN, \"a\\tb\", 007]') return {t[1] ~= t[1], #t[2], t[3]}";

    assertEquals("*[:1 :3 :7]", client.call(eval(decode, "0")));
  }

  @Test
  void aScriptCanAskWhetherItMayRunACommand() {
    assertEquals(
        "*[:1 nil]",
        client.call(
            eval(
                "return {redis.acl_check_cmd('GET', 'k'), redis.acl_check_cmd('lpush', 'k', 1)}",
                "0")));
  }

  @Test
  void theConstantsOfRedisExist() {
    assertEquals(
        "*[:3 :3 $8.0.0]",
        client.call(eval("return {redis.LOG_WARNING, server.REPL_ALL, redis.REDIS_VERSION}", "0")));
  }
}
