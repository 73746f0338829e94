package network.wcn.app.server.machine;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import network.wcn.adapter.raft.RaftClusterContract;
import network.wcn.adapter.raft.VoterAddress;
import network.wcn.domain.Bytes;
import network.wcn.port.storage.engine.FileTree;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the voters that a machine's node has learned of in a file, a URL in each line. So the node
 * still starts when none of the voters in its settings is left. Used by one thread at a time.
 */
final class KnownVoters {
  private static final Logger log = LoggerFactory.getLogger(KnownVoters.class);

  private final Path file;
  private final RaftClusterContract group;
  private List<VoterAddress> saved = List.of();

  KnownVoters(Path file, RaftClusterContract group) {
    this.file = file;
    this.group = group;
  }

  /** Lets the node ask the voters in the file, too. */
  void load() {
    try {
      if (Files.exists(file)) {
        saved = Files.readAllLines(file).stream().map(URI::create).map(VoterAddress::of).toList();
        group.alsoAsk(saved);
      }
    } catch (IOException | IllegalArgumentException e) {
      log.atWarn()
          .addKeyValue("file", file)
          .setCause(e)
          .log("Only the voters in node.env are asked");
    }
  }

  /** Writes the file if the voters have changed. */
  void save() {
    List<VoterAddress> known = group.voters();
    if (known.equals(saved)) {
      return;
    }
    try {
      FileTree.replace(
          file,
          Bytes.utf8(known.stream().map(voter -> voter + "\n").collect(Collectors.joining())));
      saved = known;
    } catch (IOException e) {
      // The database reports a disk that takes no writes.
      log.atDebug().setCause(e).log("The known voters cannot be saved");
    }
  }
}
