package network.wcn.adapter.evm;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import network.wcn.adapter.evm.abi.ContractAbi;
import network.wcn.adapter.evm.rpc.Hex;
import network.wcn.adapter.evm.signing.ChainSigner;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.membership.ContractView;
import network.wcn.harness.Extended;
import network.wcn.tck.chain.DevelopmentChain;
import network.wcn.tck.cluster.TestAccount;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Checks that each call to the smart contract takes effect once, even if its transaction hangs or
 * is dropped.
 */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Extended
class TransactionFaultsIT extends EvmFaultFixture {
  @Test
  void callThatAReorganisationDropsIsMadeAgain() throws Exception {
    TestChain chain = testChain();
    OperatorId contract = deploy(chain.process());
    EvmClusterContract owner =
        opened(
            new EvmClusterContract(
                settings(Duration.ofSeconds(30), 3, chain.process().httpUrl()),
                contract,
                Optional.of(EvmDeployment.signer(TestAccount.OWNER)),
                metrics));
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<?> call = threads.submit(() -> owner.submit(update(1)));
      await().until(() -> !owner.version().equals(BigInteger.ONE));
      chain.rpc("anvil_reorg", 1, List.of());
      await().until(() -> !owner.version().equals(BigInteger.ONE));
      chain.rpc("anvil_mine", "0x3");
      call.get();
    }

    assertEquals(BigInteger.TWO, owner.version());
  }

  @Test
  void processesThatShareAKeyLoseAndDoubleNothing() throws Exception {
    DevelopmentChain chain = chain();
    OperatorId contract = deploy(chain);
    int callCount = 20;
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<Long> other = threads.submit(() -> OtherProcess.submit(chain, contract, callCount));
      EvmClusterContract owner = owner(contract, chain.httpUrl());
      IntStream.range(0, callCount).forEach(number -> owner.submit(update(number)));

      assertEquals(0, other.get());
      assertEquals(BigInteger.valueOf(1 + 2 * callCount), owner.version());
    }
  }

  @Test
  void nonceThatAnotherProcessTookIsCountedAndTheCallIsMadeOnce() {
    DevelopmentChain chain = chain();
    OperatorId contract = deploy(chain);
    EvmClusterContract owner = ownerWithOneStaleNonce(chain, contract);

    owner.submit(update(1));

    assertEquals(BigInteger.TWO, owner.version());
    assertEquals(1, metrics.count("wcn_chain_nonce_conflicts"));
    assertEquals(1, metrics.count("wcn_chain_transactions", "outcome", "accepted"));
  }

  @Test
  void aPreconditionIsCheckedAgainBeforeACallGetsANewNonce() {
    DevelopmentChain chain = chain();
    EvmClusterContract owner = ownerWithOneStaleNonce(chain, deploy(chain));
    Consumer<ContractView> noConflict =
        _ -> {
          if (metrics.count("wcn_chain_nonce_conflicts") > 0) {
            throw new IllegalStateException("outdated");
          }
        };

    assertThrows(IllegalStateException.class, () -> owner.submit(update(1), noConflict));

    assertEquals(BigInteger.ONE, owner.version());
  }

  @Test
  void aPreconditionSeesEarlierCallsAlthoughReadsOfTheLatestBlockLag() {
    TestChain chain = testChain();
    OperatorId contract = deploy(chain.process());
    FaultyProvider balanced = opened(new FaultyProvider(chain.process().httpUrl()));
    JsonNode earlierBlock = chain.rpc("eth_blockNumber");
    owner(contract, balanced.url()).submit(update(1));
    balanced.rewrite(
        "eth_call",
        parameters -> {
          if (parameters.get(1).asText().equals("latest")) {
            parameters.set(1, earlierBlock);
          }
        });
    EvmClusterContract owner = owner(contract, balanced.url());
    assertEquals(BigInteger.ONE, owner.view().version());

    owner.submit(update(2), view -> assertEquals(BigInteger.TWO, view.version()));
  }

  @Test
  void aCallWithAPreconditionDoesNotQueueBehindATransactionThatCameWhileItWaited()
      throws Exception {
    TestChain chain = testChain();
    OperatorId contract = deploy(chain.process());
    FaultyProvider watched = opened(new FaultyProvider(chain.process().httpUrl()));
    EvmClusterContract owner = owner(contract, watched.url());
    Map<String, String> transaction =
        Map.of(
            "from", TestAccount.OWNER.id().toString(),
            "to", contract.toString(),
            "data", TestChain.hex(ContractAbi.encode(update(1))));
    chain.rpc("anvil_impersonateAccount", TestAccount.OWNER.id().toString());
    chain.rpc("evm_setAutomine", false);
    chain.rpc("eth_sendTransaction", transaction);
    AtomicInteger nonceQueries = new AtomicInteger();
    watched.rewrite(
        "eth_getTransactionCount",
        parameters -> {
          if (parameters.get(1).asText().equals("pending")) {
            // The second query is the first of the wait, and the fourth begins another attempt.
            switch (nonceQueries.incrementAndGet()) {
              case 2 -> {
                chain.rpc("evm_mine");
                chain.rpc("eth_sendTransaction", transaction);
              }
              case 4 -> {
                chain.rpc("evm_mine");
                chain.rpc("evm_setAutomine", true);
              }
              default -> {}
            }
          }
        });

    owner.submit(update(2), view -> assertEquals(BigInteger.valueOf(3), view.version()));

    assertEquals(BigInteger.valueOf(4), owner.version());
  }

  private EvmClusterContract ownerWithOneStaleNonce(DevelopmentChain chain, OperatorId contract) {
    FaultyProvider forgetful = opened(new FaultyProvider(chain.httpUrl()));
    // The sender asks for the pending nonce and for the mined one.
    AtomicInteger staleAnswers = new AtomicInteger(2);
    forgetful.change(
        "eth_getTransactionCount",
        nonce ->
            staleAnswers.getAndDecrement() > 0
                ? JsonNodeFactory.instance.textNode(
                    Hex.of(TestChain.number(nonce).subtract(BigInteger.ONE)))
                : nonce);
    return owner(contract, forgetful.url());
  }

  @Test
  void aCallThatTheFirstProviderTookWithoutSayingSoIsMadeOnce() {
    DevelopmentChain chain = chain();
    OperatorId contract = deploy(chain);
    FaultyProvider busy = opened(new FaultyProvider(chain.httpUrl()));
    EvmClusterContract owner = owner(contract, busy.url(), chain.httpUrl());
    busy.refuse("eth_sendRawTransaction", "daily request count exceeded");
    busy.change("eth_getTransactionReceipt", _ -> JsonNodeFactory.instance.nullNode());

    owner.submit(update(1));

    assertEquals(BigInteger.TWO, owner.version());
    assertEquals(1, metrics.count("wcn_chain_transactions", "outcome", "accepted"));
  }

  @Test
  void hangingTransactionIsSentWithAHigherFee() throws Exception {
    TestChain chain = testChain();
    OperatorId contract = deploy(chain.process());
    EvmClusterContract owner =
        opened(
            new EvmClusterContract(
                settings(Duration.ofMillis(300), 1, chain.process().httpUrl()),
                contract,
                Optional.of(EvmDeployment.signer(TestAccount.OWNER)),
                metrics));
    chain.rpc("evm_setAutomine", false);
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<?> call = threads.submit(() -> owner.submit(update(1)));
      await().until(() -> metrics.count("wcn_chain_fee_bumps") >= 2);
      chain.rpc("evm_setAutomine", true);
      chain.rpc("evm_mine");
      call.get();
    }

    assertEquals(BigInteger.TWO, owner.version());
  }

  @Test
  void aSignerThatFailsDoesNotRaiseTheFeeAgainAndAgain() throws Exception {
    TestChain chain = testChain();
    OperatorId contract = deploy(chain.process());
    FaultyProvider service = opened(new FaultyProvider(chain.process().httpUrl()));
    EvmClusterContract owner =
        opened(
            new EvmClusterContract(
                settings(Duration.ofMillis(500), 1, chain.process().httpUrl()),
                contract,
                Optional.of(ChainSigner.remote(service.url(), TestAccount.OWNER.id())),
                metrics));
    chain.rpc("evm_setAutomine", false);
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<?> call = threads.submit(() -> owner.submit(update(1)));
      await().until(() -> chain.rpc("txpool_status").path("pending").asText().equals("0x1"));
      service.refuse("eth_signTransaction", "locked");
      BigInteger first = offeredPrice(chain);
      int asked = service.requestCount();
      await().until(() -> service.requestCount() >= asked + 5);
      service.behave();
      AtomicReference<BigInteger> next = new AtomicReference<>(first);
      await().until(() -> next.updateAndGet(_ -> offeredPrice(chain)).compareTo(first) > 0);

      assertTrue(next.get().compareTo(first.shiftLeft(1)) < 0, "a quarter more, or two");
      chain.rpc("evm_mine");
      call.get();
    }
  }

  private static BigInteger offeredPrice(TestChain chain) {
    return TestChain.number(chain.rpc("txpool_content").findValue("maxFeePerGas"));
  }

  @Test
  void remoteSignerSignsWithoutGivingItsKeyAway() {
    DevelopmentChain chain = chain();
    OperatorId contract = deploy(chain);
    EvmClusterContract owner =
        opened(
            new EvmClusterContract(
                settings(chain.httpUrl()),
                contract,
                Optional.of(ChainSigner.remote(chain.httpUrl(), TestAccount.OWNER.id())),
                metrics));

    owner.submit(update(1));

    assertEquals(BigInteger.TWO, owner.version());
    assertEquals(1, metrics.count("wcn_chain_transactions", "outcome", "accepted"));
    assertFalse(Double.isInfinite(metrics.gauge("wcn_chain_signer_balance_ether")));
  }
}
