package network.wcn.app.base.doctor;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.net.DatagramSocket;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.environment.Problem;
import network.wcn.app.base.health.HealthCheck;
import network.wcn.app.base.health.HealthProblem;
import network.wcn.app.base.http.HttpPage;
import network.wcn.app.base.input.InputException;
import network.wcn.app.base.lifecycle.Lockdown;
import network.wcn.app.base.memory.MemoryBudget;
import network.wcn.app.base.metrics.PrometheusText;

/**
 * The {@code doctor} checks that nodes and databases share: hardware, kernel limits, settings, the
 * permissions of secret files, and ports.
 *
 * @see "docs/operate/troubleshooting.md"
 */
public final class MachineChecks {
  private static final int MIN_OPEN_FILES = 65_536;
  private static final int MIN_SOCKET_BUFFER_BYTES = 2_500_000;
  private static final double GIGABYTE = 1e9;

  /** The kernel keeps some of the memory for itself. */
  private static final double USABLE_MEMORY_FRACTION = 0.95;

  /** Where the packages expect settings. */
  private static final Path INSTALLED_SETTINGS = Path.of("/etc/wcn");

  private final Checkup checkup;

  public MachineChecks(Checkup checkup) {
    this.checkup = checkup;
  }

  /** Compares the machine's resources and kernel limits with the recommended values. */
  public void checkMachine(int cores, int memoryGigabytes) {
    checkup.add("Java", Checkup.Verdict.OK, Runtime.version().toString(), "");
    String system = System.getProperty("os.name");
    checkup.recommend("system", system.startsWith("Linux"), system, "use Linux");
    int availableCores = Runtime.getRuntime().availableProcessors();
    checkup.recommend(
        "cores",
        availableCores >= cores,
        Integer.toString(availableCores),
        cores + " are recommended");
    OperatingSystemMXBean bean = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    double memory = MemoryBudget.ofProcess().totalBytes() / GIGABYTE;
    checkup.recommend(
        "memory",
        memory >= USABLE_MEMORY_FRACTION * memoryGigabytes,
        String.format(Locale.ROOT, "%.1f GB", memory),
        memoryGigabytes + " GB are recommended");
    if (bean instanceof UnixOperatingSystemMXBean unix) {
      long files = unix.getMaxFileDescriptorCount();
      checkup.recommend(
          "open files",
          files >= MIN_OPEN_FILES,
          Long.toString(files),
          "allow " + MIN_OPEN_FILES + " (ulimit -n, or LimitNOFILE of systemd)");
    }
    checkSocketBuffer("UDP receive buffer", "rmem_max");
    checkSocketBuffer("UDP send buffer", "wmem_max");
  }

  private void checkSocketBuffer(String requirement, String name) {
    Path file = Path.of("/proc/sys/net/core", name);
    if (!Files.exists(file)) {
      return;
    }
    String advice = "run sysctl -w net.core." + name + "=" + MIN_SOCKET_BUFFER_BYTES;
    // The kernel returns this file's content only to the first read, and
    // Files.readString starts by reading a single byte.
    try (BufferedReader reader = Files.newBufferedReader(file)) {
      long bytes = Long.parseLong(reader.readLine());
      checkup.recommend(requirement, bytes >= MIN_SOCKET_BUFFER_BYTES, bytes + " bytes", advice);
    } catch (IOException | NumberFormatException e) {
      checkup.recommend(requirement, false, "cannot be read: " + InputException.causeOf(e), advice);
    }
  }

  /** Records the problems of the settings, and returns whether all settings are valid. */
  public boolean checkSettings(Environment environment) {
    List<Problem> problems = environment.problems();
    problems.forEach(
        problem -> checkup.require(problem.variable(), false, problem.given(), problem.advice()));
    environment.warnings().forEach(warning -> checkup.recommend("settings", false, warning, ""));
    if (problems.isEmpty()) {
      checkup.require("settings", true, "all variables are valid", "");
    }
    checkSecretFiles(environment.secretFiles());
    Lockdown lockdown = Lockdown.read(environment);
    if (lockdown.isOn()) {
      checkup.require("lockdown", false, lockdown.message(), "");
    }
    return problems.isEmpty();
  }

  private void checkSecretFiles(List<Path> secretFiles) {
    List<Path> exposed = new ArrayList<>();
    try (Stream<Path> installed =
        Files.isReadable(INSTALLED_SETTINGS) ? Files.walk(INSTALLED_SETTINGS) : Stream.empty()) {
      Stream.concat(secretFiles.stream(), installed.filter(Files::isRegularFile))
          .filter(MachineChecks::isOpenToOthers)
          .forEach(exposed::add);
    } catch (IOException | UncheckedIOException e) {
      checkup.recommend("files with secrets", false, "cannot be checked: " + e, "run this as root");
      return;
    }
    checkup.recommend(
        "files with secrets",
        exposed.isEmpty(),
        exposed.isEmpty() ? "not readable by other users" : "others can read " + exposed,
        "run chmod 600 on them");
  }

  private static boolean isOpenToOthers(Path file) {
    try {
      Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
      return permissions.contains(PosixFilePermission.GROUP_READ)
          || permissions.contains(PosixFilePermission.OTHERS_READ);
    } catch (IOException | UnsupportedOperationException _) {
      // A missing file is already reported as a settings problem.
      return false;
    }
  }

  /**
   * Checks that the ports are free or held by the running server. Returns whether it is running.
   */
  public boolean checkPorts(int metricsPort, int... udpPorts) {
    boolean isRunning = isServing(metricsPort);
    List<String> taken = isRunning ? List.of() : takenPorts(metricsPort, udpPorts);
    checkup.require(
        "ports",
        taken.isEmpty(),
        isRunning
            ? "in use by the running server"
            : taken.isEmpty() ? "free" : String.join(", ", taken) + " cannot be opened",
        "stop the program that is using them, or choose other ports");
    return isRunning;
  }

  /** Returns those of the ports that cannot be bound, such as "UDP 3000". */
  public static List<String> takenPorts(int tcpPort, int... udpPorts) {
    List<String> taken = new ArrayList<>();
    if (!isFree(() -> new ServerSocket(tcpPort))) {
      taken.add("TCP " + tcpPort);
    }
    for (int port : udpPorts) {
      if (!isFree(() -> new DatagramSocket(port))) {
        taken.add("UDP " + port);
      }
    }
    return taken;
  }

  private static boolean isServing(int metricsPort) {
    return HttpPage.getLocal(metricsPort, "/ping", HttpPage.TIMEOUT)
        .filter(page -> page.body().toUtf8().equals("pong"))
        .isPresent();
  }

  private static boolean isFree(Callable<AutoCloseable> port) {
    try (AutoCloseable _ = port.call()) {
      return true;
    } catch (Exception _) {
      return false;
    }
  }

  /**
   * Runs every {@link HealthCheck} on this machine's server with that port. Finds nothing if it is
   * not running.
   */
  public static List<HealthProblem> problemsOfServer(int metricsPort) {
    return HttpPage.getLocal(metricsPort, "/metrics", HttpPage.TIMEOUT)
        .map(page -> HealthCheck.run(new PrometheusText(page.body().toUtf8())))
        .orElse(List.of());
  }
}
