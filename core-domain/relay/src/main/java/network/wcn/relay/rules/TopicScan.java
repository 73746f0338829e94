package network.wcn.relay.rules;

import java.util.OptionalLong;

/** Consumes the pages of one read of a topic, in order. */
public interface TopicScan {
  void add(TopicState page);

  /**
   * Returns the timestamp of the earliest message that the scan needs, or empty if it needs no more
   * pages.
   */
  OptionalLong fromMicros();
}
