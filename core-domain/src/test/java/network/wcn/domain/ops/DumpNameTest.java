package network.wcn.domain.ops;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DumpNameTest {
  @Test
  void aDumpIsNamedAfterItsTime() {
    assertEquals(
        "wcn_db_2025-09-18T04-05-06-007Z.dump",
        DumpName.at(Instant.parse("2025-09-18T04:05:06.007Z")));
  }

  @Test
  void aNameTellsItsTimeUnlessTheFileWasRenamed() {
    Instant time = Instant.parse("2025-09-18T12:00:00.123Z");

    assertEquals(Optional.of(time), DumpName.timeOf(DumpName.at(time)));
    assertEquals(Optional.empty(), DumpName.timeOf("old.dump"));
    assertEquals(Optional.empty(), DumpName.timeOf("wcn_db_monday.dump"));
  }
}
