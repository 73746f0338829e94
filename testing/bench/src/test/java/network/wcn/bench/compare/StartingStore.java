package network.wcn.bench.compare;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/** A store without servers, whose first attempts to preload records fail. */
final class StartingStore implements Store {
  private int failingFills;

  StartingStore(int failingFills) {
    this.failingFills = failingFills;
  }

  @Override
  public List<ProcessHandle> processes() {
    return List.of();
  }

  @Override
  public Outcome fill(Load load) {
    return new Outcome(1, 10, failingFills-- > 0 ? Map.of("set: Timeout", 1L) : Map.of(), 1, 2);
  }

  @Override
  public Outcome run(Load load, Duration duration) {
    return new Outcome(1, 500, Map.of(), 1, 2);
  }

  @Override
  public void close() {}
}
