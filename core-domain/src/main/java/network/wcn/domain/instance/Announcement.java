package network.wcn.domain.instance;

import java.util.List;
import network.wcn.domain.identity.OperatorId;

/** The latest heartbeats that somebody knows of one operator's databases. */
public record Announcement(OperatorId operator, List<Heartbeat> heartbeats) {
  public Announcement {
    heartbeats = List.copyOf(heartbeats);
  }
}
