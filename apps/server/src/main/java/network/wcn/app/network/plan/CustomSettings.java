package network.wcn.app.network.plan;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What the owner has changed by hand in one machine's directory. It is stored with the plan, so
 * that {@code pull}, {@code replace} and {@code restore} can recreate it.
 *
 * @param entries a setting is named like {@code node.env:LOG_LEVEL}, and an empty value removes a
 *     generated setting. Any other entry is the text of a file that a setting refers to, such as
 *     {@code ca.pem}
 */
public record CustomSettings(Map<String, String> entries) {
  public static final CustomSettings NONE = new CustomSettings(Map.of());
  public static final String FILE_NAME = "\\w[\\w.-]*";

  /** The settings that give access, apart from the generated ones. */
  private static final Pattern OF_ACCESS =
      Pattern.compile(
          ".*:(GATEWAY_PASSWORD|GATEWAY_USERS_FILE|ADMIN_PASSWORD|AUTHORIZED_CLIENTS(_FILE)?)");

  public CustomSettings {
    entries = Collections.unmodifiableMap(new TreeMap<>(entries));
  }

  /** Returns {@code text} if it can name an entry, or throws {@link IllegalArgumentException}. */
  static String entryName(String text) {
    if (!text.matches(FILE_NAME + "(:\\w+)?")) {
      throw new IllegalArgumentException("not a file name");
    }
    return text;
  }

  /** Returns the names of the entries that were added, changed or removed since {@code base}. */
  public List<String> changedSince(CustomSettings base) {
    return Stream.concat(entries.keySet().stream(), base.entries.keySet().stream())
        .distinct()
        .filter(name -> !Objects.equals(entries.get(name), base.entries.get(name)))
        .toList();
  }

  /**
   * Applies the changes from {@code base} to {@code edited}, and keeps other administrators'
   * changes.
   */
  public CustomSettings withEdits(CustomSettings base, CustomSettings edited) {
    Map<String, String> merged = new HashMap<>(entries);
    edited
        .changedSince(base)
        .forEach(name -> merged.compute(name, (_, _) -> edited.entries.get(name)));
    return new CustomSettings(merged);
  }

  public boolean schedulesBackups() {
    return entries.containsKey("backup.env:NETWORK_BACKUP_TO");
  }

  /** Returns these settings without the backup schedule. */
  public CustomSettings withoutBackups() {
    Map<String, String> rest = new HashMap<>(entries);
    rest.keySet()
        .removeIf(name -> name.startsWith("backup.env:") || name.endsWith(":NETWORK_BACKUP_TO"));
    return new CustomSettings(rest);
  }

  /** Returns these settings without passwords and lists of clients. Their files are kept. */
  public CustomSettings withoutAccess() {
    Map<String, String> rest = new HashMap<>(entries);
    rest.keySet().removeIf(OF_ACCESS.asMatchPredicate());
    return new CustomSettings(rest);
  }

  /** Does not show the values, which may be secrets. */
  @Override
  public String toString() {
    return entries.keySet().toString();
  }
}
