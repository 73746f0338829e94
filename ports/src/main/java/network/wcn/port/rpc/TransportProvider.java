package network.wcn.port.rpc;

import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.PeerId;
import network.wcn.port.metrics.Metrics;

/**
 * Adds a transport to servers, commands and clients through a jar on the class path.
 *
 * <p>They find providers with {@link ServiceLoader}, and choose by {@code WCN_TRANSPORT}. Every
 * provider that is found is instantiated and asked for its name, so both steps must be cheap.
 *
 * @see "docs/develop/adapters.md#a-transport"
 */
public interface TransportProvider {
  /**
   * Returns the value of {@code WCN_TRANSPORT} that selects this transport. It is in lower case,
   * and differs from the built-in {@code netty} and {@code kwik}.
   */
  String name();

  /**
   * Returns a new transport, which the caller closes. A process may open several.
   *
   * @param self the identity that the transport must prove to its peers
   * @param secretKey that identity's 32-byte Ed25519 secret key; never log it
   */
  RpcTransport open(PeerId self, Bytes secretKey, Metrics metrics);

  /** Returns the providers on the class path. */
  static List<TransportProvider> installed() {
    return ServiceLoader.load(TransportProvider.class).stream()
        .map(ServiceLoader.Provider::get)
        .toList();
  }

  /** Returns the provider with this name; none for a built-in transport. */
  static Optional<TransportProvider> named(String name) {
    return installed().stream().filter(each -> each.name().equalsIgnoreCase(name)).findFirst();
  }
}
