package network.wcn.cli.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import network.wcn.app.base.command.CommandException;
import network.wcn.app.base.health.HealthCheck;
import network.wcn.app.base.health.HealthProblem;
import network.wcn.domain.identity.OperatorId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks what {@code wcn status} tells an operator to do next. */
class OperatorStatusTest {
  private static final OperatorId SECOND = OperatorId.parse("0x" + "22".repeat(20));

  static final String PAGE =
      """
      {"operator": {"id": "0x1111111111111111111111111111111111111111"},
       "migration": null,
       "maintenance": {"id": "0x2222222222222222222222222222222222222222", "seconds": 9},
       "operators": [
         {"id": "0x1111111111111111111111111111111111111111", "name": "calm", "shards": 65536,
          "nodes": [{"answers": true, "version": "1.0.0", "ready": true,
                     "signer_balance_ether": 0.5}],
          "database": {"answers": true, "version": "1.0.0", "ready": true}},
         {"id": "0x2222222222222222222222222222222222222222", "name": "busy", "shards": 7,
          "nodes": [{"answers": false},
                    {"answers": true, "version": "1.0.0", "signer_balance_ether": 0.0001}],
          "database": {"answers": true, "version": "1.1.0", "reasons": ["disk_full"],
                       "advice": ["free up disk space"]}}]}
      """;

  private static OperatorStatus status(Optional<OperatorId> account) {
    try {
      return OperatorStatus.of(new ObjectMapper().readTree(PAGE), account);
    } catch (JsonProcessingException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void aHealthyOperatorHasNothingToDo() {
    List<String> lines = status(Optional.empty()).lines(Optional.empty());

    assertTrue(lines.getFirst().startsWith("calm 0x1111"), lines::toString);
    assertEquals("Nothing to do.", lines.getLast());
  }

  @Test
  void whatToDoNextIsNamedMostUrgentFirst() {
    List<String> lines = status(Optional.of(SECOND)).lines(Optional.empty());

    assertEquals(
        List.of(
            "Next:",
            "  database: free up disk space",
            "  node 1: start it, or open its ports; its log says why it stopped",
            "  send some ether to " + SECOND + ": it pays for migrations",
            "  upgrade: your servers run different versions: 1.0.0 and 1.1.0",
            "  keep the maintenance permit until wcn status --wait returns"),
        lines.subList(lines.indexOf("Next:"), lines.size()));
  }

  @Test
  void regionsAreShownWithWhatTheirLossWouldCost() throws JsonProcessingException {
    String regions =
        """
        "regions": [
          {"region": "", "operators": 1, "answering_operators": 0, "shards_without_quorum_if_lost": 0},
          {"region": "eu", "operators": 4, "answering_operators": 4, "shards_without_quorum_if_lost": 65536}],
        """;
    String page =
        PAGE.replace("\"migration\": null,", regions)
            .replace("\"calm\",", "\"calm\", \"region\": \"eu\",");

    List<String> lines =
        OperatorStatus.of(new ObjectMapper().readTree(page), Optional.empty())
            .lines(Optional.empty());

    assertTrue(lines.getFirst().endsWith(" in eu, holds 65,536 shards"), lines::toString);
    assertTrue(
        lines.containsAll(
            List.of(
                "(none)                   1         0  every shard keeps a quorum",
                "eu                       4         4  65,536 shards have no quorum")),
        lines::toString);
    assertTrue(
        status(Optional.empty()).lines(Optional.empty()).stream()
            .noneMatch(line -> line.contains("region")));
  }

  private static List<String> inOpenNetwork(String members, Optional<OperatorId> account)
      throws JsonProcessingException {
    String page = PAGE.replace("\"migration\": null,", "\"open_network\": {" + members + "},");
    return OperatorStatus.of(new ObjectMapper().readTree(page), account).lines(Optional.empty());
  }

  @Test
  void aMemberThatHasToGoLearnsThatFirst() throws JsonProcessingException {
    String leaving =
        "\"leaving\": [{\"id\": \"%s\", \"exit\": \"stake\", \"exit_reason\": \"why\"}]";

    List<String> lines = inOpenNetwork(leaving.formatted(SECOND), Optional.of(SECOND));

    assertEquals("  the operator has to leave: why", lines.get(lines.indexOf("Next:") + 1));
    assertEquals(
        "Nothing to do.", inOpenNetwork(leaving.formatted(SECOND), Optional.empty()).getLast());
  }

  @Test
  void aStrangerToAnOpenNetworkIsAdvisedToApply() throws JsonProcessingException {
    List<String> lines = inOpenNetwork("", Optional.of(OperatorId.parse("0x" + "33".repeat(20))));

    assertTrue(lines.getFirst().endsWith("is neither a member nor a candidate."), lines::toString);
    assertTrue(lines.getLast().contains("wcn operator apply"), lines::toString);
  }

  @Test
  void aLongDescriptionIsCutAndEachOfItsLinesIsQuoted() throws JsonProcessingException {
    String proposal =
        "\"proposals\": [{\"id\": \"ab\", \"description\": \"" + "x".repeat(1_000) + "\"}]";

    List<String> lines = inOpenNetwork(proposal, Optional.empty());

    assertEquals(6, Collections.frequency(lines, "    > " + "x".repeat(72)), lines::toString);
    assertTrue(lines.contains("    > ...; --json has all of it"), lines::toString);
  }

  @Test
  void anAccountWithoutNodesIsNamed() {
    OperatorId stranger = OperatorId.parse("0x" + "33".repeat(20));
    assertThrows(CommandException.class, () -> status(Optional.of(stranger)), "0x33");
  }

  @ParameterizedTest
  @CsvSource({
    "false, the database has not caught up, keep the maintenance permit",
    "true, the database has caught up, release the maintenance permit",
    "null, it is unknown whether the database has missed writes, release the maintenance permit"
  })
  void thePermitIsKeptUntilTheDatabaseHasCaughtUp(String reported, String line, String advice)
      throws JsonProcessingException {
    String page =
        PAGE.replace("0.5}", "0.5, \"caught_up\": " + reported + "}")
            .replaceFirst("0x2{40}", "0x" + "1".repeat(40));
    OperatorStatus status = OperatorStatus.of(new ObjectMapper().readTree(page), Optional.empty());

    assertThat(status.lines(Optional.empty())).contains(line).last().asString().contains(advice);
    assertEquals(reported, status.json(Optional.empty()).get("caught_up").toString());
    assertEquals(reported.equals("false"), status.reasonNotReady().isPresent());
  }

  @Test
  void aFailedCheckIsSomethingToDo() throws JsonProcessingException {
    String page =
        PAGE.replace(
            "0.5}",
            "0.5, \"problems\": ["
                + new HealthProblem(HealthCheck.KEY_SPACE_PENDING, "repeat it").json()
                + "]}");

    assertThat(
            OperatorStatus.of(new ObjectMapper().readTree(page), Optional.empty())
                .lines(Optional.empty()))
        .endsWith("Next:", "  node 1: repeat it");
  }
}
