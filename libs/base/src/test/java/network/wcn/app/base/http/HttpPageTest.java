package network.wcn.app.base.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HttpPageTest {
  private static URI pageAt(int port) {
    return URI.create("http://127.0.0.1:" + port + "/page");
  }

  @Test
  void anAnswerThatIsTooLongIsRefused() throws IOException {
    try (HttpPort port =
        HttpPort.open(0, Map.of("/page", () -> HttpReply.text(200, "four")), Set.of())) {
      URI page = pageAt(port.port());

      assertThat(HttpPage.getWithin(page, Duration.ofMinutes(1), 4).body().toUtf8())
          .isEqualTo("four");
      assertThatThrownBy(() -> HttpPage.getWithin(page, Duration.ofMinutes(1), 3))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("more than 3 bytes");
    }
  }

  @Test
  void anAnswerThatDoesNotEndIsGivenUp() throws IOException {
    try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThatThrownBy(
              () -> HttpPage.getWithin(pageAt(silent.getLocalPort()), Duration.ofMillis(1), 4))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("did not end");
    }
  }
}
