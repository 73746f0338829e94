package network.wcn.app.network;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import network.wcn.adapter.raft.VoterDirectory;
import network.wcn.domain.membership.ContractView;

/** Opens the voter's directory in the fixture of a released machine. */
final class ReleasedVoter {
  private ReleasedVoter() {}

  /** Returns its view. Opening writes to the directory, so this uses a copy in {@code scratch}. */
  static ContractView view(Path fixture, Path scratch) throws IOException {
    try (Stream<Path> files = Files.walk(fixture.resolve("voter"))) {
      for (Path file : files.toList()) {
        Files.copy(file, scratch.resolve(fixture.relativize(file)));
      }
    }
    return VoterDirectory.export(scratch.resolve("voter")).orElseThrow().view();
  }
}
