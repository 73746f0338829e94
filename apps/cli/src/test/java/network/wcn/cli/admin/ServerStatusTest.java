package network.wcn.cli.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.util.Optional;
import java.util.OptionalLong;
import network.wcn.domain.identity.OperatorId;
import org.junit.jupiter.api.Test;

/** Checks what {@code wcn admin} reads from a node's page about databases and nodes. */
class ServerStatusTest {
  private static final OperatorId FIRST = OperatorId.parse("0x" + "0a".repeat(20));
  private static final OperatorId SECOND = OperatorId.parse("0x" + "0b".repeat(20));
  private static final OperatorId THIRD = OperatorId.parse("0x" + "0c".repeat(20));

  private static ServerStatus page() throws JsonProcessingException {
    return new ServerStatus(
        new ObjectMapper()
            .readTree(
                """
                {"operators": [
                {"id": "%s", "database": {"answers": true, "stored_bytes": 1500},
                "nodes": [{"answers": true, "reasons": ["refilling"]}]},
                {"id": "%s", "database": {"answers": true},
                "nodes": [{"answers": true, "reasons": ["isolated"]}]},
                {"id": "%s", "database": {"answers": false}, "nodes": []}]}
                """
                    .formatted(FIRST, SECOND, THIRD)));
  }

  @Test
  void databasesTellHowMuchTheyStore() throws JsonProcessingException {
    assertEquals(OptionalLong.of(1500), page().storedBytes(FIRST));
    assertEquals(OptionalLong.empty(), page().storedBytes(SECOND));
  }

  @Test
  void whatIsCutOffCannotTakePart() throws JsonProcessingException {
    assertEquals(Optional.empty(), page().problem(FIRST));
    assertEquals(Optional.of("one of its nodes is isolated"), page().problem(SECOND));
    assertEquals(Optional.of("its database does not respond to its nodes"), page().problem(THIRD));
  }

  @Test
  void whoTellsNothingIsNotBlamed() {
    ServerStatus nothing = new ServerStatus(MissingNode.getInstance());
    assertEquals(Optional.empty(), nothing.problem(FIRST));
    assertEquals(OptionalLong.empty(), nothing.storedBytes(FIRST));
  }
}
