package network.wcn.client;

import java.util.HexFormat;
import network.wcn.domain.record.RecordVersion;

/**
 * Identifies one compare-and-set, so that it can be {@linkplain RecordHandle#withRequestId
 * repeated} safely, even by another process. It is valid for ten minutes.
 *
 * @param time when it was created
 * @param random distinguishes it from all other requests for the record
 */
public record RequestId(RecordVersion time, long random) {

  public RequestId {
    if (time.micros() <= 0) {
      throw new IllegalArgumentException("a request ID begins with its time, got " + time);
    }
  }

  /**
   * Reads the form of {@link #toString}.
   *
   * @throws IllegalArgumentException if {@code text} is not 32 hexadecimal digits
   */
  public static RequestId parse(String text) {
    if (!text.matches("\\p{XDigit}{32}")) {
      throw new IllegalArgumentException("a request ID has 32 hexadecimal digits, got " + text);
    }
    return new RequestId(
        new RecordVersion(HexFormat.fromHexDigitsToLong(text, 0, 16)),
        HexFormat.fromHexDigitsToLong(text, 16, 32));
  }

  @Override
  public String toString() {
    return "%016x%016x".formatted(time.micros(), random);
  }
}
