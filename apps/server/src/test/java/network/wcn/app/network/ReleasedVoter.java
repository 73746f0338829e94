package network.wcn.app.network;

import java.io.IOException;
import java.nio.file.Path;
import network.wcn.adapter.raft.VoterDirectory;
import network.wcn.domain.membership.ContractView;
import network.wcn.harness.Directories;

/** Opens the voter's directory in the fixture of a released machine. */
final class ReleasedVoter {
  private ReleasedVoter() {}

  /** Returns its view. Opening writes to the directory, so this uses a copy in {@code scratch}. */
  static ContractView view(Path fixture, Path scratch) throws IOException {
    Directories.copy(fixture.resolve("voter"), scratch.resolve("voter"));
    return VoterDirectory.export(scratch.resolve("voter")).orElseThrow().view();
  }
}
