package network.wcn.gateway.command;

import java.util.concurrent.atomic.LongAdder;

/** What a gateway counts for {@code INFO}. */
public record Statistics(LongAdder opened, LongAdder closed, LongAdder commands) {
  public Statistics() {
    this(new LongAdder(), new LongAdder(), new LongAdder());
  }
}
