package network.wcn.app.db.switching;

/**
 * What {@code wcn db switch} wants of the server.
 *
 * @param reference the other database as {@code PEER_ID@IP:PORT}, for {@code FROM} and {@code TO}
 * @param bytesPerSecond what {@code COPY} reads at most; 0 for no limit
 */
public record SwitchRequest(Action action, String reference, long bytesPerSecond) {
  /** The subcommands. */
  public enum Action {
    FROM,
    TO,
    COPY,
    CANCEL,
    STATUS
  }

  /** Makes a request without arguments. */
  public SwitchRequest(Action action) {
    this(action, "", 0);
  }
}
