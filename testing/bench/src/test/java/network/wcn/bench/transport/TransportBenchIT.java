package network.wcn.bench.transport;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.wcn.adapter.quic.QuicSettings;
import network.wcn.adapter.quic.library.QuicLibrary;
import network.wcn.domain.api.Api;
import network.wcn.domain.identity.PeerId;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.LinkTarget;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.tck.process.ChildProcess;
import network.wcn.wire.identity.SecretKey;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Prints how fast the QUIC libraries are, each as client and as server. Every call has a stream of
 * its own, as in the network's protocol; with {@code -Dwcn.shared=true} all calls share one.
 *
 * <p>Takes some minutes. {@code -Dwcn.seconds=N} is the time for each number of callers, after as
 * long to warm up.
 */
class TransportBenchIT {
  private static final Pattern SERVING = Pattern.compile("^serving (\\d+) (\\S+)$");
  private static final List<Integer> CALLERS = List.of(1, 16, 100, 1_000);
  private static final int REQUEST_BYTES = 100;
  private static final int BULK_BYTES = 1 << 20;
  private static final int BULK_CALLERS = 8;
  private static final int CONNECTIONS = 100;
  private static final Duration TIME_TO_CONNECT = Duration.ofSeconds(30);
  private static final LinkSettings SETTINGS =
      new LinkSettings(
          Duration.ofSeconds(10),
          Duration.ofMillis(100),
          10_000,
          Duration.ofSeconds(10),
          Priority.HIGH);

  private static final int SECONDS = Integer.getInteger("wcn.seconds", 2);

  @ParameterizedTest
  @EnumSource
  void aClientIsMeasuredWithBothServers(QuicLibrary client) throws Exception {
    for (QuicLibrary server : QuicLibrary.values()) {
      System.out.printf("%s client, %s server%n", client, server);
      try (ChildProcess echo =
              ChildProcess.start(EchoServer.class, server.name().toLowerCase(Locale.ROOT));
          RpcTransport transport =
              client.open(
                  QuicSettings.of(SecretKey.random())
                      .withSharedStreams(Boolean.getBoolean("wcn.shared")))) {
        Matcher serving = echo.awaitLine(SERVING);
        int port = Integer.parseInt(serving.group(1));
        LinkTarget target =
            new LinkTarget(
                PeerId.parse(serving.group(2)),
                new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
                Api.DATABASE);
        call(transport, target, echo.handle());
        connect(transport, target, echo.handle());
      }
    }
  }

  private static void call(RpcTransport transport, LinkTarget target, ProcessHandle server)
      throws InterruptedException {
    try (RpcLink link = transport.dial(target, SETTINGS)) {
      awaitOpen(link);
      for (int callers : CALLERS) {
        EchoLoad load = EchoLoad.measure(link, callers, REQUEST_BYTES, SECONDS, server);
        System.out.printf(
            Locale.ROOT,
            "  %,5d callers: %,8.0f calls/s, %4.0f us of CPU each, p50 %,d us, p99 %,d us,"
                + " %d failed%n",
            callers,
            load.callsPerSecond(),
            load.cpuMicros(),
            load.p50Micros(),
            load.p99Micros(),
            load.failed());
      }
      EchoLoad bulk = EchoLoad.measure(link, BULK_CALLERS, BULK_BYTES, SECONDS, server);
      System.out.printf(Locale.ROOT, "  bulk: %.0f MiB/s each way%n", bulk.callsPerSecond());
    }
  }

  /** Opens many connections at once, and looks what they take of the server's memory. */
  private static void connect(RpcTransport transport, LinkTarget target, ProcessHandle server)
      throws IOException {
    long before = residentKib(server);
    long begun = Ticker.system().nanos();
    List<RpcLink> links = new ArrayList<>();
    for (int i = 0; i < CONNECTIONS; i++) {
      links.add(transport.dial(target, SETTINGS));
    }
    links.forEach(TransportBenchIT::awaitOpen);
    double perSecond = CONNECTIONS * 1e9 / (Ticker.system().nanos() - begun);
    long kib = (residentKib(server) - before) / CONNECTIONS;
    links.forEach(RpcLink::close);
    System.out.printf(
        Locale.ROOT, "  %.0f connections/s, %d KiB of the server's memory each%n", perSecond, kib);
  }

  private static void awaitOpen(RpcLink link) {
    assertTrue(link.awaitOpen(Deadline.after(Ticker.system(), TIME_TO_CONNECT)));
  }

  /** Returns what Linux says of a process's memory; 0 elsewhere. */
  private static long residentKib(ProcessHandle process) throws IOException {
    Path status = Path.of("/proc/" + process.pid() + "/status");
    if (!Files.exists(status)) {
      return 0;
    }
    return Files.readAllLines(status).stream()
        .filter(line -> line.startsWith("VmRSS:"))
        .map(line -> line.replaceAll("\\D", ""))
        .mapToLong(Long::parseLong)
        .sum();
  }
}
