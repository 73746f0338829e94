package network.wcn.arch.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import network.wcn.app.base.environment.BuildVersion;
import network.wcn.harness.Extended;
import network.wcn.tck.process.ChildProcess;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Extended
class VersionIT {
  @ParameterizedTest
  @CsvSource({
    "wcn-db, network.wcn.app.db.Main, --version",
    "wcn-db, network.wcn.app.db.Main, backup list -V",
    "wcn-node, network.wcn.app.node.Main, --version",
    "wcn, network.wcn.cli.Main, client get --version",
    "wcn, network.wcn.cli.Main, devnet status --version"
  })
  void everyProgramTellsItsVersion(String program, Class<?> main, String words) throws Exception {
    try (ChildProcess process = ChildProcess.start(main, words.split(" ", -1))) {
      assertEquals(0, process.awaitExit());
      assertEquals(List.of(program + " " + BuildVersion.current().text()), process.lines());
    }
  }
}
