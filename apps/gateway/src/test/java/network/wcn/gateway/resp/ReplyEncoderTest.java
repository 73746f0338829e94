package network.wcn.gateway.resp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import org.junit.jupiter.api.Test;

class ReplyEncoderTest {
  /** A bar stands for CR LF. */
  private static void assertEncodes(Reply reply, String resp2, String resp3) {
    assertEquals(
        resp2.replace("|", "\r\n"), new String(ReplyEncoder.encode(reply, Version.RESP2), UTF_8));
    assertEquals(
        resp3.replace("|", "\r\n"), new String(ReplyEncoder.encode(reply, Version.RESP3), UTF_8));
  }

  @Test
  void statusesIntegersAndStringsAreTheSameInBothVersions() {
    Reply reply =
        Reply.array(
            Reply.OK,
            Reply.of(-2),
            Reply.of(true),
            Reply.of(false),
            Reply.of("é"),
            Reply.orNil(Optional.of(Bytes.empty())));
    String expected = "*6|+OK|:-2|:1|:0|$2|é|$0||";

    assertEncodes(reply, expected, expected);
  }

  @Test
  void nilMapsAndTextHaveTypesOfTheirOwnOnlyInResp3() {
    assertEncodes(Reply.orNil(Optional.empty()), "$-1|", "_|");
    assertEncodes(
        new Reply.Pairs(List.of(Reply.of("a"), Reply.of(1))), "*2|$1|a|:1|", "%1|$1|a|:1|");
    assertEncodes(new Reply.Verbatim("hi"), "$2|hi|", "=6|txt:hi|");
  }

  @Test
  void anErrorIsOneLine() {
    assertEncodes(new Reply.Failure("ERR a\r\n+OK"), "-ERR a  +OK|", "-ERR a  +OK|");
  }
}
