package network.wcn.relay.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import org.junit.jupiter.api.Test;

class TopicStateTest {
  private static Message message(String publisher, long atMicros) {
    Content content = new Content(Bytes.utf8("m" + atMicros), 0, Bytes.empty());
    Publication publication = new Publication(new Topic("a".repeat(64)), content, 30);
    return Message.of(publication, new ClientId(Bytes.utf8(publisher)), atMicros);
  }

  /** The message between them may have been delivered before the first one was stored. */
  @Test
  void aWakeUpNamesThePreviousMessageOfItsOwnPublisher() {
    Message first = message("app", 1);
    Message second = message("app", 3);
    TopicState state =
        new TopicState(List.of(second, message("other", 2), first), List.of(), List.of());
    assertEquals(
        Optional.of(first.id()),
        state.wakeUp(second, new ClientId(Bytes.utf8("wallet"))).previous());
  }
}
