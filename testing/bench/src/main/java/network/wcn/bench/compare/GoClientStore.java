package network.wcn.bench.compare;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import network.wcn.bench.load.Mix;
import network.wcn.bench.load.OperationKind;
import network.wcn.devnet.ProjectDirectory;

/**
 * Running servers whose load comes from a Go program, which uses the usual client library of their
 * protocol.
 *
 * @param protocol {@code etcd}, {@code redis} or {@code cql}
 */
record GoClientStore(
    Workspace place, List<ProcessHandle> processes, String protocol, List<String> endpoints)
    implements Store {
  private static final String GENERATOR_SOURCES = "testing/bench/src/main/go/load";
  private static final Path GENERATOR = ProjectDirectory.buildDirectory().resolve("load");

  /** Builds the load generator, which takes a minute the first time. */
  static void buildGenerator(Workspace place) throws IOException, InterruptedException {
    String _ =
        place.run(
            new ProcessBuilder("go", "build", "-buildvcs=false", "-o", GENERATOR.toString())
                .directory(ProjectDirectory.root().resolve(GENERATOR_SOURCES).toFile()));
  }

  @Override
  public Outcome fill(Load load) throws IOException, InterruptedException {
    return generate(load, "-fill");
  }

  @Override
  public Outcome run(Load load, Duration duration) throws IOException, InterruptedException {
    return generate(
        load,
        "-duration=" + duration.toMillis() + "ms",
        "-callers=" + load.callers(),
        "-lock=" + load.isLocks(),
        "-script=" + (load == Load.SCRIPTS_100),
        "-endless-scripts=" + (load == Load.READS_BESIDE_SCRIPTS));
  }

  /** Runs callers that increment one shared key in transactions. */
  Outcome runIncrements(int callers, Duration duration) throws IOException, InterruptedException {
    return generate(
        Stream.of("-count", "-duration=" + duration.toMillis() + "ms", "-callers=" + callers));
  }

  private Outcome generate(Load load, String... options) throws IOException, InterruptedException {
    Mix.Keys keys = load.mix().keys();
    return generate(
        Stream.concat(
            Stream.of(options),
            Stream.of(
                "-keys=" + (load.hasMaps() ? keys.maps() : keys.records()),
                "-fields=" + keys.fields(),
                "-reads="
                    + (load.isOnlyReads()
                        ? 100
                        : load.mix().percents().getOrDefault(OperationKind.GET, 0)),
                "-value-size=" + Mix.VALUE_BYTES)));
  }

  private Outcome generate(Stream<String> options) throws IOException, InterruptedException {
    ProcessBuilder command =
        new ProcessBuilder(
            GENERATOR.toString(),
            "-protocol=" + protocol,
            "-endpoints=" + String.join(",", endpoints));
    options.forEach(command.command()::add);
    return new ObjectMapper().readValue(place.run(command), Outcome.class);
  }

  @Override
  public void close() {}
}
