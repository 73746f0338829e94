package network.wcn.domain.release;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.wcn.domain.Checks;

/**
 * A release of wcn-java, such as 0.7.0. Releases that differ only in the patch number have the same
 * formats and features.
 *
 * <p>Each number is between 0 and 99.
 */
public record Release(int major, int minor, int patch) implements Comparable<Release> {
  private static final int BASE = 100;
  private static final Pattern FORM =
      Pattern.compile("([0-9]{1,2})\\.([0-9]{1,2})(?:\\.([0-9]{1,2}))?");

  public Release {
    Checks.range("the major number of a release", major, BASE - 1);
    Checks.range("the minor number of a release", minor, BASE - 1);
    Checks.range("the patch number of a release", patch, BASE - 1);
  }

  /**
   * Reads {@code 0.7.0}, or {@code 0.7} for the same release.
   *
   * @throws IllegalArgumentException if the text has another form
   */
  public static Release parse(String text) {
    Matcher parts = FORM.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException("a release must look like 0.7.0, got \"" + text + "\"");
    }
    return new Release(
        Integer.parseInt(parts.group(1)),
        Integer.parseInt(parts.group(2)),
        parts.group(3) == null ? 0 : Integer.parseInt(parts.group(3)));
  }

  /**
   * Returns the release with this {@link #number}.
   *
   * @throws IllegalArgumentException if there is none
   */
  public static Release ofNumber(int number) {
    return new Release(number / (BASE * BASE), number / BASE % BASE, number % BASE);
  }

  /** Returns the form for messages and metrics: 1.2.3 is 10203. */
  public int number() {
    return (major * BASE + minor) * BASE + patch;
  }

  /** Returns the first release with the formats of this one, which is what gets finalized. */
  public Release withoutPatch() {
    return new Release(major, minor, 0);
  }

  public boolean isBefore(Release other) {
    return compareTo(other) < 0;
  }

  @Override
  public int compareTo(Release other) {
    return Integer.compare(number(), other.number());
  }

  @Override
  public String toString() {
    return major + "." + minor + "." + patch;
  }
}
