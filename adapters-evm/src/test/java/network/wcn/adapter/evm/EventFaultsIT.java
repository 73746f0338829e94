package network.wcn.adapter.evm;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import network.wcn.anvil.Anvil;
import network.wcn.domain.identity.OperatorId;
import network.wcn.harness.Extended;
import network.wcn.tck.chain.DevelopmentChain;
import network.wcn.tck.cluster.RecordedEvents;
import network.wcn.tck.process.TestPorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks which events listeners get when the blockchain restarts, is reorganised or lacks logs. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Extended
class EventFaultsIT extends EvmFaultFixture {
  @Test
  void chainThatRestartsWithItsStateLosesNothing(@TempDir Path directory) {
    Path state = directory.resolve("state.json");
    DevelopmentChain before = DevelopmentChain.start(TestChain.ROOT, TestPorts.reserve(), state);
    OperatorId contract = deploy(before);
    EvmClusterContract reader = reader(contract, before.webSocketUrl());
    RecordedEvents heard = new RecordedEvents();
    open.add(reader.subscribe(heard));
    owner(contract, before.httpUrl()).submit(update(1));
    assertEquals(BigInteger.TWO, heard.next().version());

    before.close();
    await().until(() -> errorsOf(before.webSocketUrl()) > 0);
    opened(DevelopmentChain.start(TestChain.ROOT, before.port(), state));
    owner(contract, before.httpUrl()).submit(update(2));

    assertEquals(BigInteger.valueOf(3), heard.next().version());
  }

  @Test
  void killedChainGoesOnAfterItsLastBlock(@TempDir Path directory) {
    Path state = directory.resolve("state.json");
    DevelopmentChain killed = opened(DevelopmentChain.start(TestChain.ROOT, 0, state));
    OperatorId contract = deploy(killed);
    owner(contract, killed.httpUrl()).submit(update(1));
    // Blocks are saved a moment after they are mined.
    await().until(() -> contains(state, "\"best_block_number\":3"));
    assertTrue(killed.process().destroyForcibly());
    killed.process().onExit().join();

    DevelopmentChain again = opened(DevelopmentChain.start(TestChain.ROOT, 0, state));

    assertEquals(BigInteger.TWO, reader(contract, again.httpUrl()).version());
  }

  @Test
  void chainThatWasAheadOfTheClockDoesNotGoBackWhenItRestarts(@TempDir Path directory) {
    Path state = directory.resolve("state.json");
    long future = Instant.now().plus(Duration.ofDays(30)).getEpochSecond();
    try (Anvil before = Anvil.start(TestChain.ROOT, 0, state)) {
      Anvil.moveTo(before.port(), future);
    }

    try (Anvil again = Anvil.start(TestChain.ROOT, 0, state)) {
      assertTrue(Anvil.mine(again.port()) >= future);
    }
  }

  private static boolean contains(Path file, String text) {
    try {
      return Files.exists(file) && Files.readString(file).contains(text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void reorganisationIsToldAndWhatReplacesItIsHeard() {
    TestChain chain = testChain();
    OperatorId contract = deploy(chain.process());
    EvmClusterContract owner = owner(contract, chain.process().httpUrl());
    CountDownLatch told = new CountDownLatch(1);
    RecordedEvents heard =
        new RecordedEvents() {
          @Override
          public void onReorganisation() {
            told.countDown();
          }
        };
    open.add(owner.subscribe(heard));
    owner.submit(update(1));
    assertEquals(updated(1, 2), heard.next());

    chain.rpc("anvil_reorg", 1, List.of());
    // The transaction is gone for good, so that its nonce is free for another one.
    await().until(() -> told.getCount() == 0);
    assertEquals(BigInteger.ONE, owner.version());
    owner.submit(update(7));

    assertEquals(updated(7, 2), heard.next());
    assertEquals(1, metrics.count("wcn_chain_reorganisations"));
  }

  @Test
  void aReorganisationIsAlsoToldIfTheChainFailsRightThen() throws Exception {
    TestChain chain = testChain();
    OperatorId contract = deploy(chain.process());
    FaultyProvider provider = opened(new FaultyProvider(chain.process().httpUrl()));
    CountDownLatch told = new CountDownLatch(1);
    RecordedEvents heard =
        new RecordedEvents() {
          @Override
          public void onReorganisation() {
            told.countDown();
          }
        };
    open.add(reader(contract, provider.url()).subscribe(heard));
    owner(contract, chain.process().httpUrl()).submit(update(1));
    assertEquals(updated(1, 2), heard.next());

    provider.refuse("eth_call", "busy");
    chain.rpc("anvil_reorg", 1, List.of());
    await().until(() -> errorsOf(provider.url()) >= 20);
    provider.behave();

    told.await();
  }

  @Test
  void aProviderThatSearchesNoLogsMakesTheListenerReadTheView() throws Exception {
    DevelopmentChain chain = chain();
    OperatorId contract = deploy(chain);
    FaultyProvider frugal = opened(new FaultyProvider(chain.httpUrl()));
    frugal.refuse("eth_getLogs", "eth_getLogs requests have a range of up to 10 blocks");
    CountDownLatch told = new CountDownLatch(1);
    RecordedEvents heard =
        new RecordedEvents() {
          @Override
          public void onMissedEvents() {
            told.countDown();
          }
        };
    open.add(reader(contract, frugal.url()).subscribe(heard));
    EvmClusterContract owner = owner(contract, chain.httpUrl());
    owner.submit(update(1));
    told.await();

    frugal.behave();
    owner.submit(update(2));

    assertEquals(updated(2, 3), heard.next());
  }

  @Test
  void aChangeAfterManyQuietBlocksTakesOneSearch() {
    TestChain chain = opened(TestChain.start("--number", "5000"));
    OperatorId contract = deploy(chain.process());
    FaultyProvider provider = opened(new FaultyProvider(chain.process().httpUrl()));
    provider.change(
        "eth_getBlockByNumber",
        block -> block instanceof ObjectNode head ? head.put("number", "0x1") : block);
    AtomicInteger searches = new AtomicInteger();
    provider.change(
        "eth_getLogs",
        logs -> {
          searches.incrementAndGet();
          return logs;
        });
    RecordedEvents heard = new RecordedEvents();
    open.add(reader(contract, provider.url()).subscribe(heard));
    // It was block 1 then, and is a later one now.
    provider.change("eth_getBlockByNumber", block -> block);

    owner(contract, chain.process().httpUrl()).submit(update(1));

    assertEquals(updated(1, 2), heard.next());
    assertEquals(1, searches.get());
  }

  @Test
  void missingLogsAreFoundElsewhere() {
    DevelopmentChain chain = chain();
    OperatorId contract = deploy(chain);
    FaultyProvider forgetful = opened(new FaultyProvider(chain.httpUrl()));
    forgetful.change("eth_getLogs", _ -> JsonNodeFactory.instance.arrayNode());
    EvmClusterContract reader = reader(contract, forgetful.url(), chain.httpUrl());
    RecordedEvents heard = new RecordedEvents();
    open.add(reader.subscribe(heard));

    owner(contract, chain.httpUrl()).submit(update(1));

    assertEquals(updated(1, 2), heard.next());
    assertEquals(0, metrics.count("wcn_chain_event_gaps"));
  }

  @Test
  void logsThatNobodyHasLeaveAGapThatIsCounted() {
    DevelopmentChain chain = chain();
    OperatorId contract = deploy(chain);
    FaultyProvider forgetful = opened(new FaultyProvider(chain.httpUrl()));
    EvmClusterContract reader = reader(contract, forgetful.url());
    RecordedEvents heard = new RecordedEvents();
    open.add(reader.subscribe(heard));
    EvmClusterContract owner = owner(contract, chain.httpUrl());

    forgetful.change("eth_getLogs", _ -> JsonNodeFactory.instance.arrayNode());
    owner.submit(update(1));
    await().until(() -> metrics.count("wcn_chain_event_gaps") != 0);
    forgetful.behave();
    owner.submit(update(2));

    assertEquals(updated(2, 3), heard.next());
  }
}
