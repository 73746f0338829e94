package network.wcn.domain.instance;

/**
 * The heartbeats that one node sends to another.
 *
 * @param callerHeartbeats what the caller knows of its own operator
 * @param calleeHeartbeats what the caller remembers of the other node's operator
 */
public record HeartbeatRequest(Announcement callerHeartbeats, Announcement calleeHeartbeats) {}
