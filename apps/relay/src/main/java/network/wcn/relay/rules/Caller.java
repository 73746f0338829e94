package network.wcn.relay.rules;

import java.util.Optional;

/**
 * Who is behind a connection.
 *
 * @param address empty for this machine and for trusted proxies, which bring many clients
 */
public record Caller(ClientId client, Optional<String> address, String project) {}
