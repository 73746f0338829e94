package network.wcn.client;

import java.time.Duration;
import java.util.function.Consumer;
import network.wcn.domain.operation.Operation;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;

/** Makes clients with a wrong clock or a hook, which the library offers to no program. */
public final class SkewedClients {
  private SkewedClients() {}

  public static WcnClient ahead(InMemoryNetwork network, Duration by) {
    return network.builder().clock(() -> network.now().plus(by).toEpochMilli() * 1_000).connect();
  }

  /** Returns a client whose clocks stand still, as those of a paused virtual machine do. */
  public static WcnClient paused(InMemoryNetwork network) {
    long unixMicros = network.now().toEpochMilli() * 1_000;
    class StoppedClock implements WallClock, Ticker {
      @Override
      public long unixMicros() {
        return unixMicros;
      }

      @Override
      public long nanos() {
        return 0;
      }
    }
    return network.builder().clock(new StoppedClock()).connect();
  }

  /** Returns a client that calls {@code before} on the caller's thread before each operation. */
  public static WcnClient intercepted(InMemoryNetwork network, Consumer<Operation> before) {
    WcnClient client = network.connect();
    client
        .dispatcher()
        .listeners()
        .setInterceptor((operation, begin) -> {
          before.accept(operation);
          return begin.get();
        });
    return client;
  }
}
