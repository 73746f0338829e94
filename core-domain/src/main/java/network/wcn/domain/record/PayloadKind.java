package network.wcn.domain.record;

import java.util.List;

/** Whether a record has a value, a tombstone, or neither. */
public enum PayloadKind {
  /** The record is a TTL change without its value. */
  NONE(0),
  /** A value. */
  VALUE(1),
  /** The record was deleted, or its value has expired. */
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
