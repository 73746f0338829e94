package network.wcn.relay.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.util.List;
import java.util.Map;
import java.util.Set;
import network.wcn.relay.delivery.Request;
import network.wcn.relay.rules.Refusal;
import network.wcn.relay.rules.Topic;
import org.junit.jupiter.api.Test;

class InboundParserTest {
  private static final String TOPIC = "'" + "a".repeat(64) + "'";

  private static Inbound parse(String frame) {
    return InboundParser.parse(frame.replace('\'', '"').replace("TOPIC", TOPIC.replace('\'', '"')));
  }

  private static String call(String method, String params) {
    return "{'id':1,'jsonrpc':'2.0','method':'" + method + "','params':" + params + "}";
  }

  private static void assertRefused(Refusal expected, String frame) {
    assertEquals(
        expected,
        assertInstanceOf(Inbound.Malformed.class, parse(frame), frame).refusal().kind(),
        frame);
  }

  @Test
  void eachMistakeHasItsName() {
    for (String frame : List.of("", "[]", "{} {}", "null")) {
      assertRefused(Refusal.SERIALIZATION, frame);
    }
    assertRefused(Refusal.PAYLOAD_SIZE, "[".repeat(100_000));
    assertRefused(Refusal.PAYLOAD_SIZE, call("irn_subscribe", "[" + "{},".repeat(100_000) + "{}]"));
    assertRefused(Refusal.INVALID_REQUEST_ID, "{'jsonrpc':'2.0','method':'irn_subscribe'}");
    assertRefused(Refusal.INVALID_VERSION, "{'id':1,'jsonrpc':'1.0','method':'irn_subscribe'}");
    assertRefused(Refusal.INVALID_METHOD, call("irn_watchRegister", "{}"));
    assertRefused(Refusal.INVALID_TOPIC, call("irn_subscribe", "{'topic':'abc'}"));
    assertRefused(Refusal.BATCH_EMPTY, call("irn_batchSubscribe", "{'topics':[]}"));
    assertRefused(
        Refusal.BATCH_LIMIT,
        call("irn_batchSubscribe", "{'topics':[" + "TOPIC,".repeat(500) + "TOPIC]}"));
    for (String rest :
        List.of(
            "'message':'m'",
            "'message':'','ttl':30",
            "'message':'\\ud800','ttl':30",
            "'message':'m','ttl':1e30",
            "'message':'m','ttl':30.5",
            "'message':'m','ttl':30,'tag':-1")) {
      assertRefused(Refusal.INVALID_PARAMS, call("irn_publish", "{'topic':TOPIC," + rest + "}"));
    }
  }

  @Test
  void noMethodThrowsForParametersOfAnotherShape() {
    for (Method method : Method.values()) {
      for (String value : List.of("null", "1", "[null]", "[[]]", "{}")) {
        assertInstanceOf(Inbound.Malformed.class, parse(call(method.wireName(), value)));
        String params =
            "{'topic':_,'topics':_,'messages':_,'receipts':_,'subscriptions':_}"
                .replace("_", value);
        assertInstanceOf(Inbound.Malformed.class, parse(call(method.wireName(), params)));
      }
    }
  }

  @Test
  void onlyTrueAcknowledgesAPush() {
    assertEquals(new Inbound.Acknowledgement(7), parse("{'id':7,'result':true}"));
    assertEquals(new Inbound.Acknowledgement(7), parse("{'id':'7','result':true}"));
    assertEquals(new Inbound.Ignored(), parse("{'id':7,'error':{'code':1}}"));
  }

  @Test
  void bothSpellingsOfAReceiptAreRead() {
    String receipts = "{'receipts':[{'topic':TOPIC,'message_id':1},{'topic':TOPIC,'messageId':2}]}";
    assertEquals(
        new Request.Receive(Map.of(new Topic("a".repeat(64)), Set.of(1L, 2L))),
        assertInstanceOf(Inbound.Call.class, parse(call("irn_batchReceive", receipts))).request());
  }

  @Test
  void theAnswerFalseAcknowledgesToo() {
    assertEquals(new Inbound.Acknowledgement(7), parse("{'id':7,'result':false}"));
  }
}
