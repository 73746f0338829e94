package network.wcn.app.base.http;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;

/** The port for health checks and metrics: pages that are read with GET, on all addresses. */
public final class HttpPort implements AutoCloseable {
  private final Map<String, Supplier<HttpReply>> routes;
  private final Set<String> localPaths;
  private final Function<String, Optional<Supplier<HttpReply>>> otherRoutes;
  private final HttpServer server;

  private HttpPort(
      int port,
      Map<String, Supplier<HttpReply>> routes,
      Set<String> localPaths,
      Function<String, Optional<Supplier<HttpReply>>> otherRoutes)
      throws IOException {
    this.otherRoutes = otherRoutes;
    this.routes = Map.copyOf(routes);
    this.localPaths = Set.copyOf(localPaths);
    this.server = new HttpServer("http", new InetSocketAddress(port), this::reply);
  }

  /**
   * Starts serving {@code routes}. The paths in {@code localPaths} are served to loopback clients
   * only.
   *
   * @throws IOException if the port cannot be bound
   */
  public static HttpPort open(
      int port, Map<String, Supplier<HttpReply>> routes, Set<String> localPaths)
      throws IOException {
    return open(port, routes, localPaths, _ -> Optional.empty());
  }

  /** Starts serving {@code routes}, and looks up all other paths in {@code otherRoutes}. */
  public static HttpPort open(
      int port,
      Map<String, Supplier<HttpReply>> routes,
      Set<String> localPaths,
      Function<String, Optional<Supplier<HttpReply>>> otherRoutes)
      throws IOException {
    return new HttpPort(port, routes, localPaths, otherRoutes);
  }

  public int port() {
    return server.port();
  }

  HttpReply reply(HttpRequest request) {
    if (request.path().equals("/")
        && isFromBrowser(request)
        && reply(request.sender(), request.method(), HealthRoutes.STATUS_PAGE).isOk()) {
      // The location is relative, so that it also works below the path prefix of a proxy.
      return HttpReply.text(302, "").withHeader("Location", "." + HealthRoutes.STATUS_PAGE);
    }
    return reply(request.sender(), request.method(), request.path());
  }

  /** Some HTTP libraries ask for {@code text/html} by default, but only browsers ask for XHTML. */
  private static boolean isFromBrowser(HttpRequest request) {
    return request.header("Accept").orElse("").contains("application/xhtml+xml");
  }

  HttpReply reply(InetAddress sender, String method, String path) {
    Supplier<HttpReply> route =
        Optional.ofNullable(routes.get(path)).or(() -> otherRoutes.apply(path)).orElse(null);
    if (route == null) {
      return HttpReply.text(404, "");
    }
    if (!method.equals("GET") && !method.equals("HEAD")) {
      return HttpReply.text(405, "").withHeader("Allow", "GET, HEAD");
    }
    if (localPaths.contains(path) && !sender.isLoopbackAddress()) {
      return HttpReply.text(403, "only for requests from this machine\n");
    }
    return route.get();
  }

  /** Stops answering and frees the port; a second call does nothing. */
  @Override
  public void close() {
    server.close();
  }
}
