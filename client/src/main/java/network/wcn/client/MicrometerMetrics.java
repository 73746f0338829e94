package network.wcn.client;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import network.wcn.client.OperationException.Kind;
import network.wcn.client.internal.Failures;
import network.wcn.client.internal.listener.ClientListener;
import network.wcn.client.internal.routing.Dispatcher;
import network.wcn.domain.client.AttemptFailure;
import network.wcn.domain.operation.Operation;

/**
 * Reports a client's operations, requests and connections to Micrometer. The application must
 * provide {@code io.micrometer:micrometer-core}; no other class needs it.
 *
 * <pre>{@code
 * new MicrometerMetrics(client).bindTo(registry);
 * }</pre>
 *
 * @see "client/README.md#metrics"
 */
public final class MicrometerMetrics implements MeterBinder {
  private static final String SUCCESS = "Success";

  private final WcnClient client;
  private final Tags tags;

  /** Creates untagged meters, for a registry that has only one client. */
  public MicrometerMetrics(WcnClient client) {
    this(client, Tags.empty());
  }

  /** Creates meters with {@code tags}, which distinguish several clients in one registry. */
  public MicrometerMetrics(WcnClient client, Iterable<Tag> tags) {
    this.client = client;
    this.tags = Tags.of(tags);
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    Gauge.builder("wcn.client.connections", client, WcnClient::openLinkCount)
        .description("Nodes that are currently available for requests")
        .tags(tags)
        .register(registry);
    Gauge.builder("wcn.client.in.flight", client.dispatcher(), Dispatcher::inFlightCount)
        .description("Operations in flight")
        .tags(tags)
        .register(registry);
    TimeGauge.builder(
            "wcn.client.clock.correction",
            client,
            TimeUnit.MILLISECONDS,
            of -> (double) of.clockCorrection().toMillis())
        .description("Offset of the nodes' time from this machine's clock")
        .tags(tags)
        .register(registry);
    countRoute(registry, "direct", RouteCounts::direct);
    countRoute(registry, "fallback", RouteCounts::fallback);
    countRoute(registry, "coordinator", RouteCounts::coordinator);
    FunctionCounter.builder(
            "wcn.client.forwarded", client, of -> (double) of.routeCounts().forwardedCalls())
        .description("Direct calls that were sent through another operator's node")
        .tags(tags)
        .register(registry);
    client.dispatcher().listeners().add(new Timers(registry, tags));
  }

  private void countRoute(
      MeterRegistry registry, String route, ToDoubleFunction<RouteCounts> count) {
    FunctionCounter.builder(
            "wcn.client.routes", client, of -> count.applyAsDouble(of.routeCounts()))
        .description("Operations by type of coordinator")
        .tags(tags)
        .tag("route", route)
        .register(registry);
  }

  private record Timers(MeterRegistry registry, Tags tags) implements ClientListener {
    @Override
    public void attempted(
        ClientNode node, Operation operation, Duration took, Optional<AttemptFailure> failure) {
      Timer.builder("wcn.client.requests")
          .description("Requests to single nodes, retries included")
          .tags(tags)
          .tag("node", node.address().getHostString() + ":" + node.address().getPort())
          .tag("outcome", failure.map(Failures::kindOf).map(Kind::label).orElse(SUCCESS))
          .register(registry)
          .record(took);
    }

    @Override
    public void completed(Operation operation, Duration took, Optional<Kind> failure) {
      Timer.builder("wcn.client.operations")
          .description("Operations as seen by the application")
          .tags(tags)
          .tag("operation", OperationNames.of(operation))
          .tag("outcome", failure.map(Kind::label).orElse(SUCCESS))
          .register(registry)
          .record(took);
    }
  }
}
