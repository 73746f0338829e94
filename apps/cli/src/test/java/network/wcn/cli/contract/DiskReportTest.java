package network.wcn.cli.contract;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DiskReportTest {
  private static DiskReport report(String json) throws IOException {
    return new DiskReport(new ObjectMapper().readTree(json));
  }

  @Test
  void itShowsWhatUsesTheDiskAndWhenThatIsFull() throws IOException {
    DiskReport disk =
        report(
            """
            {"disk_bytes": 10e9, "free_bytes": 4e9, "stored_bytes": 1e9, "backup_bytes": 2e9,
             "writable_bytes": 4.4e9, "full_in_seconds": 900000, "backed_up_at": 0, "backup_failing": true}
            """);

    assertEquals(
        "a 1.0 GB 2.0 GB 3.0 GB 4.4 GB 10 days none yet",
        DiskReport.table(Map.of("a", disk)).get(1).replaceAll(" +", " "));
    assertTrue(disk.advice().isPresent());
  }

  @Test
  void aDatabaseOfAnOlderReleaseHasNoRow() throws IOException {
    assertEquals(List.of(), DiskReport.table(Map.of("a", report("{\"stored_bytes\": 1}"))));
  }
}
