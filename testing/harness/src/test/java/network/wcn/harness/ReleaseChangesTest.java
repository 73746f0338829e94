package network.wcn.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Extended
class ReleaseChangesTest {
  @TempDir Path checkout;

  private void run(String script) throws IOException, InterruptedException {
    String commit = "commit() { git add .; git -c user.name=a -c user.email=a@b commit -qm a; }; ";
    Process shell =
        new ProcessBuilder("bash", "-ec", commit + script)
            .directory(checkout.toFile())
            .redirectErrorStream(true)
            .start();
    String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(shell.waitFor()).as(output).isZero();
  }

  @Test
  void commitsEditsDeletionsAndNewFilesSinceTheLatestReleaseAreChanges() throws Exception {
    run(
        """
        release() { echo "| $1 | $(git rev-parse HEAD) |" >>docs/reference/compatibility.md; }
        git init -q; mkdir -p docs/reference same lost; touch earlier edited same/a lost/a
        commit; release 0.1.0
        echo new >earlier
        commit; release 0.2.0
        touch committed sameness; rm lost/a
        commit
        echo new >edited; touch added
        """);

    assertThat(Stream.of("earlier", "same", "same/a", "committed", "lost", "edited", "added"))
        .filteredOn(ReleaseChanges.of(checkout)::includes)
        .containsExactly("committed", "lost", "edited", "added");
  }

  @Test
  void everythingHasChangedIfTheReleaseIsNotInTheHistory() throws Exception {
    run(
        """
        git init -q; mkdir -p docs/reference; touch same
        echo '| 0.1.0 | abcdef123 |' >docs/reference/compatibility.md; commit
        """);

    assertThat(ReleaseChanges.of(checkout).includes("same")).isTrue();
  }
}
