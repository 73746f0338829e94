package network.wcn.adapter.evm;

import network.wcn.harness.Extended;
import org.junit.jupiter.api.Tag;

/** Runs the tests of {@link EvmOverHttpIT} over WebSocket instead of HTTP. */
@Tag("contract-events")
@Extended
class EvmOverWebSocketIT extends EvmOverHttpIT {
  @Override
  String scheme() {
    return "ws";
  }
}
