package network.wcn.domain.instance;

import java.util.Optional;

/**
 * What a node tells another one about heartbeats.
 *
 * @param ofCaller what it knows of its own operator
 * @param ofCallee what it remembers of the other node's operator; empty from nodes of 0.4.0
 */
public record HeartbeatRequest(Announcement ofCaller, Optional<Announcement> ofCallee) {}
