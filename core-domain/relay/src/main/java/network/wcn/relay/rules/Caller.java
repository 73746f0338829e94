package network.wcn.relay.rules;

import java.util.Optional;

/**
 * The client, IP address and project to which a connection's usage is charged.
 *
 * @param address empty for loopback and for trusted proxies, which carry many clients
 */
public record Caller(ClientId client, Optional<String> address, String project) {}
