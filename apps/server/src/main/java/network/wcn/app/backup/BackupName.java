package network.wcn.app.backup;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.wcn.domain.identity.OperatorId;

/** The name of a scheduled backup. Once that has been read back, a small file beside it says so. */
public record BackupName(OperatorId network, Instant begunAt) {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final Pattern FORM =
      Pattern.compile("(\\d{8}T\\d{6}Z)-(0x\\p{XDigit}{40})\\.wcn(\\.verified|\\.\\d+\\.partial)?");

  /** Returns the backup to which a file belongs; nothing for other files. */
  static Optional<BackupName> of(String file) {
    Matcher parts = FORM.matcher(file);
    try {
      return parts.matches()
          ? Optional.of(
              new BackupName(
                  OperatorId.parse(parts.group(2)), TIME.parse(parts.group(1), Instant::from)))
          : Optional.empty();
    } catch (DateTimeException _) {
      return Optional.empty();
    }
  }

  /** Returns the verified backups among these files, the newest first. */
  public static List<BackupName> verifiedAmong(List<String> files) {
    Set<String> all = Set.copyOf(files);
    return files.stream()
        .flatMap(file -> of(file).stream())
        .distinct()
        .filter(name -> all.contains(name.file()) && all.contains(name.marker()))
        .sorted(Comparator.comparing(BackupName::begunAt).reversed())
        .toList();
  }

  public String file() {
    return TIME.format(begunAt) + "-" + network + ".wcn";
  }

  String marker() {
    return file() + ".verified";
  }
}
