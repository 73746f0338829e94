package network.wcn.devnet;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import network.wcn.client.Records;
import network.wcn.client.WcnClient;
import network.wcn.domain.identity.ClusterKey;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Measures the same load through the client library and through a gateway, in turn, on one devnet.
 * Each caller writes a key and reads it. {@code -Dwcn.seconds=6} is the time of each round.
 */
class GatewayBenchIT {
  private static final Duration ROUND = Duration.ofSeconds(Long.getLong("wcn.seconds", 6));
  private static final int CALLERS = 64;
  private static final int WARM_UP_ROUNDS = 2;
  private static final int ROUNDS = 3;
  private static final String VALUE = "v".repeat(100);

  private interface Caller extends AutoCloseable {
    void setAndGet(String key) throws IOException;

    @Override
    default void close() throws IOException {}
  }

  @Test
  void bothWaysAreMeasuredWithoutAWrongReply(@TempDir Path directory) throws Exception {
    try (TestDevnet network =
            new TestDevnet(directory, "--gateway", "--chain", "raft", "--voters", "1");
        WcnClient client = connectAsTheGatewayDoes(network.file())) {
      Records records = client.namespace(network.file().clientNamespaces().getFirst());
      int port = new DevnetApps(network.file()).gatewayPort().orElseThrow();
      System.out.println("operations a second   library   gateway   share");
      for (int round = 1 - WARM_UP_ROUNDS; round <= ROUNDS; round++) {
        double library = perSecond(() -> ofLibrary(records));
        double gateway = perSecond(() -> ofGateway(port));
        System.out.printf(
            "%-19s %9.0f %9.0f %5.0f %%%n",
            round < 1 ? "warm-up" : "round " + round, library, gateway, 100 * gateway / library);
      }
    }
  }

  private static WcnClient connectAsTheGatewayDoes(DevnetFile file) {
    DevnetFile.Server node = file.operators().getFirst().nodes().getFirst();
    return WcnClient.builder()
        .secretKey(file.clientSecretKey())
        .bootstrap(node.peerId() + "@" + node.address() + ":" + node.primaryPort())
        .clusterKey(ClusterKey.parse(file.encryptionKey()))
        .connect();
  }

  private static Caller ofLibrary(Records records) {
    return key -> {
      records.set(key, VALUE, Duration.ofMinutes(10));
      assertEquals(VALUE, records.getString(key).orElseThrow());
    };
  }

  private static Caller ofGateway(int port) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port);
    socket.setSoTimeout(60_000);
    return new Caller() {
      @Override
      public void setAndGet(String key) throws IOException {
        call("+OK\r\n", "SET", key, VALUE, "EX", "600");
        call(bulk(VALUE), "GET", key);
      }

      private void call(String reply, String... words) throws IOException {
        StringBuilder request = new StringBuilder("*" + words.length + "\r\n");
        List.of(words).forEach(word -> request.append(bulk(word)));
        socket.getOutputStream().write(request.toString().getBytes(US_ASCII));
        assertEquals(
            reply, new String(socket.getInputStream().readNBytes(reply.length()), US_ASCII));
      }

      @Override
      public void close() throws IOException {
        socket.close();
      }
    };
  }

  private static String bulk(String word) {
    return "$" + word.length() + "\r\n" + word + "\r\n";
  }

  private static double perSecond(Callable<Caller> newCaller) throws Exception {
    long began = System.nanoTime();
    Deadline end = Deadline.after(Ticker.system(), ROUND);
    List<Callable<Long>> callers =
        IntStream.range(0, CALLERS)
            .<Callable<Long>>mapToObj(number -> () -> run(newCaller.call(), number, end))
            .toList();
    long operations = 0;
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Long> count : threads.invokeAll(callers)) {
        operations += count.get();
      }
    }
    return operations * 1e9 / (System.nanoTime() - began);
  }

  /** Returns the number of operations. */
  private static long run(Caller caller, int number, Deadline end) throws IOException {
    try (caller) {
      long operations = 0;
      for (; !end.hasPassed(Ticker.system()); operations += 2) {
        caller.setAndGet(number + ":" + operations);
      }
      return operations;
    }
  }
}
