package network.wcn.app.network;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.wcn.tck.process.TestPorts;

/**
 * Runs the commands of the manual's pages on machines in this JVM.
 *
 * <p>Only addresses, ports and the working directory differ: 10.0.0.N becomes 127.0.0.N. An {@code
 * scp} chooses the directory from which {@code ssh ... systemctl} starts a machine.
 */
final class PageFollower implements AutoCloseable {
  private static final Pattern CODE_BLOCK = Pattern.compile("(?s)```sh\n(.*?)```");
  private static final Pattern PATH =
      Pattern.compile("(?<= )(net|again|copy|europe|all\\.wcn)(?=[ /]|$)");
  private static final Pattern COPY =
      Pattern.compile(
          "scp (?:-r )?((\\w+)/127\\.0\\.0\\.(\\d)/\\S+) root@127\\.0\\.0\\.\\3:/var/lib/wcn-server");
  private static final Pattern SERVICE =
      Pattern.compile("ssh root@127\\.0\\.0\\.(\\d) systemctl (.+) wcn-server");
  private static final Pattern PULL_SOURCE = Pattern.compile("--from 127\\.0\\.0\\.(\\d)");
  private static final int PORTS_PER_MACHINE = 100;
  private static final int METRICS_PORT_OFFSET = 12;

  private final Path directory;
  private final Map<String, LocalMachines> networksByName = new HashMap<>();
  private final Map<Integer, LocalMachines> networksByMachine = new HashMap<>();
  private final int basePort;

  /** {@code basePort} is the first port of the network {@code net}. Others reserve their own. */
  PageFollower(Path directory, int basePort) {
    this.basePort = basePort;
    this.directory = directory;
  }

  /** Returns the machines of the owner's directory with that name. */
  LocalMachines network(String name) {
    return networksByName.computeIfAbsent(name, _ -> new LocalMachines(directory.resolve(name)));
  }

  /**
   * Runs the commands of a section, except those that contain one of {@code skipped}, and returns
   * their output.
   */
  @CanIgnoreReturnValue
  String follow(String page, String heading, String... skipped) throws IOException {
    String text = Files.readString(Path.of("../../docs", page));
    int start = text.indexOf("\n## " + heading + "\n");
    assertThat(start).as("the section \"%s\" of %s", heading, page).isNotNegative();
    String section = text.substring(start + 1).split("\n## ", 2)[0];
    List<String> commands =
        CODE_BLOCK
            .matcher(section)
            .results()
            .flatMap(block -> block.group(1).strip().lines())
            .map(line -> line.replaceFirst(" #.*", "").strip())
            .filter(line -> List.of(skipped).stream().noneMatch(line::contains))
            .toList();
    assertThat(commands).as("the commands of \"%s\" in %s", heading, page).isNotEmpty();

    StringBuilder output = new StringBuilder();
    commands.forEach(command -> output.append(run(command)));
    return output.toString();
  }

  /** Runs one command, which must succeed, and returns its output. */
  @CanIgnoreReturnValue
  String run(String command) {
    String local = command.replace("10.0.0.", "127.0.0.");
    Matcher copy = COPY.matcher(local);
    if (copy.matches()) {
      assertThat(directory.resolve(copy.group(1))).as(command).exists();
      networksByMachine.put(Integer.valueOf(copy.group(3)), network(copy.group(2)));
      return "";
    }
    Matcher service = SERVICE.matcher(local);
    if (service.matches()) {
      control(Integer.parseInt(service.group(1)), service.group(2));
      return "";
    }
    assertThat(local).as("a command that this test can run").startsWith("wcn ");
    String arguments =
        PATH.matcher(withPorts(local.substring("wcn ".length())))
            .replaceAll(Matcher.quoteReplacement(directory + "/") + "$1");
    Commands.Result result = Commands.wcn("%s", arguments);
    assertThat(result.status()).as("%s%n%s%s", command, result.out(), result.err()).isZero();
    return result.out();
  }

  private void control(int machine, String action) {
    LocalMachines network =
        Objects.requireNonNull(networksByMachine.get(machine), "no directory was copied there");
    switch (action) {
      case "enable --now" -> network.start(machine);
      case "disable --now" -> network.stop(machine);
      case "restart" -> {
        network.stop(machine);
        network.start(machine);
      }
      default -> throw new AssertionError("this test cannot run systemctl " + action);
    }
  }

  private String withPorts(String arguments) {
    if (arguments.matches("network (init|restore) .*")) {
      int port =
          arguments.contains("--out net") ? basePort : TestPorts.reserve(TestPorts.MAX_COUNT);
      return arguments + " --base-port " + port;
    }
    return PULL_SOURCE
        .matcher(arguments)
        .replaceAll(source -> "$0:" + metricsPort(Integer.parseInt(source.group(1))));
  }

  private int metricsPort(int machine) {
    return basePort + (machine - 1) * PORTS_PER_MACHINE + METRICS_PORT_OFFSET;
  }

  @Override
  public void close() {
    networksByName.values().forEach(LocalMachines::close);
  }
}
