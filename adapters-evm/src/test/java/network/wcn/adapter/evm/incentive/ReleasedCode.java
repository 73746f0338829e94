package network.wcn.adapter.evm.incentive;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import network.wcn.domain.Bytes;

/** The contracts of earlier releases, which the tests of the commands also use. */
enum ReleasedCode {
  RELEASE_0_4_0("218232fd"),
  RELEASE_0_5_0("b1a2c68c");

  private final String commit;

  ReleasedCode(String commit) {
    this.commit = commit;
  }

  Bytes creationCode(String contract) {
    Path file = Path.of("../apps/cli/src/test/resources/contracts-" + commit, contract + ".hex");
    try {
      return Bytes.fromHex(Files.readString(file).strip());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
