package network.wcn.app.base.health;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;

/**
 * A failed check.
 *
 * @param message what is wrong and what to do; it follows the server's name
 */
public record HealthProblem(HealthCheck check, String message) {
  public ObjectNode json() {
    return JsonNodeFactory.instance
        .objectNode()
        .put("check", check.id())
        .put("severity", check.severity().name().toLowerCase(Locale.ROOT))
        .put("message", message);
  }
}
