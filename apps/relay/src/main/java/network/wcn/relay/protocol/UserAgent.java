package network.wcn.relay.protocol;

import network.wcn.relay.delivery.Request;
import network.wcn.relay.rules.Refusal;

/** The kinds of client that need different handling of refused requests. */
public enum UserAgent {
  /**
   * The JavaScript SDK in Node.js. It uses timers to retry failed publishes and to unsubscribe, and
   * those timers catch no errors. An error reply to such a request terminates the whole Node.js
   * process.
   */
  NODE_SDK,
  OTHER;

  /** Parses the {@code ua} parameter, such as {@code wc-2/js-2.21.8/linux-node-22.1.0/node}. */
  public static UserAgent parse(String text) {
    return text.startsWith("wc-2/js-") && text.endsWith("/node") ? NODE_SDK : OTHER;
  }

  /**
   * Returns whether the relay retries a refused request itself, instead of replying with the error.
   */
  public boolean needsRetryOn(Refusal refusal) {
    return this == NODE_SDK && refusal == Refusal.TOO_MANY_REQUESTS;
  }

  /**
   * Returns whether an error reply may be sent. If not, the application gets the SDK's own timeout.
   */
  public boolean toleratesErrorFor(Request request) {
    return this != NODE_SDK || !(request instanceof Request.Publish);
  }
}
