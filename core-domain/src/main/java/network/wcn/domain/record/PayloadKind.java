package network.wcn.domain.record;

import java.util.List;

/**
 * Whether a stored record has a value, a tombstone, or neither. If two payloads have the same
 * version, the later constant wins, so a tombstone wins over a value.
 */
public enum PayloadKind {
  /** Nothing was ever written; only the expiration register is set. */
  NONE(0),
  /** A value. */
  VALUE(1),
  /** The record was deleted. */
  TOMBSTONE(2);

  /** Each kind at the index that is its {@link #code}. */
  public static final List<PayloadKind> BY_CODE = List.of(NONE, VALUE, TOMBSTONE);

  private final int code;

  PayloadKind(int code) {
    this.code = code;
  }

  /** Returns the number that stands for this kind in hashes, trailers and stored headers. */
  public int code() {
    return code;
  }
}
