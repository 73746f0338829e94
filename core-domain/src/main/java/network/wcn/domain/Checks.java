package network.wcn.domain;

/** Helps constructors to refuse numbers out of range and byte strings of a wrong size. */
public final class Checks {
  private Checks() {}

  /**
   * Checks that {@code value}, called {@code what}, is 0 to {@code max}.
   *
   * @throws IllegalArgumentException if it is not
   */
  public static void range(String what, long value, long max) {
    if (value < 0 || value > max) {
      throw new IllegalArgumentException(what + " must be 0 to " + max + ", got " + value);
    }
  }

  /**
   * Checks that {@code bytes}, called {@code what}, are as many as they have to be.
   *
   * @throws IllegalArgumentException if they are not
   */
  public static void size(String what, Bytes bytes, int sizeBytes) {
    if (bytes.size() != sizeBytes) {
      throw new IllegalArgumentException(
          what + " must have " + sizeBytes + " bytes, got " + bytes.size());
    }
  }
}
