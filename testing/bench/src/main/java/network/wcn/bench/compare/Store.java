package network.wcn.bench.compare;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** The running servers of a {@link Contender}, and the client that loads them. */
interface Store extends AutoCloseable {
  /** Returns the servers, without the client. */
  List<ProcessHandle> processes();

  /** Writes the records that {@code load} asks for, and returns how that went. */
  Outcome fill(Load load) throws IOException, InterruptedException;

  Outcome run(Load load, Duration duration) throws IOException, InterruptedException;

  /** Closes the client. The {@link Workplace} ends the servers. */
  @Override
  void close();
}
