package network.wcn.port.storage;

/** Thrown when a storage engine fails, with the kind of failure. */
public final class StoreException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** The end of every message about corruption. */
  public static final String DAMAGE_ADVICE =
      ". Check the disk. Unless the server repairs this from other replicas, stop it and run"
          + " wcn db salvage. You can also restore a backup (wcn db backup restore), or start with"
          + " an empty directory if there are other replicas. See docs/operate/recovery.md#damaged-files";

  /** The kind of failure, which determines what an operator can do about it. */
  public enum Kind {
    /** The disk is full. Reads still work. */
    DISK_FULL,
    /** The disk is read-only. Reads still work. */
    READ_ONLY,
    /** Files cannot be written or read. */
    IO,
    /** Stored bytes are not what was written. */
    CORRUPT,
    /** The directory is not a database of this engine, or has a newer format. */
    FOREIGN,
    /** Another process has the directory open. */
    LOCKED,
    /** The engine was closed. */
    CLOSED,
    /** A restore is replacing the database; it will be open again soon. */
    RESTORING
  }

  private final Kind kind;

  public StoreException(Kind kind, String message) {
    super(message);
    this.kind = kind;
  }

  public StoreException(Kind kind, String message, Throwable cause) {
    super(message, cause);
    this.kind = kind;
  }

  /** Returns the exception for corrupt data that was found during the activity {@code doing}. */
  public static StoreException ofDamage(String doing, Throwable cause) {
    return new StoreException(
        Kind.CORRUPT, "found corruption while " + doing + ": " + cause + DAMAGE_ADVICE, cause);
  }

  /** Returns the message without the advice about corruption. */
  public String finding() {
    String message = String.valueOf(getMessage());
    int advice = message.indexOf(DAMAGE_ADVICE);
    return advice < 0 ? message : message.substring(0, advice);
  }

  public Kind kind() {
    return kind;
  }
}
