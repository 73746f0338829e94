package network.wcn.app.node.service.auth;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.wcn.app.base.environment.ConfigurationException;
import network.wcn.app.base.environment.PeerListFile;
import network.wcn.app.base.environment.Problem;
import network.wcn.app.base.input.InputException;
import network.wcn.app.node.service.Timer;
import network.wcn.domain.identity.PeerId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The clients that may use this node although the smart contract does not list them.
 *
 * <p>Some are fixed; others stand in a file, one peer ID per line, which {@link #reload} reads
 * again. Each node has a list of its own.
 */
public final class ClientList {
  private static final Logger log = LoggerFactory.getLogger(ClientList.class);

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  private final Set<PeerId> fixed;
  private final Optional<Path> file;
  private volatile Set<PeerId> listed;

  /** What went wrong at the last reading, so that it is logged once. */
  private String lastProblem = "";

  public ClientList(List<PeerId> fixed, Optional<Path> file) {
    this.fixed = Set.copyOf(fixed);
    this.file = file;
    try {
      this.listed = read();
    } catch (InputException e) {
      throw new ConfigurationException(
          List.of(new Problem("AUTHORIZED_CLIENTS_FILE", String.valueOf(e.getMessage()), "")));
    }
  }

  boolean contains(PeerId client) {
    return listed.contains(client);
  }

  int size() {
    return listed.size();
  }

  /** Reads the file again every two seconds from now on. */
  public void follow(Timer timer) {
    if (file.isPresent()) {
      // A file can block, which would stop the timer.
      timer.every(POLL_INTERVAL, () -> Thread.ofVirtual().name("client-list").start(this::reload));
    }
  }

  /** Reads the file again. If anything is wrong with it, the list stays as it was. */
  synchronized void reload() {
    try {
      Set<PeerId> next = read();
      if (!next.equals(listed)) {
        log.atInfo().addKeyValue("clients", next.size()).log("The list of clients has changed");
      }
      listed = next;
      lastProblem = "";
    } catch (InputException e) {
      if (!lastProblem.equals(e.getMessage())) {
        lastProblem = String.valueOf(e.getMessage());
        log.atWarn()
            .addKeyValue("problem", lastProblem)
            .log("The client list file is invalid or unreadable; the previous list stays in use");
      }
    }
  }

  private Set<PeerId> read() {
    Set<PeerId> clients = new HashSet<>(fixed);
    file.map(PeerListFile::read).ifPresent(clients::addAll);
    return Set.copyOf(clients);
  }
}
