package network.wcn.wire.json;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Map;
import java.util.Optional;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.identity.PeerId;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.Test;

class OwnersJsonTest {
  @Test
  void anAnswerNamesTheOperatorAndTheFirstListersAndMayHaveMore() {
    OperatorId own = OperatorId.parse("0x" + "11".repeat(20));
    OperatorId other = OperatorId.parse("0x" + "22".repeat(20));
    PeerId node = SecretKey.random().peerId();
    String json =
        """
        {"operator": "%s", "later": {"operator": 1, "list": [2]}, "first_listers": {"%s": "%s"}}
        """
            .formatted(own, node, other);

    assertEquals(
        new OwnersJson.Answer(Optional.of(own), Map.of(node, other)), OwnersJson.parse(json));
  }

  @Test
  void anAnswerThatIsCutShortIsRefused() {
    assertThrows(IllegalArgumentException.class, () -> OwnersJson.parse("{\"first_listers\": {"));
  }
}
