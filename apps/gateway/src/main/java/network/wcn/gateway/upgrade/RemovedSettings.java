package network.wcn.gateway.upgrade;

import network.wcn.app.base.environment.Environment;

/** Keeps a gateway from starting with a removed setting, on which applications may rely. */
public final class RemovedSettings {
  private RemovedSettings() {}

  /** Records a problem in {@code in} for each such setting. */
  public static void refuse(Environment in) {
    in.removed(
        "GATEWAY_LEGACY_ERROR_CODES",
        "let your applications accept the error codes NOPERM and UNKNOWN in place of ERR");
    in.removed(
        "GATEWAY_SEPARATE_TYPES",
        "give each string and hash that share a name their own names, in your applications and"
            + " in the data (see docs/use/moving-data.md#a-string-and-a-hash-with-one-name)");
  }
}
