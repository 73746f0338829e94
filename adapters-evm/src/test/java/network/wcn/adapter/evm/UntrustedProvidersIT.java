package network.wcn.adapter.evm;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.TextNode;
import java.math.BigInteger;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import network.wcn.adapter.evm.provider.Providers;
import network.wcn.adapter.evm.provider.Queries;
import network.wcn.adapter.evm.rpc.Hex;
import network.wcn.adapter.evm.rpc.ProviderUrl;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractEvent;
import network.wcn.harness.Extended;
import network.wcn.port.cluster.ChainException;
import network.wcn.port.cluster.ClusterContract;
import network.wcn.tck.chain.DevelopmentChain;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the comparison of providers, and the view in a finalized block, on a real chain. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Extended
class UntrustedProvidersIT extends EvmFaultFixture {
  private final DevelopmentChain chain = chain();
  private final OperatorId contract = deploy(chain);
  private final FaultyProvider faulty = opened(new FaultyProvider(chain.httpUrl()));
  private final EvmClusterContract owner = owner(contract, chain.httpUrl());

  private ClusterContract twoOf(URI... providers) {
    return opened(
        ComparingContract.of(
            reader(contract, providers),
            settings(providers),
            contract,
            List.of(providers),
            2,
            Optional.empty(),
            metrics));
  }

  /** Changes the network's settings in the provider's views, and keeps their version. */
  private void forgeViews() {
    faulty.change(
        "eth_call", result -> TextNode.valueOf(result.asText().replace("01aabb", "01ccdd")));
  }

  private boolean disagrees(URI provider) {
    return metrics.gauge("wcn_chain_provider_disagrees", "provider", ProviderUrl.name(provider))
        == 1;
  }

  @Test
  void twoHonestProvidersOutvoteAForgedViewAndTheForgerIsNamed() {
    forgeViews();
    assertNotEquals(owner.view(), reader(contract, faulty.url(), chain.httpUrl()).view());

    assertEquals(owner.view(), twoOf(faulty.url(), chain.httpUrl(), chain.webSocketUrl()).view());
    await().until(() -> disagrees(faulty.url()));
    assertFalse(disagrees(chain.httpUrl()));
  }

  @Test
  void oneProviderNeedsTheOtherOperatorsEvenIfItClaimsADevelopmentChain() {
    assertTrue(reader(contract, chain.httpUrl()).trustsOneProvider());
    assertFalse(twoOf(chain.httpUrl(), chain.webSocketUrl()).trustsOneProvider());
  }

  @Test
  void twoProvidersThatDisagreeGiveNoView() {
    forgeViews();
    ClusterContract compared = twoOf(faulty.url(), chain.httpUrl());

    String message =
        String.valueOf(assertThrows(ChainException.class, compared::version).getMessage());
    assertTrue(message.contains(ProviderUrl.name(faulty.url()) + "=version 1"), message);

    faulty.behave();
    assertEquals(BigInteger.ONE, compared.version());
    assertFalse(disagrees(faulty.url()));
  }

  @Test
  void aProviderThatFailsIsNamedWhileTheOthersAgree() {
    faulty.refuse("eth_call", "the key has expired");

    assertEquals(
        BigInteger.ONE, twoOf(faulty.url(), chain.httpUrl(), chain.webSocketUrl()).version());

    await().until(() -> disagrees(faulty.url()));
    assertFalse(disagrees(chain.httpUrl()));
  }

  @Test
  void aFrozenFirstProviderDoesNotHideAChange() {
    faulty.freezeAt(head());
    ClusterContract compared = twoOf(faulty.url(), chain.httpUrl(), chain.webSocketUrl());
    Semaphore hints = new Semaphore(0);
    List<ContractEvent> events = new CopyOnWriteArrayList<>();
    open.add(
        compared.subscribe(
            new ClusterContract.EventListener() {
              @Override
              public void onEvent(ContractEvent event) {
                events.add(event);
              }

              @Override
              public void onMissedEvents() {
                hints.release();
              }
            }));
    await().until(() -> hints.tryAcquire(4)); // One for each connection that has subscribed.

    owner.submit(update(1));

    await().until(hints::tryAcquire);
    assertEquals(BigInteger.TWO, compared.version());
    assertEquals(List.of(), events);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theSafeViewFollowsTheFinalizedBlock(boolean isStatePruned) {
    AtomicLong safeBlock = new AtomicLong(head());
    faulty.rewrite(
        "eth_getBlockByNumber",
        parameters -> {
          if (parameters.get(0).asText().equals("safe")) {
            parameters.set(0, "latest");
          } else if (parameters.get(0).asText().equals("finalized")) {
            parameters.set(0, Hex.of(safeBlock.get()));
          }
        });
    faulty.refuseIf(
        "eth_call",
        parameters -> isStatePruned && parameters.get(1).asText().equals(Hex.of(safeBlock.get())),
        "missing trie node");
    SafeViewReader safe =
        new SafeViewReader(
            opened(new Providers(settings(faulty.url()), metrics)), contract, Optional.empty());

    owner.submit(update(1));
    if (isStatePruned) {
      assertThrows(ChainException.class, safe::read);
    } else {
      assertEquals(BigInteger.ONE, safe.read().version());
    }

    safeBlock.set(head());
    owner.submit(update(2));
    assertEquals(BigInteger.TWO, safe.read().version());
  }

  @Test
  void aChainWithoutAFinalizedBlockNeedsADepth() {
    faulty.refuseIf(
        "eth_getBlockByNumber",
        parameters -> parameters.get(0).asText().equals("finalized"),
        "unknown tag");
    Providers providers = opened(new Providers(settings(faulty.url()), metrics));
    owner.submit(update(1));

    assertThrows(
        ChainException.class, new SafeViewReader(providers, contract, Optional.empty())::read);
    assertEquals(
        BigInteger.ONE, new SafeViewReader(providers, contract, Optional.of(1)).read().version());
    assertEquals(
        BigInteger.TWO, new SafeViewReader(providers, contract, Optional.of(0)).read().version());
  }

  private long head() {
    try (Providers providers = new Providers(settings(chain.httpUrl()), metrics)) {
      return providers.ask(Queries.head()).number();
    }
  }
}
