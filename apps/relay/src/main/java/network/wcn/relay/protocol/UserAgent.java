package network.wcn.relay.protocol;

import network.wcn.relay.delivery.Request;
import network.wcn.relay.rules.Refusal;

/** What kind of program a client is, as far as that decides how it is refused. */
public enum UserAgent {
  /**
   * The JavaScript SDK in Node.js. It repeats a failed publish, and unsubscribes, from timers that
   * catch no errors. Node.js then ends the whole program.
   */
  NODE_SDK,
  OTHER;

  /** Takes the {@code ua} parameter, such as {@code wc-2/js-2.21.8/linux-node-22.1.0/node}. */
  public static UserAgent parse(String text) {
    return text.startsWith("wc-2/js-") && text.endsWith("/node") ? NODE_SDK : OTHER;
  }

  /** Returns whether a refused request is delayed until it passes. */
  public boolean waitsOut(Refusal refusal) {
    return this == NODE_SDK && refusal == Refusal.TOO_MANY_REQUESTS;
  }

  /** Returns whether a refusal is sent. If not, the SDK's own timeout tells the application. */
  public boolean takesErrorFor(Request request) {
    return this != NODE_SDK || !(request instanceof Request.Publish);
  }
}
