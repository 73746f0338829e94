package network.wcn.adapter.memory;

import network.wcn.port.metrics.Metrics;
import network.wcn.port.rpc.RpcTransport;
import network.wcn.port.time.Ticker;
import network.wcn.tck.rpc.RpcStreamSuite;
import network.wcn.wire.identity.SecretKey;

class MemoryStreamTest extends RpcStreamSuite {
  private final MemoryNetwork network = new MemoryNetwork();

  @Override
  protected RpcTransport newTransport(SecretKey identity) {
    return new MemoryTransport(
        network, new MemorySettings(identity.peerId(), 64 << 20, Metrics.none(), Ticker.system()));
  }
}
