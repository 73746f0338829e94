package network.wcn.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.fail;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.wcn.app.base.command.Output;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Checks what a comparison reports and keeps, with and without a failing store. */
class ComparisonTest {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final List<Contender> CONTENDERS =
      List.of(Contender.SERVER, Contender.REFERENCE, Contender.SEPARATE);

  private final StringWriter out = new StringWriter();
  private final PrintWriter standardOutput = new PrintWriter(out);
  private final Path directory;

  ComparisonTest(@TempDir Path directory) {
    this.directory = directory;
  }

  private Comparison comparison(boolean json) {
    CommandLine command = new CommandLine(CommandSpec.create()).setOut(standardOutput);
    return new Comparison(
        new Comparison.Setup(directory, 0, "", "", "", Optional.empty(), Optional.empty()),
        new Schedule(List.of(Load.RECORDS_1), SECOND, SECOND, SECOND, SECOND, 1),
        new Comparison.Clients(_ -> fail(), _ -> fail()),
        Output.of(command, json));
  }

  @Test
  void aFailingStoreDoesNotDiscardTheResultsOfTheOthers() throws Exception {
    Comparison comparison = comparison(/* json= */ true);
    comparison.run(
        CONTENDERS,
        (contender, place) -> {
          Files.createFile(place.resolve("server.log"));
          return new StartingStore(contender == Contender.REFERENCE ? Integer.MAX_VALUE : 0);
        });

    JsonNode report = new ObjectMapper().readTree(out.toString());
    assertThat(report.findValuesAsText("store")).containsExactly("server", "separate");
    assertThat(report.path("error").asText()).startsWith("reference: ").contains("set: Timeout");
    assertThat(comparison.hasFailures()).isTrue();
    assertThat(directory).isDirectoryRecursivelyContaining("glob:**/reference/server.log");
  }

  @Test
  void anUnexpectedExceptionDoesNotDiscardResultsEither() throws Exception {
    Comparison comparison = comparison(/* json= */ true);
    comparison.run(
        CONTENDERS,
        (contender, _) -> {
          if (contender == Contender.REFERENCE) {
            throw new IllegalStateException("no connection");
          }
          return new StartingStore(0);
        });

    JsonNode report = new ObjectMapper().readTree(out.toString());
    assertThat(report.findValuesAsText("store")).containsExactly("server", "separate");
    assertThat(report.path("error").asText()).startsWith("reference: ").endsWith("no connection");
  }

  @Test
  void noFurtherStoreStartsAfterStandardOutputIsClosed() {
    List<Contender> started = new ArrayList<>();
    Comparison.Starter closingOutput =
        (contender, _) -> {
          started.add(contender);
          standardOutput.close();
          return new StartingStore(0);
        };

    assertThatThrownBy(() -> comparison(/* json= */ false).run(CONTENDERS, closingOutput))
        .hasMessageStartingWith("cannot write to standard output");
    assertThat(started).containsExactly(Contender.SERVER);
  }

  @Test
  void aCompleteRunReportsNoErrorAndLeavesNoFiles() throws Exception {
    Comparison comparison = comparison(/* json= */ true);
    comparison.run(CONTENDERS, (_, _) -> new StartingStore(0));

    assertThat(new ObjectMapper().readTree(out.toString()).has("error")).isFalse();
    assertThat(comparison.hasFailures()).isFalse();
    assertThat(directory).isEmptyDirectory();
  }
}
