package network.wcn.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.wcn.client.OperationException;
import network.wcn.client.Records;
import network.wcn.client.SkewedClients;
import network.wcn.client.WcnClient;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shows what the page names as different from Redis, and what recorded replies cannot: time. */
class DifferencesTest {
  private final TestGateway gateway = new TestGateway(Map.of("GATEWAY_DEFAULT_TTL_SECS", "500"));
  private final RespClient client;

  DifferencesTest() throws IOException {
    client = gateway.connect();
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    gateway.close();
  }

  /** Sends a pipeline, each of whose lines is {@code request => reply}. */
  private void expect(String... lines) {
    List<String> requests = List.of(lines).stream().map(line -> line.split(" => ", -1)[0]).toList();
    List<String> replies = client.pipeline(requests);
    assertEquals(
        List.of(lines),
        IntStream.range(0, lines.length)
            .mapToObj(i -> requests.get(i) + " => " + replies.get(i))
            .toList());
  }

  private void advance(long seconds) {
    gateway.network.advance(Duration.ofSeconds(seconds));
  }

  @Test
  void whatIsWrittenWithoutALifetimeGetsTheConfiguredOne() {
    expect("SET s v => +OK", "TTL s => :500", "HSET h f v => :1", "HTTL h FIELDS 1 f => *[:500]");
    advance(501);
    expect("EXISTS s h => :0");
  }

  @Test
  void aLifetimeIsRoundedUpToAWholeSecond() {
    long end = gateway.network.now().getEpochSecond() + 100;
    expect(
        "SET s v EXAT " + end + " => +OK",
        "EXPIRETIME s => :" + end,
        "PEXPIREAT s " + end + "001 => :1",
        "EXPIRETIME s => :" + (end + 1),
        "SET s v PX 1 => +OK",
        "GET s => $v");
    advance(2);
    expect("GET s => nil", "EXPIRE s 100 => :0", "GET s => nil");
  }

  @Test
  void thirtyDaysAreTheLongestLifetime() {
    expect(
        "SET s v EX 2592000 => +OK",
        "SET s w EX 2592001 => -ERR this lifetime is not supported: a record lives for at most 30 days",
        "GET s => $v");
  }

  @Test
  void theLifetimeOfAHashIsThatOfTheFieldsThatItHasNow() {
    expect("HSET h a 1 => :1", "EXPIRE h 10 => :1", "HSET h b 2 => :1", "TTL h => :500");
    advance(11);
    expect("HGETALL h => *[$b $2]");
  }

  @Test
  void aStringAndAHashOfOneNameLiveSideBySide() {
    expect(
        "HSET k f v => :1",
        "GET k => nil",
        "SET k v => +OK",
        "TYPE k => +string",
        "HGET k f => $v",
        "DEL k => :1",
        "TYPE k => +none");
  }

  @ParameterizedTest
  @CsvSource({
    "SET s 2 NX, SET NX, compare-and-set",
    "SET s 2 EX 9 XX, SET XX, compare-and-set",
    "SET s 2 GET, SET GET, compare-and-set",
    "SET s 2 KEEPTTL, SET KEEPTTL, one step",
    "EXPIRE s 0 LT, EXPIRE LT, compare-and-set",
    "GETEX s PERSIST, GETEX PERSIST, 30 days",
    "HEXPIRE h 0 NX FIELDS 1 f, HEXPIRE NX, compare-and-set",
    "HSETEX h FXX FIELDS 1 f 2, HSETEX FXX, compare-and-set",
    "incr s, INCR, one step",
    "GETDEL s, GETDEL, compare-and-set",
    "KEYS *, KEYS, list keys",
    "CLIENT TRACKING ON, CLIENT TRACKING, notify"
  })
  void whatCannotBePromisedIsRefusedAndChangesNothing(String request, String name, String reason) {
    expect("SET s 1 => +OK", "HSET h f 1 => :1");
    String reply = client.call(request);
    assertTrue(reply.startsWith("-ERR " + name + " is not supported: "), reply);
    assertTrue(reply.contains(reason), reply);
    expect("GET s => $1", "TTL s => :500", "HGET h f => $1");
  }

  @Test
  void noCommandOfATransactionRuns() {
    String reason = "the network has no transactions; use a pipeline without MULTI";
    expect(
        "MULTI => +OK",
        "SET s v => -ERR MULTI is not supported: " + reason,
        "EXEC => -EXECABORT Transaction discarded because of: " + reason,
        "GET s => nil");
  }

  @Test
  void aLargeHashIsScannedReadAndDeletedAcrossPages() throws IOException {
    List<String> fields = IntStream.range(1000, 2100).mapToObj(i -> "$f" + i).toList();
    String pairs = fields.stream().map(f -> f.substring(1) + " v").collect(Collectors.joining(" "));
    expect("HSET h " + pairs + " => :1100", "HKEYS h => *[" + String.join(" ", fields) + "]");
    List<String> scanned = new ArrayList<>();
    String cursor = "0";
    do {
      // A pool gives each call another connection.
      try (RespClient other = gateway.connect()) {
        List<String> words =
            List.of(other.call("HSCAN h " + cursor + " NOVALUES").split("[ *\\[\\]]+", -1));
        cursor = words.get(1).substring(1);
        scanned.addAll(words.subList(2, words.size() - 1));
      }
    } while (!cursor.equals("0"));
    assertEquals(fields, scanned);
    assertTrue(client.call("HSCAN h 7").endsWith("begin again with 0"));
    expect("EXPIRE h 9 => :1", "TTL h => :9", "DEL h => :1", "HLEN h => :0");
  }

  @Test
  void aFailedWriteSaysThatItMayTakeEffect() {
    gateway.network.failNextWriteAfterApplying(OperationException.Kind.TIMEOUT);
    String reply = client.call("SET s v");
    assertTrue(reply.matches("-TRYAGAIN .*; the write may take effect"), reply);
    expect("GET s => $v");
    gateway.network.setAvailable(false);
    assertTrue(client.call("MGET s t").startsWith("-TRYAGAIN "));
    assertTrue(
        gateway
            .app
            .metrics()
            .text()
            .contains("wcn_gateway_errors_total{command=\"mget\",code=\"TRYAGAIN\"} 1"));
  }

  @Test
  void aValueThatDoesNotDecryptIsAnErrorAndCanBeDeleted() throws IOException {
    SecretKey key = SecretKey.random();
    try (TestGateway encrypted =
            new TestGateway(Map.of("WCN_PRIVATE_NAMESPACE_KEY", key.secretText()));
        RespClient user = encrypted.connect()) {
      Records plain = encrypted.app.client().namespace(key);
      plain.hset("h", "f", "not encrypted", Duration.ofDays(1));
      assertTrue(user.call("HGETALL h").startsWith("-ERR "));
      assertEquals(":1", user.call("DEL h"));
      assertEquals(0, plain.hcard("h"));
    }
  }

  @Test
  void theLongestLifetimeIsTakenAsPttlShowsIt() {
    gateway.network.advance(
        Duration.ofMillis(1_300 - gateway.network.now().toEpochMilli() % 1_000));
    expect("SET s v EX 2592000 => +OK");
    expect(
        "PEXPIRE s " + client.call("PTTL s").substring(1) + " => :1",
        "PEXPIREAT s " + client.call("PEXPIRETIME s").substring(1) + " => :1");
  }

  @ParameterizedTest
  @CsvSource({
    "DEL s => :1, GET s => nil",
    "EXPIRE s 9 => :1, TTL s => :9",
    "HDEL h f => :1, HGET h f => nil",
    "HSET h f w => :0, HGET h f => $w",
    "HEXPIRE h 9 FIELDS 1 f => *[:1], HTTL h FIELDS 1 f => *[:9]"
  })
  void aCommandActsAfterWhatItHasReadFromAWriterWhoseClockIsAhead(String command, String effect) {
    try (WcnClient writer = SkewedClients.ahead(gateway.network, Duration.ofMillis(300))) {
      Records records = writer.namespace(gateway.app.records().async().namespace());
      records.set("s", "v", Duration.ofHours(1));
      records.hset("h", "f", "v", Duration.ofHours(1));
    }
    expect(command, effect);
  }
}
