package network.wcn.app.base.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.domain.Bytes;
import network.wcn.port.time.Ticker;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class HttpPortIT {
  /** More than the buffers of a socket hold. */
  private static final HttpReply LARGE = HttpReply.text(200, "x".repeat(8 << 20));

  private final HttpClient client = HttpClient.newHttpClient();
  private static final String ELSEWHERE = "203.0.113.7";

  private final PrometheusMetrics metrics = new PrometheusMetrics(Ticker.system());
  private final Readiness readiness = new Readiness();
  private final AtomicBoolean isResponsive = new AtomicBoolean(true);
  private HttpPort http;

  @BeforeEach
  void open() throws IOException {
    Map<String, Supplier<HttpReply>> routes =
        HealthRoutes.of(metrics, readiness, isResponsive::get);
    routes.put(
        "/broken",
        () -> {
          throw new IllegalStateException("for this test");
        });
    routes.put("/large", () -> LARGE);
    http = HttpPort.open(0, routes, Set.of("/ping"));
  }

  @AfterEach
  void close() {
    http.close();
    client.close();
  }

  private HttpResponse<String> request(String method, String path)
      throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + http.port() + path))
            .method(method, HttpRequest.BodyPublishers.noBody())
            .build();
    return client.send(request, HttpResponse.BodyHandlers.ofString());
  }

  private void assertAnswers(int status, String body, String path)
      throws IOException, InterruptedException {
    HttpResponse<String> response = request("GET", path);
    assertEquals(body, response.body());
    assertEquals(status, response.statusCode());
  }

  @Test
  void aHealthCheckMayUseHead() throws Exception {
    assertEquals(200, request("HEAD", "/health/live").statusCode());
    assertEquals(503, request("HEAD", "/health/ready").statusCode());
  }

  @Tag("liveness")
  @Test
  void theProcessSaysThatItRuns() throws Exception {
    assertAnswers(200, "Ok", "/");
    assertAnswers(200, "pong", "/ping");
  }

  private static HttpReply from(String sender, HttpPort port, String path, String authorization) {
    return port.reply(
        new network.wcn.app.base.http.HttpRequest(
            InetAddress.ofLiteral(sender),
            "GET",
            path,
            "",
            Map.of("authorization", authorization),
            Bytes.empty()));
  }

  @Test
  void aLocalPathIsForThisMachineOnly() {
    assertEquals(403, from(ELSEWHERE, http, "/ping", "").status());
    assertEquals(200, from(ELSEWHERE, http, "/", "").status());
  }

  @Test
  void statusAndNamesNeedThisMachineOrTheToken() throws IOException {
    String named =
        "a{client=\"shop\",id=\"7\"} 1\nb{key_space=\"shop\"} 1\nb{key_space=\"chat\"} 1\n";
    var access = new HttpAccess(Optional.empty(), false, Optional.of("secret"));
    try (HttpPort port =
        HttpPort.open(
            0, Map.of(), Set.of(), access, _ -> Optional.of(() -> HttpReply.text(200, named)))) {
      for (String path : List.of("/status", "/status/usage", "/status.html")) {
        assertEquals(403, from(ELSEWHERE, port, path, "Bearer guess").status());
        assertEquals(200, from(ELSEWHERE, port, path, "Bearer secret").status());
        assertEquals(200, from("127.0.0.1", port, path, "").status());
      }
      for (String path : List.of("/metrics", "/metrics/cluster")) {
        assertEquals(
            "a{client=\"\",id=\"7\"} 1\nb{key_space=\"1\"} 1\nb{key_space=\"2\"} 1\n",
            from(ELSEWHERE, port, path, "").body().toUtf8());
        assertEquals(named, from(ELSEWHERE, port, path, "Bearer secret").body().toUtf8());
      }
      assertEquals(200, from(ELSEWHERE, port, HttpAccess.VOTERS_PAGE, "").status());
    }
  }

  @Test
  void aServerOnLoopbackListensOnNoOtherAddress() throws IOException {
    var access =
        new HttpAccess(Optional.of(InetAddress.ofLiteral("127.0.0.2")), false, Optional.empty());
    try (HttpPort port = HttpPort.open(0, Map.of(), Set.of(), access, _ -> Optional.empty())) {
      new Socket(InetAddress.ofLiteral("127.0.0.1"), port.port()).close();
      new Socket(InetAddress.ofLiteral("127.0.0.2"), port.port()).close();

      assertThrows(
          ConnectException.class,
          () -> new Socket(InetAddress.ofLiteral("127.0.0.3"), port.port()).close());
    }
  }

  @Tag("metrics")
  @Test
  void metricsArePlainText() throws Exception {
    metrics.counter("calls").add(3);

    HttpResponse<String> response = request("GET", "/metrics");

    assertTrue(response.body().startsWith("# TYPE calls counter\ncalls 3\n\n"), response::body);
    assertTrue(response.body().contains("\nwcn_unready{reason=\"starting\"} 1\n"), response::body);
    assertEquals(
        Optional.of("text/plain; charset=utf-8"), response.headers().firstValue("content-type"));
  }

  @Tag("readiness")
  @Test
  void aServerThatIsNotReadySaysWhy() throws Exception {
    assertAnswers(503, "{\"ready\":false,\"reasons\":[\"starting\"]}", "/health/ready");

    readiness.set(Unready.STARTING, false);
    assertAnswers(200, "{\"ready\":true,\"reasons\":[]}", "/health/ready");

    readiness.set(Unready.DRAINING, true);
    readiness.set(Unready.ISOLATED, true);
    assertAnswers(
        503, "{\"ready\":false,\"reasons\":[\"draining\",\"isolated\"]}", "/health/ready");
  }

  @Test
  void aServerWhoseThreadsStandStillIsNotLive() throws Exception {
    assertAnswers(200, "{\"live\":true}", "/health/live");

    isResponsive.set(false);

    assertAnswers(503, "{\"live\":false}", "/health/live");
  }

  @Test
  void unknownPathsAreNotFound() throws Exception {
    assertAnswers(404, "", "/metrics/");
    assertAnswers(404, "", "/Health/live");
  }

  @Test
  void otherMethodsAreNotAllowed() throws Exception {
    assertEquals(405, request("POST", "/metrics").statusCode());
    assertEquals(405, request("DELETE", "/").statusCode());
  }

  @Test
  void aBrokenRouteAnswers500AndTheOthersGoOn() throws Exception {
    assertAnswers(500, "", "/broken");
    assertAnswers(200, "pong", "/ping");
  }

  @Test
  void whoReadsNoAnswersDoesNotStopHealthChecks() throws Exception {
    List<Socket> attackers = new ArrayList<>();
    try {
      for (int i = 0; i < 200; i++) {
        attackers.add(requestWithoutReading("/large"));
      }
      assertAnswers(200, "{\"live\":true}", "/health/live");
    } finally {
      for (Socket attacker : attackers) {
        attacker.close();
      }
    }
  }

  private Socket requestWithoutReading(String path) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), http.port());
    socket.getOutputStream().write(("GET " + path + " HTTP/1.1\r\n\r\n").getBytes(UTF_8));
    return socket;
  }

  @Test
  void whatIsNoRequestIsNotAnswered() throws Exception {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), http.port())) {
      socket.getOutputStream().write("no request at all\r\n\r\n".getBytes(StandardCharsets.UTF_8));
      assertThrows(
          IOException.class,
          () -> {
            if (socket.getInputStream().read() < 0) {
              throw new IOException("closed");
            }
          });
    }
    assertAnswers(200, "pong", "/ping");
  }

  @Test
  void aPortThatIsTakenIsAnError() {
    assertThrows(IOException.class, () -> HttpPort.open(http.port(), Map.of(), Set.of()));
  }
}
