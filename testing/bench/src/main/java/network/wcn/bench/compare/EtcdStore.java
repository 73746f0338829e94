package network.wcn.bench.compare;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.bench.load.Mix;
import network.wcn.bench.load.OperationKind;
import network.wcn.devnet.ProjectDirectory;

/**
 * A cluster of etcd with its default settings: no TLS, and each write is synced. A program in Go
 * loads it through etcd's own client library.
 */
final class EtcdStore implements Store {
  private static final String GENERATOR_SOURCES = "testing/bench/src/main/go/etcd-load";
  private static final Path GENERATOR = ProjectDirectory.buildDirectory().resolve("etcd-load");

  private final Workplace place;
  private final int basePort;
  private final List<ProcessHandle> members = new ArrayList<>();

  private EtcdStore(Workplace place, int basePort) {
    this.place = place;
    this.basePort = basePort;
  }

  /** Builds the load generator, which takes a minute the first time. */
  static void buildGenerator(Workplace place) throws IOException, InterruptedException {
    String _ =
        place.run(
            new ProcessBuilder("go", "build", "-buildvcs=false", "-o", GENERATOR.toString())
                .directory(ProjectDirectory.root().resolve(GENERATOR_SOURCES).toFile()));
  }

  /** Starts the members. The client waits until they have a leader. */
  static EtcdStore start(Workplace place, String program, int basePort) throws IOException {
    EtcdStore store = new EtcdStore(place, basePort);
    for (int member = 0; member < Comparison.REPLICAS; member++) {
      store.members.add(place.startServer(name(member), store.command(program, member)));
    }
    return store;
  }

  private ProcessBuilder command(String program, int member) {
    return new ProcessBuilder(
        program,
        "--name=" + name(member),
        "--data-dir=" + place.resolve(name(member)),
        "--initial-cluster=" + ofAll(each -> name(each) + "=" + peerUrl(each)),
        "--listen-peer-urls=" + peerUrl(member),
        "--initial-advertise-peer-urls=" + peerUrl(member),
        "--listen-client-urls=" + clientUrl(member),
        "--advertise-client-urls=" + clientUrl(member));
  }

  private static String name(int member) {
    return "member-" + member;
  }

  private String peerUrl(int member) {
    return "http://127.0.0.1:" + (basePort + member);
  }

  private String clientUrl(int member) {
    return peerUrl(Comparison.REPLICAS + member);
  }

  private static String ofAll(IntFunction<String> ofMember) {
    return IntStream.range(0, Comparison.REPLICAS)
        .mapToObj(ofMember)
        .collect(Collectors.joining(","));
  }

  @Override
  public List<ProcessHandle> processes() {
    return List.copyOf(members);
  }

  @Override
  public Outcome fill(Load load) throws IOException, InterruptedException {
    return generate(load, "-fill");
  }

  @Override
  public Outcome run(Load load, Duration duration) throws IOException, InterruptedException {
    return generate(load, "-duration=" + duration.toMillis() + "ms", "-callers=" + load.callers());
  }

  /** Lets callers add to one key, by transactions. */
  Outcome count(int callers, Duration duration) throws IOException, InterruptedException {
    return generate(
        Stream.of("-count", "-duration=" + duration.toMillis() + "ms", "-callers=" + callers));
  }

  private Outcome generate(Load load, String... options) throws IOException, InterruptedException {
    return generate(
        Stream.concat(
            Stream.of(options),
            Stream.of(
                "-keys=" + load.mix().keys().records(),
                "-reads=" + load.mix().percents().getOrDefault(OperationKind.GET, 0),
                "-value-size=" + Mix.VALUE_BYTES)));
  }

  private Outcome generate(Stream<String> options) throws IOException, InterruptedException {
    ProcessBuilder command =
        new ProcessBuilder(GENERATOR.toString(), "-endpoints=" + ofAll(this::clientUrl));
    options.forEach(command.command()::add);
    return new ObjectMapper().readValue(place.run(command), Outcome.class);
  }

  @Override
  public void close() {}
}
