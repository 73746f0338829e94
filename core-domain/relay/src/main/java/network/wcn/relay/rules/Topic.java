package network.wcn.relay.rules;

import java.util.regex.Pattern;

/**
 * The name under which two peers exchange messages.
 *
 * @param hex 64 hex digits, as the client wrote them
 */
public record Topic(String hex) {
  private static final Pattern FORM = Pattern.compile("[0-9a-fA-F]{64}");

  /**
   * Validates the topic.
   *
   * @throws RefusedException if it is not 64 hex digits
   */
  public Topic {
    if (!FORM.matcher(hex).matches()) {
      throw new RefusedException(Refusal.INVALID_TOPIC, "a topic must have 64 hex digits");
    }
  }
}
