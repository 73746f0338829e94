package network.wcn.bench.transport;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import network.wcn.bench.load.ResourceUse;
import network.wcn.domain.Bytes;
import network.wcn.domain.api.StorageMethod;
import network.wcn.port.rpc.CallOutcome;
import network.wcn.port.rpc.LinkException;
import network.wcn.port.rpc.RpcLink;
import network.wcn.port.time.Deadline;
import network.wcn.port.time.Ticker;
import org.HdrHistogram.Histogram;

/**
 * Measures how fast a server answers callers that make one call after the other.
 *
 * @param cpuMicros CPU time of both ends for each call
 * @param failed calls without an answer
 */
record EchoLoad(
    double callsPerSecond, double cpuMicros, long p50Micros, long p99Micros, long failed) {
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  /** Makes calls of {@code requestBytes} for {@code seconds}, after as long to warm up. */
  static EchoLoad measure(
      RpcLink link, int callers, int requestBytes, int seconds, ProcessHandle server)
      throws InterruptedException {
    Bytes request = Bytes.wrap(new byte[requestBytes]);
    Run run = new Run(request);
    for (int i = 0; i < callers; i++) {
      run.new Caller(link).call();
    }
    pause(seconds);
    List<ProcessHandle> processes = List.of(server, ProcessHandle.current());
    run.clear();
    ResourceUse before = ResourceUse.of(processes);
    long begun = Ticker.system().nanos();
    pause(seconds);
    double cpu = ResourceUse.of(processes).cpuMicrosSince(before);
    double elapsed = (Ticker.system().nanos() - begun) / 1e9;
    return run.end(elapsed, cpu);
  }

  private static void pause(int seconds) throws InterruptedException {
    var _ = new CountDownLatch(1).await(seconds, TimeUnit.SECONDS);
  }

  /** What the callers share; answers come on the transport's event thread. */
  private static final class Run {
    private final Bytes request;
    private final Histogram micros = new Histogram(3);
    private long failed;
    private boolean isOver;

    Run(Bytes request) {
      this.request = request;
    }

    synchronized void clear() {
      micros.reset();
      failed = 0;
    }

    synchronized EchoLoad end(double seconds, double cpu) {
      isOver = true;
      long calls = micros.getTotalCount();
      return new EchoLoad(
          calls / seconds,
          cpu / Math.max(1, calls),
          micros.getValueAtPercentile(50),
          micros.getValueAtPercentile(99),
          failed);
    }

    /** Takes the end of a call; returns whether to make another one. */
    synchronized boolean took(long nanos, boolean isAnswered) {
      if (isAnswered) {
        micros.recordValue(TimeUnit.NANOSECONDS.toMicros(nanos));
      } else {
        failed++;
      }
      return !isOver;
    }

    private final class Caller implements CallOutcome {
      private final RpcLink link;
      private long begunNanos;

      Caller(RpcLink link) {
        this.link = link;
      }

      void call() {
        begunNanos = Ticker.system().nanos();
        link.call(StorageMethod.GET, request, Deadline.after(Ticker.system(), PATIENCE), this);
      }

      @Override
      public void answered(Bytes response) {
        ended(true);
      }

      @Override
      public void failed(LinkException fault) {
        ended(false);
      }

      private void ended(boolean isAnswered) {
        if (took(Ticker.system().nanos() - begunNanos, isAnswered)
            && (isAnswered || link.isOpen())) {
          call();
        }
      }
    }
  }
}
