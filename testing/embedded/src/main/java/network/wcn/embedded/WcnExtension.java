package network.wcn.embedded;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import network.wcn.client.Records;
import network.wcn.client.WcnClient;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Gives JUnit tests one {@link EmbeddedServer} for the whole run, started when a test first needs
 * it. It resolves these parameters:
 *
 * <ul>
 *   <li>{@link Records}: an empty namespace for each test, which its {@code BeforeEach} and {@code
 *       AfterEach} methods and its constructor share;
 *   <li>{@link WcnClient}: a client that is closed after the test;
 *   <li>{@link EmbeddedServer}: the shared server. Do not close it.
 * </ul>
 */
public final class WcnExtension implements ParameterResolver {
  private static final ExtensionContext.Namespace STORE =
      ExtensionContext.Namespace.create(WcnExtension.class);
  private static final Set<Class<?>> TYPES =
      Set.of(Records.class, WcnClient.class, EmbeddedServer.class);

  @Override
  public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
    return ExtensionContextScope.TEST_METHOD;
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return TYPES.contains(parameter.getParameter().getType());
  }

  @Override
  public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
    Class<?> type = parameter.getParameter().getType();
    EmbeddedServer server = stored(context.getRoot(), EmbeddedServer.class, EmbeddedServer::start);
    if (type == EmbeddedServer.class) {
      return server;
    }
    WcnClient client = stored(context, WcnClient.class, server::connect);
    return type == WcnClient.class
        ? client
        : stored(context, Records.class, () -> client.namespace(SecretKey.random()));
  }

  /**
   * Returns the context's value of this type, and creates it on first use. The key includes the
   * context's ID, because a JUnit store also returns the values of parent contexts.
   */
  @SuppressWarnings("deprecation") // JUnit 5 has no replacement for getOrComputeIfAbsent.
  private static <T> T stored(ExtensionContext context, Class<T> type, Supplier<T> creator) {
    return Objects.requireNonNull(
        context
            .getStore(STORE)
            .getOrComputeIfAbsent(
                Map.entry(context.getUniqueId(), type), _ -> creator.get(), type));
  }
}
