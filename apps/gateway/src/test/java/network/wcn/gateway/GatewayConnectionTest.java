package network.wcn.gateway;

import static network.wcn.harness.Waiting.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(120)
class GatewayConnectionTest {
  private final TestGateway gateway =
      new TestGateway(Map.of("GATEWAY_MAX_BUFFER_BYTES", String.valueOf(4 << 20)));
  private final RespClient client;

  GatewayConnectionTest() throws IOException {
    client = gateway.connect();
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    // Whatever has happened, no memory stays reserved.
    await().until(() -> hasMetric("wcn_gateway_buffer_bytes 0"));
    gateway.close();
  }

  private boolean hasMetric(String line) {
    return gateway.app.metrics().text().lines().anyMatch(line::equals);
  }

  @Test
  void inlineCommandsAndEmptyRequestsAreTaken() {
    client.send("\r\n*0\r\n*-1\r\nSET  k v\r\nGET k\r\n");
    assertEquals(List.of("+OK", "$v"), List.of(client.reply(), client.reply()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "*1\r\n*1\r\n",
        "*1\r\n:1\r\n",
        "*1\r\n$-1\r\n",
        "*x\r\n",
        "$1\r\na\r\n",
        "*1\r\n$1\r\nab\r\n",
        "*1\r\n$2000000\r\n",
        "SET k \"a b\r\n"
      })
  void aBrokenRequestIsAnsweredAfterTheEarlierOnesAndEndsTheConnection(String broken)
      throws IOException {
    client.send(RespClient.encode("SET k v") + broken + RespClient.encode("DEL k"));
    assertEquals("+OK", client.reply());
    assertTrue(client.reply().startsWith("-ERR Protocol error: "));
    assertTrue(client.isAtEnd());
    assertTrue(gateway.app.records().get("k").isPresent());
  }

  @Test
  void theBodyOfAnHttpRequestIsNotRun() throws IOException {
    client.send("POST / HTTP/1.1\r\nHost: localhost\r\n\r\nSET k v\r\n");
    assertTrue(client.reply().startsWith("-ERR unknown command"));
    assertTrue(client.isAtEnd());
    assertTrue(gateway.app.records().get("k").isEmpty());
  }

  @Test
  void aLineBreakInAnErrorDoesNotBeginAnotherReply() {
    assertEquals("+PONG", client.pipeline(List.of("a%0d%0a+OK", "PING")).getLast());
  }

  @Test
  void aClientThatClosesItsSideGetsAllReplies() throws IOException {
    client.send(RespClient.encode("SET k v").repeat(500));
    client.closeOutput();
    for (int i = 0; i < 500; i++) {
      assertEquals("+OK", client.reply());
    }
    assertTrue(client.isAtEnd());
  }

  @Test
  void aLongPipelineIsAnsweredThoughItIsWrittenBeforeAnythingIsRead() {
    List<String> replies = client.pipeline(Collections.nCopies(5000, "GET k"));
    assertEquals(Collections.nCopies(5000, "nil"), replies);
  }

  @Test
  void aReplyThatIsTooLargeIsAnError() {
    assertEquals("+OK", client.call("SET k " + "v".repeat(400_000)));
    assertTrue(client.call("MGET k k k").startsWith("-ERR the reply has more than 1048576 bytes"));
    assertEquals(":400000", client.call("STRLEN k"));
  }

  @Test
  void aClientThatDoesNotReadIsClosedAndOthersGoOn() throws IOException {
    assertEquals("+OK", client.call("SET k " + "v".repeat(400_000)));
    try (RespClient stuck = gateway.connect()) {
      stuck.send(RespClient.encode("GET k").repeat(1000));
      await().until(() -> hasMetric("wcn_gateway_evicted_connections_total 1"));
      await().until(() -> hasMetric("wcn_app_connections 1"));
      assertEquals(":400000", client.call("STRLEN k"));
    }
  }

  @Test
  void whatClientsAskOnConnectingIsAnswered() {
    assertTrue(client.call("INFO").contains("%0aloading:0%0d"));
    assertEquals("*[$save $]", client.call("CONFIG GET save"));
    assertTrue(client.call("HELLO 3 SETNAME me").contains("$proto :3"));
    assertEquals("$me", client.call("CLIENT GETNAME"));
    assertEquals("=txt:#%20Cluster%0d%0acluster_enabled:0%0d%0a", client.call("INFO cluster"));
    assertTrue(client.call("COMMAND INFO mset").startsWith("*[*[$mset :-3 *[+write] :1 :-1 :2 "));
  }

  @Test
  void clientsThatReadPromptlyGetFarMoreThanTheBuffersHold() {
    String value = "v".repeat(400_000);
    String requests = RespClient.encode("SET k " + value) + RespClient.encode("GET k").repeat(12);
    String replies = "+OK\r\n" + "$400000\r\n%s\r\n".formatted(value).repeat(12);

    // Decoding would keep the other clients' virtual threads from reading.
    List<Boolean> areWhole =
        IntStream.range(0, 14)
            .boxed()
            .gather(
                Gatherers.mapConcurrent(
                    14,
                    _ -> {
                      try (RespClient prompt = gateway.connect()) {
                        prompt.send(requests);
                        return prompt.receive(replies.length()).equals(replies);
                      } catch (IOException e) {
                        throw new UncheckedIOException(e);
                      }
                    }))
            .toList();

    assertEquals(Collections.nCopies(14, true), areWhole);
    assertTrue(hasMetric("wcn_gateway_evicted_connections_total 0"));
  }
}
