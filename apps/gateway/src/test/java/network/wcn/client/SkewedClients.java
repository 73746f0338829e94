package network.wcn.client;

import java.time.Duration;

/** Makes clients with a wrong clock, which the library offers to no program. */
public final class SkewedClients {
  private SkewedClients() {}

  public static WcnClient ahead(InMemoryNetwork network, Duration by) {
    return network.builder().clock(() -> network.now().plus(by).toEpochMilli() * 1_000).connect();
  }
}
