package network.wcn.app.oracle.shell;

import java.util.List;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.EpochSamples;

/** How many oracles a result was computed from, and the peer IDs of those that attest it. */
record Signers(int oracleCount, List<String> peerIds) {
  /**
   * Returns the signers of these samples. For an epoch with a report, only final samples of this
   * network count as signed. Anyone can download an oracle's signed samples while they are still
   * empty, and could otherwise name that oracle as a witness of any report.
   */
  static Signers of(List<EpochSamples> samples, boolean isReported, OperatorId rewards) {
    return new Signers(
        samples.size(),
        samples.stream()
            .filter(oracle -> !isReported || oracle.isSignedAsFinal(rewards))
            .flatMap(oracle -> oracle.signature().stream())
            .map(signature -> signature.oracle().toString())
            .toList());
  }

  String line() {
    return "Oracles: "
        + oracleCount
        + "; samples signed by: "
        + (peerIds.isEmpty() ? "none" : String.join(", ", peerIds));
  }
}
