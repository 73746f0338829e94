package network.wcn.bench.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.adapter.quic.QuicSettings;
import network.wcn.adapter.quic.library.QuicLibrary;
import network.wcn.bench.storage.DatabaseServer;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.RpcMethod;
import network.wcn.domain.api.StorageMethod;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.StorageRequest;
import network.wcn.domain.replication.StorageResponse;
import network.wcn.port.rpc.LinkSettings;
import network.wcn.port.rpc.Priority;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.wire.identity.SecretKey;
import network.wcn.wire.storage.StorageCodec;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Prints how fast one database server is with different numbers of event loops, and how busy its
 * threads are. The load generator is light: one thread, shared streams, answers are not decoded.
 *
 * <p>Runs only on Linux. {@code -Dwcn.loops=1,2,4} chooses the numbers, and {@code -Dwcn.seconds=N}
 * the time for each row, after as long to warm up.
 */
class EventLoopsBenchIT {
  private static final int SECONDS = Integer.getInteger("wcn.seconds", 5);
  private static final int CONNECTIONS = 8;
  private static final int CALLERS = 1_000;
  private static final int RECORDS = 10_000;
  private static final int VALUE_BYTES = 1_024;
  private static final double CLOCK_TICKS_PER_SECOND = 100;
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final LinkSettings LINK =
      new LinkSettings(TIMEOUT, Duration.ofMillis(100), CALLERS, TIMEOUT, Priority.HIGH);

  private final List<RecordKey> keys =
      IntStream.range(0, RECORDS)
          .<RecordKey>mapToObj(
              i -> new RecordKey.Single(new Namespace(OperatorId.ZERO, 0), Bytes.utf8("key-" + i)))
          .toList();
  private final Bytes value = randomValue();

  @Test
  void aDatabaseIsMeasuredWithEachNumberOfLoops(@TempDir Path directory) throws Exception {
    for (String loops : System.getProperty("wcn.loops", "1,2").split(",", -1)) {
      Path data = Files.createTempDirectory(directory, "data");
      try (DatabaseServer database =
              new DatabaseServer(List.of(), data, Map.of("EVENT_LOOPS", loops));
          RpcTransport transport = QuicLibrary.chosen().open(QuicSettings.of(SecretKey.random()))) {
        database.awaitServing();
        List<RpcLink> links = new ArrayList<>();
        for (int i = 0; i < CONNECTIONS; i++) {
          links.add(transport.dial(database.target("primary"), LINK));
          assertTrue(links.getLast().awaitOpen(Deadline.after(Ticker.system(), TIMEOUT)));
        }
        System.out.println("event loops: " + loops);
        ProcessHandle server = database.process().handle();
        measure(links, server, StorageMethod.SET, () -> encode(set(anyKey())));
        measure(links, server, StorageMethod.GET, () -> encode(new Operation.Get(anyKey())));
        measure(links, server, StorageMethod.GET_EXP, () -> encode(new Operation.GetExp(anyKey())));
      }
    }
  }

  private static void measure(
      List<RpcLink> links, ProcessHandle server, RpcMethod method, Supplier<Bytes> requests)
      throws IOException, InterruptedException {
    Map<String, Long> before = threadTicks(server);
    EchoLoad load = EchoLoad.measure(links, CALLERS, method, requests, SECONDS, server);
    Map<String, String> cores = new TreeMap<>();
    threadTicks(server)
        .forEach((thread, ticks) -> {
          double seconds = (ticks - before.getOrDefault(thread, 0L)) / CLOCK_TICKS_PER_SECOND;
          cores.put(thread, String.format(Locale.ROOT, "%.2f", seconds / (2 * SECONDS)));
        });
    System.out.printf(
        Locale.ROOT,
        "  %-7s %,8.0f calls/s, %4.1f us of CPU each at both ends, p99 %,d us; cores used: %s%n",
        method.name(),
        load.callsPerSecond(),
        load.cpuMicros(),
        load.p99Micros(),
        cores);
    assertEquals(0, load.failed());
    Bytes answer =
        links
            .getFirst()
            .callAndWait(method, requests.get(), Deadline.after(Ticker.system(), TIMEOUT));
    assertTrue(StorageCodec.decodeResponse(method, answer) instanceof StorageResponse.Succeeded);
  }

  /** Returns the CPU time of the server's event loops and its committer, by thread name. */
  private static Map<String, Long> threadTicks(ProcessHandle server) throws IOException {
    Map<String, Long> ticks = new TreeMap<>();
    try (Stream<Path> threads = Files.list(Path.of("/proc/" + server.pid() + "/task"))) {
      for (Path thread : threads.toList()) {
        try {
          // proc(5): the name is the second field, user and system time are the 14th and 15th.
          String[] fields = Files.readString(thread.resolve("stat")).split(" ", -1);
          if (fields[1].matches("\\((rpc-\\d+|committer)\\)")) {
            String name = fields[1].substring(1, fields[1].length() - 1);
            ticks.put(name, Long.parseLong(fields[13]) + Long.parseLong(fields[14]));
          }
        } catch (NoSuchFileException _) {
          // Some other thread has just ended.
        }
      }
    }
    return ticks;
  }

  private RecordKey anyKey() {
    return keys.get(ThreadLocalRandom.current().nextInt(keys.size()));
  }

  private Operation set(RecordKey key) {
    WallClock clock = WallClock.system();
    Expiration inAnHour = new Expiration(clock.unixSeconds() + Duration.ofHours(1).toSeconds());
    return new Operation.Set(key, value, inAnHour, new RecordVersion(clock.unixMicros()));
  }

  private static Bytes encode(Operation operation) {
    return StorageCodec.encodeRequest(StorageRequest.ofClient(operation));
  }

  private static Bytes randomValue() {
    byte[] bytes = new byte[VALUE_BYTES];
    ThreadLocalRandom.current().nextBytes(bytes);
    return Bytes.wrap(bytes);
  }
}
