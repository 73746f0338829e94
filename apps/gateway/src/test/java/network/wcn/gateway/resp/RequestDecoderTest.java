package network.wcn.gateway.resp;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import network.wcn.domain.Bytes;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In the bytes of these tests, a bar stands for CR LF. A word takes 48 bytes beside its own. */
class RequestDecoderTest {
  private final EmbeddedChannel channel = new EmbeddedChannel();
  private long maxRequestBytes = 1 << 20;
  private long reservedBytes;

  @BeforeEach
  void addDecoder() {
    channel
        .pipeline()
        .addLast(new RequestDecoder(() -> maxRequestBytes, bytes -> reservedBytes += bytes));
  }

  private List<Request> receive(String bytes) {
    channel.writeInbound(Unpooled.copiedBuffer(bytes.replace("|", "\r\n"), ISO_8859_1));
    return Stream.generate(channel.inboundMessages()::poll)
        .takeWhile(Objects::nonNull)
        .map(Request.class::cast)
        .toList();
  }

  private static Request words(String... words) {
    List<Bytes> bytes = Stream.of(words).map(Bytes::utf8).toList();
    return new Request.Words(bytes, bytes.stream().mapToLong(word -> word.size() + 48).sum());
  }

  @Test
  void aPipelineGivesItsRequestsInOrderAndReservesTheirMemory() {
    assertEquals(
        List.of(words("SET", "k", ""), words("PING")),
        receive("*3|$3|SET|$1|k|$0||*0|*1|$4|PING|"));
    assertEquals(4 * 48 + 8, reservedBytes);
  }

  @Test
  void aRequestMayArriveByteByByte() {
    List<Request> requests = new ArrayList<>();
    "*2\r\n$3\r\nGET\r\n$3\r\nkey\r\n"
        .chars()
        .forEach(each -> requests.addAll(receive(Character.toString(each))));

    assertEquals(List.of(words("GET", "key")), requests);
  }

  @Test
  void anInlineCommandIsSplitAtSpacesAndTabs() {
    assertEquals(List.of(words("GET", "k"), words("PING")), receive("GET \t k | | PING|"));
  }

  @Test
  void anInlineCommandMayEndInLfAlone() {
    assertEquals(List.of(words("SET", "a", "1"), words("PING")), receive("SET a 1\n\nPING\n"));
  }

  @Test
  void doubleQuotesKnowEscapesAndSingleOnesOnlyTheirOwn() {
    assertEquals(
        List.of(words("a b", "", "A\n\"xZ", "it's \\n")),
        receive("\"a b\" '' \"\\x41\\n\\\"\\xZ\" 'it\\'s \\n'|"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      value = {
        "*x|;invalid multibulk length",
        "*1|:1|;expected '$'",
        "*1|*1|;expected '$'",
        "*1|$-1|;invalid bulk length",
        "*1|$x|;invalid bulk length",
        "*1|$1|abc|;a bulk string is longer than its declared length",
        "GET \"k|;unbalanced quotes in request",
        "GET 'k'x|;unbalanced quotes in request"
      })
  void nothingFollowsAMalformedRequest(String bytes, String reason) {
    assertEquals(List.of(new Request.Malformed(reason)), receive(bytes + "PING|"));
    assertEquals(List.of(), receive("PING|"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"*2|$3|GET|$2|", "GET kk|"})
  void aWordThatMakesARequestTooLargeIsRefusedBeforeItIsAllocated(String tooLarge) {
    maxRequestBytes = 100;
    assertEquals(List.of(words("GET", "k")), receive("GET k|"));

    assertEquals(
        List.of(new Request.Malformed("a request on this connection must not exceed 100 bytes")),
        receive(tooLarge));
    assertEquals(100 + 51, reservedBytes);
  }

  @ParameterizedTest
  @ValueSource(strings = {"x", "*", "+"})
  void aLineThatDoesNotEndWithin64KiBIsMalformed(String first) {
    assertThat(receive(first + "1".repeat(64 << 10)))
        .singleElement()
        .isInstanceOf(Request.Malformed.class);
  }

  @Test
  void aLineOf64KiBMayStillEnd() {
    assertEquals(List.of(), receive("x".repeat(64 << 10)));
  }

  @Test
  void aFailureOfTlsIsNoMalformedRequest() {
    channel.pipeline().fireExceptionCaught(new DecoderException(new SSLException("bad record")));

    assertThrows(DecoderException.class, channel::checkException);
    assertTrue(channel.inboundMessages().isEmpty());
  }
}
