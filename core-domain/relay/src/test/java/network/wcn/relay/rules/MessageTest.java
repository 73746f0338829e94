package network.wcn.relay.rules;

import static network.wcn.relay.rules.Examples.APP;
import static network.wcn.relay.rules.Examples.OTHER_TOPIC;
import static network.wcn.relay.rules.Examples.SECOND;
import static network.wcn.relay.rules.Examples.TOPIC;
import static network.wcn.relay.rules.Examples.WALLET;
import static network.wcn.relay.rules.Examples.message;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import network.wcn.domain.Bytes;
import org.junit.jupiter.api.Test;

class MessageTest {
  @Test
  void theSameTextOfOnePublisherInOneTopicIsOneMessage() {
    MessageId id = message("text", 1).id();

    assertEquals(id, message("text", 2).id());
    assertNotEquals(id, message("other", 1).id());
    assertNotEquals(id, message(TOPIC, WALLET, "text", 1).id());
    assertNotEquals(id, message(OTHER_TOPIC, APP, "text", 1).id());
  }

  @Test
  void aMessageExpiresAfterItsTtlAndCanBeRetriedForTwoMoreMinutes() {
    Message message = message("text", 7 * SECOND);

    assertFalse(message.isExpired(307 * SECOND - 1));
    assertTrue(message.isExpired(307 * SECOND));
    assertEquals(427 * SECOND, message.repeatableUntilMicros());
  }

  @Test
  void contentOfUpTo16KiBTravelsWithItsMessage() {
    assertTrue(message("x".repeat(16_384), 0).inline().isPresent());
    assertFalse(message("x".repeat(16_385), 0).inline().isPresent());
  }

  @Test
  void eachClientHasItsOwnSubscriptionIdInEachTopic() {
    assertThat(
            List.of(
                APP.subscriptionId(TOPIC),
                APP.subscriptionId(OTHER_TOPIC),
                WALLET.subscriptionId(TOPIC)))
        .doesNotHaveDuplicates()
        .allMatch(id -> id.matches("[0-9a-f]{64}"));
  }

  @Test
  void aTopicHas64HexDigits() {
    for (String wrong : List.of("a".repeat(63), "a".repeat(65), "g".repeat(64))) {
      assertEquals(
          Refusal.INVALID_TOPIC,
          assertThrows(RefusedException.class, () -> new Topic(wrong)).kind());
    }
  }

  @Test
  void aRelaysAddressPrintsWithoutItsKey() {
    assertEquals("0102", new RelayAddress(Bytes.fromHex("0102"), Bytes.fromHex("ff")).toString());
  }
}
