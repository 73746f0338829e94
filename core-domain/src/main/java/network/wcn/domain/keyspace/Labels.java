package network.wcn.domain.keyspace;

import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Where an operator runs and to whom it belongs: operators that share a label may fail together.
 *
 * @param region like {@code eu} or {@code us-east}; empty if not given
 * @param organization empty if the operator is an organization of its own
 * @see "docs/internals/contract.md#operator-data"
 */
public record Labels(String region, String organization) {
  /** The longest organization, in bytes of UTF-8. */
  public static final int MAX_ORGANIZATION_SIZE_BYTES = 32;

  private static final Pattern REGION = Pattern.compile("[a-z0-9-]{0,16}");

  /** The labels of an operator that sets neither. */
  public static final Labels NONE = new Labels("", "");

  /**
   * Checks both labels.
   *
   * @throws IllegalArgumentException if one is too long or has a character that it may not have
   */
  public Labels {
    if (!REGION.matcher(region).matches()) {
      throw new IllegalArgumentException(
          "a region can have up to 16 lower-case letters, digits and hyphens, like eu or us-east");
    }
    if (organization.getBytes(StandardCharsets.UTF_8).length > MAX_ORGANIZATION_SIZE_BYTES
        || organization.chars().anyMatch(Character::isISOControl)) {
      throw new IllegalArgumentException(
          "an organization can have up to 32 bytes of UTF-8, without control characters");
    }
  }

  /**
   * Returns the label of a region that a user has typed in any letter case.
   *
   * @throws IllegalArgumentException if it is too long or has a character that it may not have
   */
  public static String parseRegion(String text) {
    return new Labels(text.toLowerCase(Locale.ROOT), "").region();
  }

  /**
   * Returns whether both name the same organization, or both name none. Case, white space and
   * Unicode normalization are ignored.
   */
  public boolean hasOrganizationOf(Labels other) {
    return folded(organization).equals(folded(other.organization));
  }

  private static String folded(String name) {
    // Removes invisible format characters (Cf), collapses white space (Z), and folds case.
    return Normalizer.normalize(name, Normalizer.Form.NFKC)
        .replaceAll("\\p{Cf}", "")
        .replaceAll("\\p{Z}+", " ")
        .strip()
        .toUpperCase(Locale.ROOT)
        .toLowerCase(Locale.ROOT);
  }
}
