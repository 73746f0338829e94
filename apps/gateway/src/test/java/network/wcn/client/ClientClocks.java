package network.wcn.client;

import network.wcn.port.time.WallClock;

/** Gives tests in other packages access to the client's clock. */
public final class ClientClocks {
  private ClientClocks() {}

  public static WcnClient connect(WcnClientBuilder builder, WallClock clock) {
    return builder.clock(clock).connect();
  }
}
