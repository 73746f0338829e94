package network.wcn.app.node.service.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.domain.membership.ClusterView;
import network.wcn.domain.membership.ContractEvent;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.NodeOperator;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.cluster.ClusterContract;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.time.Ticker;
import network.wcn.tck.cluster.FakeClusterContract;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ClusterTrackerTest {
  private static final Duration NEVER = Duration.ofDays(1);
  private static final Duration OFTEN = Duration.ofMillis(5);

  private final TestNetwork network = new TestNetwork();
  private final FakeClusterContract contract = network.cluster().connect(Optional.empty());
  private final BlockingQueue<Published> published = new LinkedBlockingQueue<>();
  private Optional<ClusterTracker> started = Optional.empty();
  private volatile List<ContractView> toldByPeers = List.of();

  private record Published(ClusterView view, Optional<ContractEvent> change) {
    String nameOfFirst() {
      return ((NodeOperator) view.operator(0).orElseThrow()).name();
    }
  }

  private ClusterTracker start(Duration pollInterval) {
    return start(contract, pollInterval, Ticker.system());
  }

  private ClusterTracker start(ClusterContract chain, Duration pollInterval, Ticker ticker) {
    ClusterTracker tracker =
        new ClusterTracker(
            chain, network.reader(), _ -> toldByPeers, pollInterval, ticker, Metrics.none());
    started = Optional.of(tracker);
    tracker.follow((view, change) -> published.add(new Published(view, change)));
    tracker.start();
    return tracker;
  }

  @AfterEach
  void close() {
    started.ifPresent(ClusterTracker::close);
  }

  @Test
  void aFollowerHearsTheCurrentViewFirst() throws InterruptedException {
    ClusterTracker tracker = start(NEVER);

    Published first = published.take();

    assertEquals("operator 0", first.nameOfFirst());
    assertEquals(Optional.empty(), first.change());
    assertEquals(tracker.view().version(), first.view().version());
  }

  @Tag("cluster-view")
  @Test
  void anEventMakesANewView() throws InterruptedException {
    start(NEVER);
    published.take();

    network.rename("new name");

    Published next = published.take();
    assertEquals("new name", next.nameOfFirst());
    assertInstanceOf(ContractEvent.NodeOperatorUpdated.class, next.change().orElseThrow());
  }

  @Test
  void aLostEventIsNoticedByTheNextOne() throws InterruptedException {
    start(NEVER);
    published.take();
    contract.loseNextEvents(1);
    network.rename("never heard of");

    network.rename("new name");

    Published next = published.take();
    assertEquals("new name", next.nameOfFirst());
    assertEquals(Optional.empty(), next.change());
  }

  @Test
  void aLostEventIsNoticedByPolling() throws InterruptedException {
    start(OFTEN);
    published.take();
    contract.loseNextEvents(1);

    network.rename("new name");

    assertEquals("new name", published.take().nameOfFirst());
  }

  @Test
  void aLostEventIsNoticedWhenAPeerKnowsMore() throws InterruptedException {
    ClusterTracker tracker = start(NEVER);
    published.take();
    contract.loseNextEvents(1);
    network.rename("new name");

    tracker.refresh();

    assertEquals("new name", published.take().nameOfFirst());
  }

  @Test
  void aLostEventIsNoticedWhenTheChainSaysThatItMissesSome() throws InterruptedException {
    ReorganisedChain chain = new ReorganisedChain(contract);
    ClusterTracker tracker = start(chain, NEVER, Ticker.system());
    published.take();
    contract.loseNextEvents(1);
    network.rename("new name");

    chain.missEvents();

    assertEquals("new name", published.take().nameOfFirst());
    assertEquals(contract.version(), tracker.view().version());
  }

  @Test
  void theLastViewServesWhileTheChainFailsAndTheNextOneComesAfter() throws InterruptedException {
    ClusterTracker tracker = start(OFTEN);
    BigInteger before = published.take().view().version();
    contract.partition();
    network.rename("new name");
    assertEquals(before, tracker.view().version());

    contract.heal();

    assertEquals("new name", published.take().nameOfFirst());
  }

  @Test
  void withoutTheChainAMajorityOfTheOperatorsTellsWhatChanged() throws InterruptedException {
    start(OFTEN);
    published.take();
    contract.partition();
    network.rename("new name");
    ContractView newest = network.cluster().connect(Optional.empty()).view();

    toldByPeers = List.of(newest, newest, newest);

    assertEquals("new name", published.take().nameOfFirst());
  }

  @Test
  void afterAReorganisationTheViewIsTakenEvenIfItIsOlder() throws InterruptedException {
    ReorganisedChain chain = new ReorganisedChain(contract);
    ClusterTracker tracker = start(chain, NEVER, Ticker.system());
    ContractView before = tracker.view().contract();
    published.take();
    network.rename("undone");
    assertEquals("undone", published.take().nameOfFirst());

    chain.goBackTo(before);

    assertEquals("operator 0", published.take().nameOfFirst());
    assertEquals(before, tracker.view().contract());
  }

  @Test
  void eventsThatWaitWhenTheChainIsReorganisedAreForgotten() throws InterruptedException {
    ReorganisedChain chain = new ReorganisedChain(contract);
    ClusterTracker tracker = start(chain, NEVER, Ticker.system());
    ContractView first = published.take().view().contract();
    CountDownLatch isBusy = new CountDownLatch(1);
    CountDownLatch mayGoOn = new CountDownLatch(1);
    tracker.follow((view, _) -> {
      if (!view.contract().equals(first)) {
        isBusy.countDown();
        uninterruptibly(mayGoOn);
      }
    });
    network.rename("second");
    isBusy.await();
    ContractView second = published.take().view().contract();
    network.rename("third");
    toldByPeers = Collections.nCopies(3, contract.view());

    chain.goBackTo(first);
    mayGoOn.countDown();
    assertEquals("operator 0", published.take().nameOfFirst());
    chain.goBackTo(second);

    assertEquals("second", published.take().nameOfFirst());
  }

  private static void uninterruptibly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  @Test
  void whenTheChainLagsBehindItsEventTheOperatorsTellWhatChanged() throws InterruptedException {
    ReorganisedChain chain = new ReorganisedChain(contract);
    chain.lagAt(contract.view());
    ClusterTracker tracker =
        new ClusterTracker(
            chain,
            network.reader(),
            _ -> Collections.nCopies(3, contract.view()),
            NEVER,
            Ticker.system(),
            Metrics.none());
    started = Optional.of(tracker);
    tracker.follow((view, change) -> published.add(new Published(view, change)));
    tracker.start();
    published.take();

    network.rename("new name");

    assertEquals("new name", published.take().nameOfFirst());
  }

  @Tag("contract-required")
  @Test
  void aChainThatCannotBeReadAtTheStartIsAFault() {
    contract.partition();

    assertThrows(ChainException.class, () -> start(NEVER));
  }

  @Test
  void whoStopsFollowingHearsNoMore() throws InterruptedException {
    ClusterTracker tracker = start(NEVER);
    published.take();
    BlockingQueue<ClusterView> other = new LinkedBlockingQueue<>();
    ClusterTracker.Listener listener = (view, _) -> other.add(view);
    tracker.follow(listener);
    tracker.unfollow(listener);

    network.rename("new name");
    published.take();

    assertEquals(1, other.size());
  }

  @Test
  void theAgeOfAViewIsCountedFromItsLastConfirmation() {
    assertTrue(start(NEVER).age().compareTo(Duration.ofMinutes(1)) < 0);
  }
}
