package network.wcn.app.node.service.repair;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.io.IOException;
import network.wcn.app.base.doctor.Checkup;
import org.junit.jupiter.api.Test;

class RepairAdviceTest {
  private static RepairAdvice of(String repair) throws IOException {
    return new RepairAdvice(new ObjectMapper().readTree(repair.replace('\'', '"')));
  }

  @Test
  void aNodeOfAnOlderReleaseIsNotWaitedFor() {
    assertThat(new RepairAdvice(MissingNode.getInstance()).catchUpProgress()).isEmpty();
  }

  @Test
  void aCatchUpShowsItsProgressAndWhatBlocksIt() throws IOException {
    RepairAdvice advice =
        of(
            "{'caught_up': false, 'compared_records': 5000, 'fetched_records': 7,"
                + " 'peers': [{'name': 'b', 'problem': 'it cannot be reached'}, {'name': 'c'}]}");

    assertThat(advice.catchUpProgress())
        .contains(
            "catching up on missed writes (5,000 records compared, 7 fetched; b: it cannot be reached)");
  }

  @Test
  void besideTheReferenceTheDoctorSaysThatMissedWritesAreUnknownAndWhy() throws IOException {
    RepairAdvice advice =
        of(
            "{'caught_up': null, 'unknown_reason': 'legacy_peers', 'peers': [{'name': 'b', 'state':"
                + " 'ok'}, {'name': 'c', 'state': 'legacy'}, {'name': 'd', 'state': 'legacy'}]}");
    Checkup checkup = new Checkup();

    advice.examine(checkup, "");

    assertThat(advice.catchUpProgress()).as("there is nothing to wait for").isEmpty();
    assertThat(checkup.findings())
        .singleElement()
        .asString()
        .startsWith("WARN")
        .contains("unknown whether writes were missed", "the reference", ": c, d;");
  }

  @Test
  void aReplicaThatHoldsUpGcIsNamedWithTheCostAndTheCommands() throws IOException {
    RepairAdvice advice =
        of(
            "{'held_bytes': 4200000, 'peers': [{'name': 'b', 'state': 'ok'},"
                + " {'name': 'c', 'state': 'holds_up_gc', 'missed_rounds': 13}]}");

    assertThat(advice.adviceOnLaggingReplicas())
        .singleElement()
        .asString()
        .contains("waiting for c", "5 MB", "wcn network replace", "wcn network remove");
  }
}
