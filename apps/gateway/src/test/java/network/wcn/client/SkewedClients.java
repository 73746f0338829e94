package network.wcn.client;

import java.time.Duration;
import java.util.function.Consumer;
import network.wcn.domain.operation.Operation;

/** Makes clients with a wrong clock or a hook, which the library offers to no program. */
public final class SkewedClients {
  private SkewedClients() {}

  public static WcnClient ahead(InMemoryNetwork network, Duration by) {
    return network.builder().clock(() -> network.now().plus(by).toEpochMilli() * 1_000).connect();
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
