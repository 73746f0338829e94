package network.wcn.app.db.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The file {@code RELEASE}, which asks the server that has a directory open to force it online. */
public record ReleaseRequest(Path directory) {
  private static final Logger log = LoggerFactory.getLogger(ReleaseRequest.class);
  private static final String NAME = "RELEASE";

  /** Makes the request. The server carries it out within about a second. */
  public void make() throws IOException {
    Files.write(directory.resolve(NAME), new byte[0]);
  }

  /** Returns whether a request is waiting that the server has not yet carried out. */
  public boolean isWaiting() {
    return Files.exists(directory.resolve(NAME));
  }

  /** Removes the request, if there is one. */
  public void withdraw() {
    try {
      Files.deleteIfExists(directory.resolve(NAME));
    } catch (IOException e) {
      log.atDebug().setCause(e).log("Could not delete the request file of wcn db release");
    }
  }
}
