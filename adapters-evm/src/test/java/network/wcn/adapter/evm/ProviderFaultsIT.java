package network.wcn.adapter.evm;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import network.wcn.adapter.evm.provider.EvmSettings;
import network.wcn.adapter.evm.rpc.HttpRpc;
import network.wcn.adapter.evm.rpc.JsonRpc;
import network.wcn.domain.identity.OperatorId;
import network.wcn.harness.Extended;
import network.wcn.port.cluster.ChainException;
import network.wcn.tck.chain.DevelopmentChain;
import network.wcn.tck.cluster.RecordedEvents;
import network.wcn.tck.cluster.TestAccount;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Checks what happens when a blockchain provider is down, frozen, too busy or wrong. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Extended
class ProviderFaultsIT extends EvmFaultFixture {
  @Test
  void secondProviderServesWhileTheFirstIsDown() {
    DevelopmentChain chain = chain();
    OperatorId contract = deploy(chain);
    FaultyLink link = opened(new FaultyLink(chain.port()));
    link.cut();
    EvmClusterContract owner = owner(contract, link.url("http"), chain.webSocketUrl());

    owner.submit(update(1));

    // Calls skip the head check while another thread, such as the balance check, runs it.
    await("the first provider is still available")
        .until(() -> {
          assertEquals(BigInteger.TWO, owner.version());
          return !isAvailable(link.url("http"));
        });
    assertTrue(errorsOf(link.url("http")) >= 3);
  }

  @Test
  void frozenConnectionIsLeftForTheNextProvider() {
    DevelopmentChain chain = chain();
    OperatorId contract = deploy(chain);
    FaultyLink link = opened(new FaultyLink(chain.port()));
    EvmClusterContract reader = reader(contract, link.url("ws"), chain.httpUrl());
    RecordedEvents heard = new RecordedEvents();
    open.add(reader.subscribe(heard));

    link.freeze();
    owner(contract, chain.httpUrl()).submit(update(1));

    assertEquals(BigInteger.TWO, heard.next().version());
    assertTrue(errorsOf(link.url("ws")) > 0);
  }

  @Test
  void outageShowsInTheAgeOfTheView() {
    DevelopmentChain chain = chain();
    OperatorId contract = deploy(chain);
    FaultyLink link = opened(new FaultyLink(chain.port()));
    EvmClusterContract reader = reader(contract, link.url("http"));
    BigInteger _ = reader.version();

    link.cut();
    assertThrows(ChainException.class, reader::version);

    assertTrue(metrics.gauge("wcn_chain_view_age_seconds") > 0);
  }

  @Test
  void providerThatLagsIsNotBelieved() {
    DevelopmentChain chain = chain();
    OperatorId contract = deploy(chain);
    FaultyProvider lagging = opened(new FaultyProvider(chain.httpUrl()));
    EvmClusterContract owner = owner(contract, lagging.url(), chain.httpUrl());
    owner.submit(update(1));
    assertEquals(BigInteger.TWO, owner.version());

    lagging.change("eth_call", _ -> JsonNodeFactory.instance.textNode(word(1)));

    assertEquals(BigInteger.TWO, owner.version());
    assertEquals(1, metrics.count("wcn_chain_stale_answers"));
  }

  @Test
  void providerThatAnswersNonsenseIsNotBelieved() {
    DevelopmentChain chain = chain();
    OperatorId contract = deploy(chain);
    FaultyProvider lying = opened(new FaultyProvider(chain.httpUrl()));
    lying.change("eth_call", _ -> JsonNodeFactory.instance.textNode("0x1234"));
    EvmClusterContract reader = reader(contract, lying.url(), chain.httpUrl());

    assertEquals(BigInteger.ONE, reader.view().version());
    assertTrue(errorsOf(lying.url()) > 0);
  }

  @Test
  void providerThatAnswersTooMuchIsNotBelieved() {
    FaultyProvider talkative = opened(new FaultyProvider(chain().httpUrl()));
    HttpRpc rpc = opened(new HttpRpc(talkative.url(), Duration.ofSeconds(10)));
    JsonNode _ = rpc.call("eth_chainId");
    String huge = "0".repeat(JsonRpc.MAX_ANSWER_BYTES);
    talkative.change("eth_chainId", _ -> JsonNodeFactory.instance.textNode(huge));

    assertThrows(ChainException.class, () -> rpc.call("eth_chainId"));
  }

  @Test
  void providerThatStopsInTheMiddleOfAnAnswerIsGivenUp() throws IOException {
    HttpServer provider =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    open.add(() -> provider.stop(0));
    provider.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, 2);
          exchange.getResponseBody().write('{');
          exchange.getResponseBody().flush();
        });
    provider.start();
    URI url = URI.create("http://127.0.0.1:" + provider.getAddress().getPort());
    HttpRpc rpc = opened(new HttpRpc(url, Duration.ofMillis(200)));

    assertThrows(ChainException.class, () -> rpc.call("eth_chainId"));
  }

  @Test
  void providerThatLimitsTheRateIsGivenARest() {
    DevelopmentChain chain = chain();
    OperatorId contract = deploy(chain);
    FaultyProvider limiting = opened(new FaultyProvider(chain.httpUrl()));
    EvmClusterContract reader = reader(contract, limiting.url(), chain.httpUrl());
    limiting.answerStatus(429);
    for (int i = 0; i < 50; i++) {
      assertEquals(BigInteger.ONE, reader.version());
    }

    assertTrue(limiting.requestCount() < 10, "its circuit opens, got " + limiting.requestCount());
  }

  @Tag("chain-id")
  @Test
  void anotherChainIsRefused() {
    DevelopmentChain chain = chain();
    OperatorId contract = deploy(chain);
    EvmClusterContract reader =
        opened(
            new EvmClusterContract(
                EvmSettings.of(List.of(chain.httpUrl()), OptionalLong.of(10), Optional.empty()),
                contract,
                Optional.empty(),
                metrics));

    ChainException fault = assertThrows(ChainException.class, reader::view);

    assertTrue(
        String.valueOf(fault.getMessage()).contains("expected chain ID 10"), fault::toString);
  }

  @Tag("one-contract")
  @Test
  void addressWithoutAContractIsNamed() {
    DevelopmentChain chain = chain();
    OperatorId nobody = TestAccount.ALL.get(9).id();
    EvmClusterContract reader = reader(nobody, chain.httpUrl());

    ChainException fault = assertThrows(ChainException.class, reader::view);

    assertTrue(
        String.valueOf(fault.getMessage()).contains("there is no contract at " + nobody),
        fault::toString);
  }
}
