package network.wcn.domain.instance;

/**
 * The answer to a {@link HeartbeatRequest}.
 *
 * @param ofCaller what the node that answers remembers of the caller's operator
 * @param mayBeOutdated whether that node uses a database which may be outdated: the caller
 *     remembers a heartbeat that the database has not seen yet
 */
public record HeartbeatResponse(Announcement ofCaller, boolean mayBeOutdated) {}
