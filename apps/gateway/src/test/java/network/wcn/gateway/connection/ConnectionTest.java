package network.wcn.gateway.connection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.wcn.harness.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import network.wcn.client.InMemoryNetwork;
import network.wcn.client.OperationException;
import network.wcn.client.Records;
import network.wcn.client.WcnClient;
import network.wcn.clientapp.TcpListener;
import network.wcn.gateway.command.Accounts;
import network.wcn.gateway.command.Scripts;
import network.wcn.gateway.store.Store;
import network.wcn.harness.Seeds;
import network.wcn.port.metrics.Metrics;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Runs a connection without sockets; the test chooses when each started command runs. */
class ConnectionTest {
  private final InMemoryNetwork network = new InMemoryNetwork();
  private final WcnClient client = network.connect();
  private final Records records = client.namespace(SecretKey.random());
  private final Accounts open =
      new Accounts.Open(
          new Store(
              records, network::now, new Store.Options(Duration.ofDays(1), false, false, false)));
  private final List<Runnable> started = new CopyOnWriteArrayList<>();
  private final EmbeddedChannel channel = new EmbeddedChannel();

  @AfterEach
  void stop() {
    channel.finishAndReleaseAll();
    client.close();
  }

  private void serve(Accounts accounts, int maxParallel) {
    serve(accounts, maxParallel, started::add);
  }

  private void serve(Accounts accounts, int maxParallel, Executor loop) {
    new GatewayProtocol(
            accounts,
            new Scripts(Scripts.Options.DEFAULT, 1, Metrics.none()),
            new ConnectionLimits(maxParallel, 1 << 20),
            started::add,
            Metrics.none())
        .addHandlers(channel, loop);
  }

  private void send(String text) {
    channel.writeInbound(Unpooled.copiedBuffer(text, UTF_8));
  }

  private void run(int index) {
    started.remove(index).run();
    channel.runPendingTasks();
  }

  private void runAll() {
    while (!started.isEmpty()) {
      run(0);
    }
  }

  /** Lets the gateway learn that the network has atomic keys. */
  private void sendFirstCommand() {
    send("INCR first\r\n");
    runAll();
    assertEquals(":1\r\n", received());
  }

  private String received() {
    channel.runPendingTasks();
    StringBuilder text = new StringBuilder();
    for (ByteBuf bytes = channel.readOutbound(); bytes != null; bytes = channel.readOutbound()) {
      text.append(bytes.toString(UTF_8));
      bytes.release();
    }
    return text.toString();
  }

  @Test
  void inWhateverOrderCommandsEndTheRepliesAreThoseOfOneAfterAnother() {
    long seed = Seeds.first(1);
    SplittableRandom random = new SplittableRandom(seed);
    serve(open, 16);
    Map<String, String> model = new HashMap<>();
    StringBuilder expected = new StringBuilder();
    for (int i = 1000; i < 2000; i++) {
      String key = "k" + random.nextInt(5);
      String other = "k" + random.nextInt(5);
      if (random.nextBoolean()) {
        send("MSET %s %d %s %d\r\n".formatted(key, i, other, i));
        model.put(key, "$4\r\n" + i);
        model.put(other, "$4\r\n" + i);
        expected.append("+OK\r\n");
      } else {
        send("GET " + key + "\r\n");
        expected.append(model.getOrDefault(key, "$-1")).append("\r\n");
      }
    }
    while (!started.isEmpty()) {
      run(random.nextInt(started.size()));
    }
    assertEquals(expected.toString(), received(), "-Dwcn.seed=" + seed);
  }

  @Test
  void aGetNeedsAWorkerOnlyIfItFindsNoString() {
    serve(open, 16, channel.eventLoop());
    sendFirstCommand();
    records.hset("h", "f", "v", Duration.ofHours(1));
    send("GET first\r\n");
    assertEquals("$1\r\n1\r\n", received());

    send("GET absent\r\nGET h\r\n");
    assertThat(started).hasSize(2);
    runAll();
    assertThat(received()).startsWith("$-1\r\n-WRONGTYPE");
  }

  @Test
  void setsLocksAndCountersNeedNoWorkerOnceTheNetworkIsKnownToHaveAtomicKeys() {
    serve(open, 16, channel.eventLoop());
    sendFirstCommand();

    send("SET lock a NX EX 9\r\nINCR count\r\nSET s v\r\n");

    assertThat(started).isEmpty();
    await()
        .until(() -> Stream.of("lock", "count", "s").allMatch(key -> records.get(key).isPresent()));
  }

  @Test
  void aSetThatIsLargeOrHasAReservedKeyStaysOffTheEventLoop() {
    serve(open, 16, channel.eventLoop());
    send("SET a " + "x".repeat(20_000) + "\r\nSET \"\\xffwcn!\" 1\r\n");

    assertEquals("", received());
    assertThat(started).hasSize(2);
  }

  @Test
  void readsOfOneKeyAndWritesOfOthersRunAtOnce() {
    serve(open, 16);
    send("GET a\r\nGET a\r\nSET a 1\r\nSET b 1\r\n");
    assertEquals(3, started.size());
  }

  @Test
  void writesOfDifferentFieldsRunAtOnceButNotBesideTheWholeHash() {
    serve(open, 16);
    send("HSET h a v\r\nHSETNX h b v\r\nHEXISTS h c\r\n");
    send("HGET h a\r\nHTTL h FIELDS 1 b\r\nHLEN h\r\nHSET h d v\r\n");
    assertEquals(3, started.size());
    StringBuilder replies = new StringBuilder();
    // An update can end on one of the client's threads, after its command has returned.
    await()
        .pollInSameThread()
        .untilAsserted(() -> {
          while (!started.isEmpty()) {
            run(started.size() - 1);
          }
          replies.append(received().replace("\r\n", " "));
          assertEquals(":1 :1 :0 $1 v *1 :-1 :2 :1 ", replies.toString());
        });
  }

  @Test
  void withALimitOfOneAFlagIsNotWrittenBeforeItsData() {
    serve(open, 1);
    send("HSET data f 1\r\nHSET flag f 1\r\nHGET data f\r\n");
    while (!started.isEmpty()) {
      assertThat(started).hasSize(1);
      run(0);
      assertThat(records.hcard("flag")).isLessThanOrEqualTo(records.hcard("data"));
    }
    assertEquals(":1 :1 $1 1 ", received().replace("\r\n", " "));
  }

  @Test
  void consecutiveCommandsOnOneKeyAreOneUpdate() {
    serve(open, 1);
    sendFirstCommand();
    long before = client.routeCounts().coordinator();

    send("SET a 1\r\nINCR a\r\nGET a\r\nHSET a f v\r\nEXPIRE a 9\r\n");
    runAll();

    assertThat(received()).matches("\\+OK\r\n:2\r\n\\$1\r\n2\r\n-WRONGTYPE.*\r\n:1\r\n");
    assertEquals(1, client.routeCounts().coordinator() - before);
  }

  @Test
  void aReplyThatIsTooLargeIsRefusedAlsoBetweenWrites() {
    serve(open, 1);
    sendFirstCommand();
    records.set("a", "x".repeat(300_000), Duration.ofHours(1));

    send("EXPIRE a 9\r\nGET a\r\nEXPIRE a 8\r\n");
    runAll();

    assertThat(received()).matches(":1\r\n-ERR the reply has more than.*\r\n:1\r\n");
  }

  @Test
  void nothingMoreIsReadWhileManyCommandsWait() {
    serve(open, 1);
    send("HLEN h\r\n".repeat(200));
    assertFalse(channel.config().isAutoRead());
    runAll();
    assertTrue(channel.config().isAutoRead());
  }

  @Test
  void anEndingGatewayAnswersWhatItHasRead() {
    serve(open, 1);
    send("MSET a 1\r\nMSET b 1\r\n");
    channel.pipeline().fireUserEventTriggered(TcpListener.Event.DRAIN);
    runAll();
    assertEquals("+OK\r\n+OK\r\n", received());
    assertFalse(channel.isOpen());
  }

  @Test
  void writesOfAClientThatHasLeftAreStillMade() {
    serve(open, 1);
    send("MSET a 1\r\nMSET b 1\r\n");
    var _ = channel.close();
    runAll();
    assertTrue(records.get("b").isPresent());
  }

  @Test
  void commandsThatWaitForOneThatMeetsAnOutageFailWithItUnrun() {
    serve(open, 3);
    send("MSET a 1\r\nMSET a 2\r\nGET a\r\nMSET a 3\r\n");
    network.setAvailable(false);
    run(0);
    network.setAvailable(true);
    runAll();

    assertThat(received()).matches("-TRYAGAIN refused.*\r\n(-TRYAGAIN not run.*\r\n){2}\\+OK\r\n");
  }

  @Test
  void aPipelineThatWasReadOnlyInPartDoesNotResumeAfterAnOutage() {
    serve(open, 1);
    send("MSET data 1\r\n" + "MSET filler 1\r\n".repeat(200));
    network.failNext(OperationException.Kind.NETWORK);
    channel.runPendingTasks();
    runAll();

    assertThat(received()).matches("(-(TRYAGAIN|UNKNOWN) .*\r\n){201}");
    assertFalse(channel.isOpen());
  }

  @Test
  void writesOfAClientThatHasLeftDuringAnOutageAreNotMadeAfterIt() {
    serve(open, 1);
    send("SET a 1\r\nSET b 1\r\nSET c 1\r\n");
    var _ = channel.close();
    network.failNext(OperationException.Kind.NETWORK);
    runAll();

    assertThat(Stream.of("a", "b", "c")).allMatch(key -> records.get(key).isEmpty());
  }

  @Test
  void anOutageThatIsOverDropsNoLaterWriteOfAClientThatLeaves() {
    serve(open, 1);
    send("SET a 1\r\n");
    network.setAvailable(false);
    runAll();
    network.setAvailable(true);

    send("MSET a 1\r\nMSET b 1\r\n");
    var _ = channel.close();
    runAll();

    assertTrue(records.get("b").isPresent());
  }

  @Test
  void aRequestMayArriveByteByByte() {
    serve(open, 1);
    "*2\r\n$4\r\nECHO\r\n$5\r\nhello\r\n".chars().mapToObj(Character::toString).forEach(this::send);
    assertEquals("$5\r\nhello\r\n", received());
  }

  @Test
  void aLineWithoutEndIsRefused() {
    serve(open, 1);
    send("*" + "1".repeat(70_000));
    assertTrue(received().startsWith("-ERR Protocol error: "));
    assertFalse(channel.isOpen());
  }

  @Test
  void aConnectionThatDoesNotAuthenticateIsClosedAfterAMinute() {
    serve(new Accounts.Listed(Map.of()), 1);
    channel.advanceTimeBy(61, TimeUnit.SECONDS);
    channel.runScheduledPendingTasks();
    assertFalse(channel.isOpen());
  }
}
