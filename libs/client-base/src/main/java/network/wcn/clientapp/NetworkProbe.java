package network.wcn.clientapp;

import java.util.Optional;
import network.wcn.client.OperationException;
import network.wcn.client.Records;

/** Finds out whether the network serves a namespace, by reading a key that nobody writes. */
final class NetworkProbe {
  private static final String KEY = "wcn:probe";

  private NetworkProbe() {}

  /** Returns why a read fails; nothing if it succeeds. Blocks until then. */
  static Optional<OperationException> failure(Records records) {
    try {
      var _ = records.getExp(KEY);
      return Optional.empty();
    } catch (OperationException e) {
      // A rate limit is an answer, too. Otherwise a busy client would make all its gateways
      // unready.
      return e.kind() == OperationException.Kind.THROTTLED ? Optional.empty() : Optional.of(e);
    }
  }
}
