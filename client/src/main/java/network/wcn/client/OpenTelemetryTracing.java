package network.wcn.client;

import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import network.wcn.client.internal.Futures;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import org.jspecify.annotations.Nullable;

/**
 * Records an OpenTelemetry span for each operation of a client. Spans contain no keys, fields,
 * values or error messages. The application must provide {@code
 * io.opentelemetry:opentelemetry-api}; no other class needs it.
 *
 * @see "client/README.md#tracing"
 */
public final class OpenTelemetryTracing {
  private final Tracer tracer;

  private OpenTelemetryTracing(Tracer tracer) {
    this.tracer = tracer;
  }

  /** Traces the client's operations from now on. A second call replaces the first. */
  public static void install(WcnClient client, OpenTelemetry telemetry) {
    OpenTelemetryTracing tracing =
        new OpenTelemetryTracing(telemetry.getTracer("network.wcn.client"));
    Futures.propagateContextWith(task -> Context.current().wrap(task));
    client.dispatcher().listeners().setInterceptor(tracing::trace);
  }

  @SuppressWarnings("try") // The Scope variable exists only to be closed.
  private CompletableFuture<Answer> trace(
      Operation operation, Supplier<CompletableFuture<Answer>> begin) {
    Context caller = Context.current();
    String name = OperationNames.of(operation);
    Span span =
        tracer
            .spanBuilder(name)
            .setSpanKind(SpanKind.CLIENT)
            .setAttribute("db.system.name", "wcn")
            .setAttribute("db.operation.name", name)
            .startSpan();
    CompletableFuture<Answer> result = new CompletableFuture<>();
    var unused =
        begin
            .get()
            .whenComplete((answer, error) -> {
              try {
                end(span, error);
              } finally {
                // Restore the caller's context, so that operations which this result starts, such
                // as the rest of a batch, have the same parent span.
                try (Scope unusedScope = caller.makeCurrent()) {
                  boolean unusedIsFirst =
                      error == null ? result.complete(answer) : result.completeExceptionally(error);
                }
              }
            });
    return result;
  }

  private static void end(Span span, @Nullable Throwable error) {
    if (error != null) {
      Throwable cause = Futures.unwrap(error);
      span.setStatus(StatusCode.ERROR);
      span.setAttribute(
          "error.type", cause instanceof OperationException e ? e.kind().label() : "_OTHER");
    }
    span.end();
  }
}
