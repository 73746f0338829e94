package network.wcn.domain.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DumpRowTest {
  private static final Instant BEGIN = Instant.ofEpochSecond(1_800_000_000);
  private static final Instant END = BEGIN.plusSeconds(9);
  private static final DumpRow BEGUN = DumpRow.begun("id", BEGIN);

  @Test
  void aBackupCompletesOrFailsAndOnlyACompletedOneIsDeleted() {
    assertThat(
            Stream.of(DumpStatus.values())
                .flatMap(from ->
                    Stream.of(DumpStatus.values())
                        .filter(from::mayBecome)
                        .map(to -> from + " " + to)))
        .containsExactly("IN_PROGRESS COMPLETED", "IN_PROGRESS FAILED", "COMPLETED DELETED");
    assertThrows(
        IllegalArgumentException.class,
        () -> BEGUN.become(DumpStatus.DELETED, DumpMeta.UNKNOWN, END));
  }

  @Test
  void aBackupThatEndsKeepsItsNameAndBeginning() {
    assertEquals(
        new DumpRow(
            "id",
            DumpStatus.FAILED,
            BEGUN.fileName(),
            new DumpMeta(0, 9_000, Optional.of("full")),
            BEGIN,
            END),
        BEGUN.become(DumpStatus.FAILED, DumpMeta.failed("full", 9_000), END));
    assertEquals(new DumpMeta(5, 9_000, Optional.empty()), DumpMeta.completed(5, 9_000));
  }
}
