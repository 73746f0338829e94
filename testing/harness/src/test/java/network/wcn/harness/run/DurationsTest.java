package network.wcn.harness.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DurationsTest {
  @Test
  void oneLongClassGetsAJvmToItself() {
    Durations durations = new Durations(new TreeMap<>(Map.of("A", 10, "B", 30, "C", 15)));

    assertThat(durations.divide(List.of("A", "B", "C", "New"), 2))
        .containsExactly(List.of("B"), List.of("A", "C", "New"));
  }

  @Test
  void aRunIsRecordedByTopLevelClassWithoutTheFastOnes(@TempDir Path directory) throws IOException {
    Files.writeString(
        directory.resolve("TEST-junit-jupiter.xml"),
        """
        <testsuite>
          <testcase classname="a.SlowIT" name="one" time="2.4"/>
          <testcase classname="a.SlowIT$Nested" name="two" time="1,002.4"/>
          <testcase classname="a.FastTest" name="three" time="0.1"/>
        </testsuite>
        """);
    Path file = directory.resolve("durations");

    Durations.of(Results.read(directory)).write(file);

    assertThat(Durations.read(file).secondsByClass()).isEqualTo(Map.of("a.SlowIT", 1_005));
  }
}
