package network.wcn.gateway.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.wcn.client.InMemoryNetwork;
import network.wcn.client.OperationException;
import network.wcn.client.WcnClient;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.gateway.lua.Script;
import network.wcn.gateway.resp.Reply;
import network.wcn.gateway.resp.ReplyEncoder;
import network.wcn.gateway.resp.Version;
import network.wcn.gateway.store.Store;
import network.wcn.port.metrics.Metrics;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Talks to a session without a socket. A reply is written in RESP3, with a space for CR LF. */
class SessionTest {
  private final InMemoryNetwork network = new InMemoryNetwork();
  private final WcnClient client = network.connect();
  private final Store store =
      new Store(
          client.namespace(Namespace.SHARED),
          network::now,
          new Store.Options(Duration.ofSeconds(500), false, false, false));
  private Session session =
      new Session(
          7,
          new Accounts.Open(store),
          new Scripts(Scripts.Options.DEFAULT, 1, Metrics.none()),
          new Statistics());
  private long reservedBytes;

  @AfterEach
  void close() {
    client.close();
  }

  private void requirePassword() {
    var account = new Accounts.Account(Bytes.utf8("secret"), store);
    session =
        new Session(
            7,
            new Accounts.Listed(Map.of(Bytes.utf8("default"), account)),
            new Scripts(Scripts.Options.DEFAULT, 1, Metrics.none()),
            new Statistics());
  }

  private Action accept(String request) {
    return session.accept(Stream.of(request.split(" ", -1)).map(Bytes::utf8).toList());
  }

  private Action.Work work(String request) {
    return assertInstanceOf(Action.Work.class, accept(request));
  }

  private String call(String request) {
    Reply reply =
        switch (accept(request)) {
          case Action.Answer answer -> answer.reply();
          case Action.Work work -> work.runAlone(work.store().metered(this::reserve));
        };
    return new String(ReplyEncoder.encode(reply, Version.RESP3), UTF_8)
        .replaceAll("\\$\\d+\r\n", "")
        .replace("\r\n", " ")
        .strip();
  }

  private synchronized void reserve(long bytes) {
    reservedBytes += bytes;
  }

  /** Each line is {@code request => reply}; a reply that ends in three dots is a prefix. */
  private void expect(String lines) {
    for (String line : lines.lines().toList()) {
      String[] parts = line.split(" => ", -1);
      if (parts[1].endsWith("...")) {
        assertThat(call(parts[0])).as(parts[0]).startsWith(parts[1].replace("...", ""));
      } else {
        assertEquals(parts[1], call(parts[0]), parts[0]);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "GET a, a, '', false",
    "MGET a b a, a b, '', false",
    "DEL a b, a b, '', true",
    "MSET a 1 b 2, a b, '', true",
    "HGETALL h, h, '', false",
    "HMGET h f g, h, f g, false",
    "HSET h f 1 g 2, h, f g, true",
    "HEXPIRE h 9 FIELDS 2 f g, h, f g, true",
    "HSETEX h EX 9 FIELDS 2 f 1 g 2, h, f g, true"
  })
  void aCommandSaysWhatItTouchesSoThatAConnectionCanKeepTheOrder(
      String request, String keys, String fields, boolean writes) {
    Action.Work work = work(request);

    assertEquals(keys, work.keys().stream().map(Bytes::toUtf8).sorted().collect(joining(" ")));
    assertEquals(fields, work.fields().stream().map(Bytes::toUtf8).sorted().collect(joining(" ")));
    assertEquals(writes, work.writes());
  }

  @Test
  void aToolMayAskForReadsFromReplicasBeforeItScans() {
    expect(
        """
        READONLY => +OK
        SET a 1 => +OK
        READWRITE => +OK
        """);
  }

  @Test
  void metricsGetOnlyTheNamesOfKnownCommands() {
    assertEquals(
        List.of("get", "get", "ping", "incr", "other"),
        Stream.of("GET k", "GET", "PING", "INCR k", "NOTHING")
            .map(each -> accept(each).command())
            .toList());
  }

  @Test
  void eachValueOfAReplyIsReservedWith64BytesMore() {
    expect("MSET a 123 b 12345 => +OK\nMGET a b c => *3 123 12345 _");

    assertEquals(3 + 5 + 2 * 64, reservedBytes);
  }

  @Test
  void withoutAPasswordOnlyTheDefaultUserLogsIn() {
    expect(
        """
        AUTH default anything => +OK
        AUTH other anything => -WRONGPASS ...
        AUTH anything => -ERR AUTH <password> called without any password ...
        AUTH a b c => -ERR syntax error
        """);
  }

  @Test
  void aWrongPasswordOpensNothingAndClosesNothing() {
    requirePassword();
    expect(
        """
        PING => -NOAUTH ...
        HELLO 3 => -NOAUTH ...
        AUTH wrong => -WRONGPASS ...
        PING => -NOAUTH ...
        AUTH secret => +OK
        AUTH default wrong => -WRONGPASS ...
        PING => +PONG
        """);
  }

  @Test
  void anAccountPrintsWithoutItsPassword() {
    assertEquals("Account", new Accounts.Account(Bytes.utf8("secret"), store).toString());
  }

  @Test
  void helloLogsInNamesTheClientAndChoosesTheVersion() {
    requirePassword();
    expect(
        """
        HELLO 3 AUTH default secret SETNAME me => %7 server wcn-gateway version 8.0.0 proto :3 id :7 mode standalone role master modules *0
        CLIENT GETNAME => me
        HELLO => %7 server wcn-gateway version 8.0.0 proto :3 ...
        HELLO 2 SETNAME you AUTH default secret => %7 server wcn-gateway version 8.0.0 proto :2 ...
        """);
    assertEquals(Version.RESP2, session.version());
  }

  @Test
  void aHelloThatFailsChangesNothing() {
    expect(
        """
        HELLO 4 => -NOPROTO ...
        HELLO three => -ERR Protocol version is not an integer ...
        HELLO 3 AUTH default => -ERR Syntax error in HELLO option 'AUTH'
        HELLO 3 SETNAME => -ERR Syntax error in HELLO option 'SETNAME'
        HELLO 3 SETNAME me AUTH other secret => -WRONGPASS ...
        CLIENT GETNAME => _
        """);
    assertEquals(Version.RESP2, session.version());
  }

  @Test
  void aResetForgetsUserNameVersionAndTransaction() {
    requirePassword();
    expect(
        """
        HELLO 3 AUTH default secret SETNAME me => %7 ...
        MULTI => +OK
        RESET => +RESET
        PING => -NOAUTH ...
        AUTH secret => +OK
        CLIENT GETNAME => _
        """);
    assertEquals(Version.RESP2, session.version());
  }

  @Test
  void eachUserHasItsOwnScripts() {
    Accounts.Account account = new Accounts.Account(Bytes.utf8("p"), store);
    session =
        new Session(
            7,
            new Accounts.Listed(Map.of(Bytes.utf8("a"), account, Bytes.utf8("b"), account)),
            new Scripts(Scripts.Options.DEFAULT, 2, Metrics.none()),
            new Statistics());
    String show = "SCRIPT SHOW " + new Script(Bytes.utf8("return")).sha();
    expect("AUTH a p => +OK");
    String _ = call("SCRIPT LOAD return");
    expect("AUTH b p => +OK");
    expect(show + " => -NOSCRIPT...");
    expect("SCRIPT FLUSH => +OK");
    expect("AUTH a p => +OK");
    assertTrue(call(show).contains("return"));
  }

  @Test
  void aTransactionEndsWithExecOrDiscard() {
    expect(
        """
        EXEC => -ERR EXEC without MULTI
        DISCARD => -ERR DISCARD without MULTI
        MULTI => +OK
        PING => +QUEUED
        HELLO 3 => -ERR Command not allowed inside a transaction
        DISCARD => +OK
        PING => +PONG
        MULTI => +OK
        EXEC => *0
        """);
  }

  @ParameterizedTest
  @CsvSource({"QUIT,true", "POST / HTTP/1.1,true", "Host: localhost,true", "NOTHING,false"})
  void quitAndTheWordsOfHttpEndAConnection(String request, boolean ends) {
    assertFalse(call(request).isEmpty());
    assertEquals(ends, session.hasEnded());
  }

  @Test
  void anUnknownCommandIsShownWithAbout128CharactersOfItsArguments() {
    String word = "x".repeat(125);

    assertEquals(
        "-ERR unknown command 'NO', with args beginning with: '" + word + "'",
        call("NO " + word + " hidden"));
  }

  @Test
  void aClientsNameIsPrintableAsciiOfAtMost1024Bytes() {
    assertEquals("+OK", call("CLIENT SETNAME " + "x".repeat(1_024)));
    assertEquals(
        "-ERR a name can have at most 1024 bytes", call("CLIENT SETNAME " + "x".repeat(1_025)));
    expect(
        """
        CLIENT SETNAME !~ => +OK
        CLIENT SETNAME é => -ERR Client names cannot contain ...
        CLIENT GETNAME => !~
        CLIENT SETNAME  => +OK
        CLIENT GETNAME => _
        """);
  }

  @Test
  void subcommandsCheckTheirWords() {
    expect(
        """
        CLIENT ID => :7
        CLIENT ID more => -ERR wrong number of arguments for 'client|id' command
        CLIENT GETNAME more => -ERR wrong number ...
        CLIENT SETNAME => -ERR wrong number ...
        CLIENT SETINFO lib-name jedis => +OK
        CLIENT SETINFO lib-name => -ERR wrong number ...
        CLIENT SETINFO colour red => -ERR Unrecognized option 'colour'
        CLIENT KILL => -ERR unknown subcommand 'KILL'. Try CLIENT HELP.
        CONFIG HELP => *1 +Subcommands are: GET
        CONFIG GET => -ERR wrong number of arguments for 'config|get' command
        SELECT 0 => +OK
        SELECT 16 => -ERR DB index is out of range...
        """);
  }

  @Test
  void toolsLearnWhatTheyAreConnectedTo() {
    expect(
        """
        CONFIG GET d* APPENDONLY => %2 appendonly no databases 16
        COMMAND INFO mget hset ping nothing => *4 *10 mget :-2 *1 +readonly :1 :-1 :1 *0 *0 *0 *0 *10 hset :-4 *1 +write :1 :1 :1 *0 *0 *0 *0 *10 ping :-1 *1 +fast :0 :0 :0 *0 *0 *0 *0 _
        COMMAND DOCS => -ERR unknown subcommand ...
        """);
    int count = Commands.SERVED.size();
    assertEquals(":" + count, call("COMMAND COUNT"));
    assertThat(call("COMMAND LIST")).startsWith("*" + count + " get mget ");
    assertThat(call("COMMAND"))
        .startsWith("*" + count + " *10 get ")
        .isEqualTo(call("COMMAND INFO"));
    assertThat(List.of(call("INFO"), call("INFO all")))
        .allSatisfy(
            info -> assertThat(info).contains("redis_version:8.0.0", "role:master", "# Keyspace"));
    assertThat(call("INFO replication")).contains("role:master").doesNotContain("redis_version");
  }

  @Test
  void timeIsThatOfTheNetworkInSecondsAndMicroseconds() {
    InstantSource clock = InstantSource.fixed(Instant.ofEpochMilli(1_800_000_000_250L));
    session =
        new Session(
            7,
            new Accounts.Open(
                new Store(
                    store.records(),
                    clock,
                    new Store.Options(Duration.ofDays(1), false, false, false))),
            new Scripts(Scripts.Options.DEFAULT, 1, Metrics.none()),
            new Statistics());

    assertEquals("*2 1800000000 250000", call("TIME"));
  }

  @Test
  void aLifetimeThatIsOverDeletes() {
    expect(
        """
        MSET a 1 b 2 c 3 => +OK
        HSET h f 1 g 2 i 3 j 4 => :4
        SET a 1 EXAT 1 => +OK
        GETEX b PXAT 1 => 2
        EXPIRE c 0 => :1
        EXISTS a b c => :0
        HSETEX h EX 0 FIELDS 1 f 1 => :1
        HEXPIRE h 0 FIELDS 2 g g => *2 :2 :-2
        HGETEX h PX 0 FIELDS 2 i i => *2 3 _
        HKEYS h => *1 j
        """);
  }

  @Test
  void aNewLifetimeReplacesTheDefaultOne() {
    expect(
        """
        MSET a 1 b 2 => +OK
        HMSET h f 1 g 2 => +OK
        GETEX a EX 9 => 1
        EXPIRE b 9 => :1
        SETEX c 9 3 => +OK
        HEXPIRE h 9 FIELDS 2 f f => *2 :1 :1
        """);
    network.advance(Duration.ofSeconds(11));
    expect("EXISTS a b c => :0\nHKEYS h => *1 g");
  }

  @Test
  void aTimeThatDoesNotFitInMillisecondsIsInvalid() {
    expect(
        """
        EXPIRE k 9223372036854775 => -ERR invalid expire time in 'expire' command
        EXPIRE k -9223372036854776 => -ERR invalid expire time ...
        EXPIRE k -9223372036854775 => :0
        EXPIREAT k 9223372036854776 => -ERR invalid expire time ...
        EXPIREAT k 9223372036854775 => -NOPERM this TTL is not supported...
        SET k v EX 0 => -ERR invalid expire time ...
        SET k v EX 09 => -ERR value is not an integer ...
        """);
  }

  @Test
  void theCountOfFieldsHasToMatch() {
    expect(
        """
        HEXPIRE h 9 FIELDS 2 f => -ERR numfields ...
        HEXPIRE h 9 COLUMNS 1 f => -ERR numfields ...
        HSETEX h FIELDS 2 f 1 => -ERR numfields ...
        HGETEX h EX 9 FIELDS 0 => -ERR numfields ...
        HTTL h FIELDS 2 f => -ERR syntax error
        HTTL h COLUMNS 1 f => -ERR syntax error
        HSET h f 1 g => -ERR wrong number of arguments for 'hset' command
        """);
  }

  @Test
  void aScanChecksItsCursorAndOptions() {
    assertEquals("*2 0 *0", call("HSCAN h 0 COUNT 1 MATCH " + "x".repeat(1_024)));
    assertEquals(
        "-ERR a pattern can have at most 1024 bytes", call("HSCAN h 0 MATCH " + "x".repeat(1_025)));
    expect(
        """
        HSCAN h -1 => -ERR invalid cursor
        HSCAN h 0 COUNT 0 => -ERR syntax error
        HSCAN h 0 COUNT => -ERR syntax error
        HSCAN h 0 MATCH => -ERR syntax error
        """);
  }

  @ParameterizedTest
  @CsvSource({"INVALID,-NOPERM", "UNAUTHORIZED,-NOPERM", "TIMEOUT,-TRYAGAIN"})
  void aFailureOfTheNetworkGetsTheCodeThatTellsWhetherToRetry(
      OperationException.Kind kind, String code) {
    network.failNext(kind);

    assertThat(call("GET k")).startsWith(code + " ").doesNotContain("may still take effect");
  }

  @ParameterizedTest
  @CsvSource({
    "true, readonly, get k, true",
    "true, readonly, hgetall k, true",
    "false, readonly, get k, false",
    "true, ping, get k, false",
    "true, readonly;readwrite, get k, false",
    "true, readonly;reset, get k, false",
    "true, readonly;watch other, get k, false",
    "true, readonly;multi;get k, exec, false",
    "true, readonly, setnx k v, false",
    "true, readonly, eval_ro return 1 k, false"
  })
  void onlyPlainReadsOfAReadonlyConnectionUseTheNearestReplica(
      boolean isEnabled, String before, String request, boolean isNearest) {
    Store.Options options = new Store.Options(Duration.ofDays(1), false, false, false, isEnabled);
    session =
        new Session(
            7,
            new Accounts.Open(new Store(store.records(), network::now, options)),
            new Scripts(Scripts.Options.DEFAULT, 1, Metrics.none()),
            new Statistics());
    Stream.of(before.split(";", -1)).forEach(this::call);

    assertEquals(isNearest, !work(request).store().records().equals(store.records()));
  }
}
