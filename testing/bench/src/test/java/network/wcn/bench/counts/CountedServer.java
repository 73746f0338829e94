package network.wcn.bench.counts;

import com.sun.management.ThreadMXBean;
import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.management.remote.JMXConnector;
import javax.management.remote.JMXConnectorFactory;
import javax.management.remote.JMXServiceURL;
import network.wcn.app.base.http.HttpPage;
import network.wcn.app.base.metrics.PrometheusText;

/**
 * Reads the counters of one running {@code wcn server} from the JVM, the kernel and its metrics.
 */
final class CountedServer implements AutoCloseable {
  private static final Pattern WAITS = Pattern.compile("(?m)^voluntary_ctxt_switches:\\s*(\\d+)");

  private final long pid;
  private final int metricsPort;
  private final JMXConnector connector;
  private final ThreadMXBean threads;

  @SuppressWarnings("BanJNDI") // The address comes from the test's own child process.
  CountedServer(long pid, int metricsPort) throws IOException, AttachNotSupportedException {
    this.pid = pid;
    this.metricsPort = metricsPort;
    VirtualMachine jvm = VirtualMachine.attach(Long.toString(pid));
    try {
      this.connector =
          JMXConnectorFactory.connect(new JMXServiceURL(jvm.startLocalManagementAgent()));
      this.threads =
          ManagementFactory.getPlatformMXBean(
              connector.getMBeanServerConnection(), ThreadMXBean.class);
    } finally {
      jvm.detach();
    }
  }

  long pid() {
    return pid;
  }

  long allocatedBytes() {
    return threads.getTotalThreadAllocatedBytes();
  }

  /** Returns the CPU time of the database's committer thread, including that in the kernel. */
  long committerCpuNanos() {
    return Stream.of(threads.getThreadInfo(threads.getAllThreadIds()))
        .filter(thread -> thread != null && thread.getThreadName().equals("committer"))
        .mapToLong(thread -> threads.getThreadCpuTime(thread.getThreadId()))
        .findAny()
        .orElseThrow();
  }

  /** Returns how often each thread has waited for a socket, the disk or another thread. */
  Map<Path, Long> wakeUpsByThread() throws IOException {
    Map<Path, Long> counts = new HashMap<>();
    try (DirectoryStream<Path> all = Files.newDirectoryStream(Path.of("/proc/" + pid + "/task"))) {
      for (Path thread : all) {
        try {
          WAITS
              .matcher(Files.readString(thread.resolve("status")))
              .results()
              .forEach(found -> counts.put(thread, Long.parseLong(found.group(1))));
        } catch (IOException _) {
          // The thread has ended.
        }
      }
    }
    return counts;
  }

  PrometheusText metrics() {
    return new PrometheusText(
        HttpPage.getLocal(metricsPort, "/metrics", Duration.ofMinutes(1))
            .orElseThrow()
            .body()
            .toUtf8());
  }

  @Override
  public void close() throws IOException {
    connector.close();
  }
}
