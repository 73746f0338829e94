package network.wcn.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.testing.junit5.OpenTelemetryExtension;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.RecordKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class OpenTelemetryTracingTest {
  @RegisterExtension
  static final OpenTelemetryExtension TELEMETRY = OpenTelemetryExtension.create();

  private static final Duration HOUR = Duration.ofHours(1);

  private final InMemoryNetwork network = new InMemoryNetwork();
  private final WcnClient client = network.connect();
  private final Records records = client.records();
  private final Span request =
      TELEMETRY.getOpenTelemetry().getTracer("test").spanBuilder("request").startSpan();

  @BeforeEach
  void install() {
    OpenTelemetryTracing.install(client, TELEMETRY.getOpenTelemetry());
  }

  @AfterEach
  void close() {
    client.close();
  }

  @Test
  void aSpanNamesTheOperationButNotItsRecord() {
    records.hset("private key", "private field", "private value", HOUR);

    SpanData span = TELEMETRY.getSpans().getFirst();
    assertEquals("hset", span.getName());
    assertEquals(SpanKind.CLIENT, span.getKind());
    assertThat(span.getAttributes().asMap().values()).containsExactlyInAnyOrder("wcn", "hset");
  }

  @Test
  void aFailureIsRecordedByItsKindOnly() {
    network.failNext(OperationException.Kind.INVALID);

    assertThrows(OperationException.class, () -> records.get("key"));

    SpanData span = TELEMETRY.getSpans().getFirst();
    assertEquals(StatusCode.ERROR, span.getStatus().getStatusCode());
    assertEquals("Invalid", span.getAttributes().get(AttributeKey.stringKey("error.type")));
    assertThat(span.toString()).doesNotContain("staged");
  }

  @Test
  void updatesAndScansOnOtherThreadsStayInTheCallersTrace() {
    try (Scope _ = request.makeCurrent()) {
      records.at("key").update(_ -> new Change.Set(Bytes.utf8("1"), HOUR));
      records.async().scan("map", _ -> {}).join();
    }

    assertThat(TELEMETRY.getSpans()).extracting(SpanData::getName).contains("setIf", "hscan");
    assertThat(TELEMETRY.getSpans())
        .extracting(SpanData::getParentSpanContext)
        .containsOnly(request.getSpanContext());
  }

  @Test
  void whatFollowsALateAnswerStaysInTheCallersTrace() {
    CompletableFuture<Answer> answer = new CompletableFuture<>();
    Operation read =
        new Operation.Get(new RecordKey.Single(new Namespace(OperatorId.ZERO, 0), Bytes.empty()));
    CompletableFuture<Span> next;
    try (Scope _ = request.makeCurrent()) {
      next =
          client
              .dispatcher()
              .listeners()
              .observed(read, () -> answer)
              .thenApply(_ -> Span.current());
    }

    answer.complete(new Answer.Found(Optional.empty()));

    assertEquals(request, next.join());
  }
}
