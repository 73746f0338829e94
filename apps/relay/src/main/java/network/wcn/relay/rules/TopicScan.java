package network.wcn.relay.rules;

import java.util.OptionalLong;

/** Takes the pages of one read of a topic, in their order. */
public interface TopicScan {
  void add(TopicState page);

  /** Returns the time before which it needs no message; empty if it needs no further page. */
  OptionalLong fromMicros();
}
