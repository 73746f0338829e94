package network.wcn.app.base.log;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.LayoutBase;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.KeyValuePair;

/**
 * Formats one log record as a line of JSON, with the fields that the reference writes.
 *
 * @see "docs/operate/monitoring.md#logs"
 */
final class JsonLayout extends LayoutBase<ILoggingEvent> {
  private static final DateTimeFormatter TIMESTAMP =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);

  @Override
  public String doLayout(ILoggingEvent event) {
    List<KeyValuePair> fields = Objects.requireNonNullElse(event.getKeyValuePairs(), List.of());
    StringBuilder out = new StringBuilder(160);
    out.append("{\"timestamp\":\"").append(TIMESTAMP.format(event.getInstant()));
    out.append("\",\"level\":\"").append(event.getLevel()).append("\",\"fields\":{\"message\":");
    appendQuoted(out, Objects.requireNonNullElse(event.getFormattedMessage(), ""));
    for (KeyValuePair field : fields) {
      out.append(',');
      appendQuoted(out, field.key);
      out.append(':');
      appendValue(out, field.value);
    }
    if (event.getThrowableProxy() instanceof ThrowableProxy proxy) {
      Throwable thrown = proxy.getThrowable();
      out.append(",\"error\":");
      appendQuoted(out, thrown.toString());
      out.append(",\"stack\":");
      appendQuoted(out, stackOf(thrown));
    }
    out.append("},\"target\":");
    appendQuoted(out, event.getLoggerName());
    return out.append("}\n").toString();
  }

  private static void appendValue(StringBuilder out, @Nullable Object value) {
    switch (value) {
      case Integer number -> out.append(number);
      case Long number -> out.append(number);
      case Boolean flag -> out.append(flag);
      case null, default -> appendQuoted(out, String.valueOf(value));
    }
  }

  private static void appendQuoted(StringBuilder out, String text) {
    out.append('"');
    JsonStringEncoder.getInstance().quoteAsString(text, out);
    out.append('"');
  }

  private static String stackOf(Throwable thrown) {
    StringWriter text = new StringWriter();
    thrown.printStackTrace(new PrintWriter(text));
    return text.toString();
  }
}
