package network.wcn.devnet;

import network.wcn.anvil.Anvil;
import network.wcn.port.time.WallClock;

/**
 * Advances the time of a devnet's chain. In an open network it also stores the offset in the
 * cluster's contract ({@code DevnetCluster.sol}), so that migrations start by the nodes' clock.
 */
final class DevnetClock {
  /** Keccak-256 of {@code wcn.devnet.secondsAhead}. */
  private static final String SECONDS_AHEAD_SLOT =
      "0x8336a7eafb9fb2f3f5470829f97f7a63867e87d8506c150caf6e33e3d5881c40";

  private final DevnetFile file;
  private final int port;

  DevnetClock(DevnetFile file) {
    this.file = file;
    this.port = file.chain().port();
  }

  /** Mines a block and returns its time. */
  long now() {
    return Anvil.mine(port);
  }

  void moveTo(long time) {
    // Pause mining, so that transactions see the offset and the chain's time change together.
    String _ = Anvil.call(port, "evm_setAutomine", "false");
    try {
      storeOffset(time);
      Anvil.moveTo(port, time);
    } finally {
      String _ = Anvil.call(port, "evm_setAutomine", "true");
    }
  }

  /** In an open network, stores how far {@code chainTime} is ahead of the wall clock. */
  void storeOffset(long chainTime) {
    if (file.hasNoOwner()) {
      long lead = Math.max(0, chainTime - WallClock.system().unixSeconds());
      String _ =
          Anvil.call(
              port,
              "anvil_setStorageAt",
              "\"%s\",\"%s\",\"0x%064x\""
                  .formatted(file.chain().contractAddress(), SECONDS_AHEAD_SLOT, lead));
    }
  }
}
