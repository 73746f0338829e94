package network.wcn.app.voter.wiring;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import network.wcn.adapter.raft.ViewBackup;
import network.wcn.adapter.raft.Voter;
import network.wcn.adapter.raft.VoterConfig;
import network.wcn.adapter.raft.VoterDirectory;
import network.wcn.port.metrics.Metrics;

/** Opens a voter's directory and ports with the Raft adapter. */
public final class RaftVoter {
  private RaftVoter() {}

  /** Prepares the directory of one of the first voters of a new group. */
  public static void init(VoterConfig config) throws IOException {
    VoterDirectory.init(config);
  }

  /** Starts a voter, which the caller closes. */
  public static Voter start(VoterConfig config, Voter.Listener listener, Metrics metrics)
      throws IOException {
    return Voter.start(config, listener, metrics);
  }

  /** Returns the newest view in a voter's directory, if it has one. */
  public static Optional<ViewBackup> export(Path directory) throws IOException {
    return VoterDirectory.export(directory);
  }
}
