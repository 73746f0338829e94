package network.wcn.adapter.memory;

import network.wcn.domain.identity.PeerId;
import network.wcn.port.metrics.Metrics;
import network.wcn.port.time.Ticker;

/**
 * The settings of a {@link MemoryTransport}.
 *
 * @param identity of every server and link of the transport; nobody has to prove it in one process
 * @param waitingBytes the most bytes of requests that are being served. Calls beyond that are ended
 *     without an answer
 * @param metrics where calls and connections are counted
 * @param ticker the clock that deadlines refer to; the same for all transports of a network
 */
public record MemorySettings(PeerId identity, long waitingBytes, Metrics metrics, Ticker ticker) {}
