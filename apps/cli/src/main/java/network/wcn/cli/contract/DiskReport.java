package network.wcn.cli.contract;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.wcn.app.base.command.JsonObject;

/**
 * Reports a database's disk usage, when the disk will be full, and the state of its backups.
 *
 * @param database the database's entry in a node's page {@code /status/cluster}
 */
public record DiskReport(JsonNode database) {
  private static final Duration SOON = Duration.ofDays(2);

  /** Returns a table of the databases that report disk usage, or an empty list if none does. */
  public static List<String> table(Map<String, DiskReport> disks) {
    int width =
        disks.keySet().stream().mapToInt(String::length).reduce("disk of".length(), Math::max);
    String columns = "%-" + width + "s  %9s %9s %9s %9s  %-11s  %s";
    List<String> lines = new ArrayList<>();
    disks.forEach((name, disk) -> {
      if (disk.hasDiskUsage()) {
        lines.add(
            columns.formatted(
                name,
                Amounts.size(disk.number("stored_bytes")),
                Amounts.size(disk.number("backup_bytes")),
                Amounts.size(disk.otherBytes()),
                Amounts.size(disk.number("writable_bytes")),
                disk.forecast(),
                disk.backupStatus()));
      }
    });
    if (!lines.isEmpty()) {
      lines.addFirst(
          columns.formatted(
              "disk of", "data", "backups", "other", "writable", "full in", "database backup"));
      lines.add("");
    }
    return lines;
  }

  /** The reference does not report these figures. */
  private boolean hasDiskUsage() {
    return database.has("writable_bytes");
  }

  private long number(String name) {
    return database.path(name).asLong();
  }

  private long otherBytes() {
    return Math.max(
        0,
        number("disk_bytes")
            - number("free_bytes")
            - number("stored_bytes")
            - number("backup_bytes"));
  }

  private Optional<Duration> untilFull() {
    return database.has("full_in_seconds")
        ? Optional.of(Duration.ofSeconds(number("full_in_seconds")))
        : Optional.empty();
  }

  private String forecast() {
    return number("writable_bytes") == 0
        ? "full"
        : untilFull()
            .map(left -> left.compareTo(SOON) < 0 ? Amounts.time(left) : left.toDays() + " days")
            .orElse("-");
  }

  private Optional<String> backedUpAt() {
    return Optional.of(number("backed_up_at"))
        .filter(seconds -> seconds > 0)
        .map(seconds -> Instant.ofEpochSecond(seconds).toString());
  }

  private String backupStatus() {
    long deletedEarly = number("backups_deleted_early");
    return backedUpAt().orElse(database.has("backed_up_at") ? "none yet" : "off")
        + (deletedEarly == 0 ? "" : " (" + deletedEarly + " deleted early for space)");
  }

  /** Returns advice if the last backup failed or was skipped. */
  public Optional<String> advice() {
    return database.path("backup_failing").asBoolean()
        ? Optional.of("its last database backup failed or was skipped; wcn db backup list says why")
        : Optional.empty();
  }

  /** Returns the same figures for scripts, if the database reports them. */
  public Optional<JsonObject> json() {
    return hasDiskUsage()
        ? Optional.of(
            new JsonObject()
                .put("total_bytes", number("disk_bytes"))
                .put("backup_bytes", number("backup_bytes"))
                .put("other_bytes", otherBytes())
                .put("writable_bytes", number("writable_bytes"))
                .put("full_in_seconds", untilFull().map(Duration::toSeconds))
                .put("backed_up_at", backedUpAt())
                .put("backup_failing", advice().isPresent())
                .put("backups_deleted_early", number("backups_deleted_early")))
        : Optional.empty();
  }
}
