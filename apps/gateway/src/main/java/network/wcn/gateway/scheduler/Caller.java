package network.wcn.gateway.scheduler;

import network.wcn.domain.Bytes;

/** Who has sent a script: a user, and the ID of one of its connections. */
public record Caller(Bytes user, long connection) {}
