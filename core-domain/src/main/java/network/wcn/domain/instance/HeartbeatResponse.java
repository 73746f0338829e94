package network.wcn.domain.instance;

import java.util.OptionalLong;

/**
 * The reply to a {@link HeartbeatRequest}.
 *
 * @param callerHeartbeats what the replying node remembers of the caller's operator
 * @param mayBeOutdated whether the replying node's database may be outdated: the caller remembers a
 *     heartbeat that this database has not been checked against yet
 * @param unixMillis the replying node's time, by which the caller checks its own clock; empty from
 *     0.8.0
 */
public record HeartbeatResponse(
    Announcement callerHeartbeats, boolean mayBeOutdated, OptionalLong unixMillis) {

  public HeartbeatResponse(Announcement callerHeartbeats, boolean mayBeOutdated) {
    this(callerHeartbeats, mayBeOutdated, OptionalLong.empty());
  }

  public HeartbeatResponse sentAt(long nowUnixMillis) {
    return new HeartbeatResponse(callerHeartbeats, mayBeOutdated, OptionalLong.of(nowUnixMillis));
  }
}
