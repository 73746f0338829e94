package network.wcn.relay.delivery;

import network.wcn.relay.rules.RelayAddress;
import network.wcn.relay.rules.WakeUp;

/** Reaches the other relays. */
@FunctionalInterface
public interface WakeUpSender {
  /** Sends a wake-up without waiting. It may be lost, late or repeated. */
  void send(RelayAddress relay, WakeUp wakeUp);
}
