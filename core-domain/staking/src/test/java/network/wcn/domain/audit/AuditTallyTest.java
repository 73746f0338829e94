package network.wcn.domain.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import org.junit.jupiter.api.Test;

class AuditTallyTest {
  private static AuditTally tally(int answered, int failed) {
    return new AuditTally(answered, failed, Map.of(), List.of());
  }

  @Test
  void oneFailureCostsSomethingInAFullWeekAndLittleInAShortOne() {
    assertThat(tally(40_320, 1).failedBps()).isOne();
    assertThat(tally(1, 1).failedBps()).isEqualTo(100);
  }

  @Test
  void onlyTheMostFrequentSuspectExcusesFailures() {
    var first = new AuditTally(100, 6, Map.of(1, 4, 2, 1), List.of());
    var second = new AuditTally(100, 4, Map.of(2, 2), List.of());

    assertThat(first.plus(second).counted()).isEqualTo(6);
  }

  @Test
  void oneOracleOfThreeNeitherAccusesNorAcquits() {
    assertThat(AuditTally.agreedFailedBps(List.of(tally(100, 100), tally(100, 0), tally(100, 0))))
        .isZero();
    assertThat(AuditTally.agreedFailedBps(List.of(tally(100, 0), tally(100, 9), tally(100, 11))))
        .isEqualTo(900);
  }

  @Test
  void theOnlyOracleOfThreeWithAuditsCannotAccuse() {
    assertThat(
            AuditTally.agreedFailedBps(List.of(tally(100, 100), AuditTally.NONE, AuditTally.NONE)))
        .isZero();
    assertThat(AuditTally.agreedFailedBps(List.of(tally(100, 100), tally(100, 9), AuditTally.NONE)))
        .isEqualTo(900);
  }

  @Test
  void oneOfTwoOraclesDoesNotVoteWithoutAudits() {
    assertThat(AuditTally.agreedFailedBps(List.of(AuditTally.NONE, tally(100, 9)))).isEqualTo(900);
  }

  @Test
  void countsThatContradictEachOtherAreRefused() {
    var example = new FailedAudit(Audit.Fault.MISSING, Namespace.SHARED, Bytes.empty(), 1, 2);

    assertThrows(IllegalArgumentException.class, () -> new AuditTally(1, 2, Map.of(), List.of()));
    assertThrows(
        IllegalArgumentException.class, () -> new AuditTally(5, 1, Map.of(3, 2), List.of()));
    assertThrows(
        IllegalArgumentException.class, () -> new AuditTally(5, 0, Map.of(), List.of(example)));
  }
}
