package network.wcn.app.db.shell;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import network.wcn.app.base.doctor.Checkup;
import network.wcn.app.base.doctor.FileAccess;
import network.wcn.app.base.doctor.MachineChecks;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.base.health.HealthCheck;
import network.wcn.app.base.http.HttpPage;
import network.wcn.app.base.http.HttpReply;
import network.wcn.app.base.http.Unready;
import network.wcn.app.base.lifecycle.CommonSettings;
import network.wcn.app.db.backup.BackupDirectory;
import network.wcn.app.db.backup.BackupException;
import network.wcn.app.db.backup.BackupSettings;
import network.wcn.app.db.settings.DatabaseSettings;

/**
 * Checks whether a machine is good enough for a database: 8 cores, 16 GB, 200 GB of fast disk.
 *
 * @see "docs/operate/troubleshooting.md"
 */
public final class Doctor {
  private static final int RECOMMENDED_CORES = 8;
  private static final int RECOMMENDED_MEMORY_GIGABYTES = 16;
  private static final double RECOMMENDED_DISK_GIGABYTES = 200;
  private static final int SYNC_SAMPLES = 21;
  private static final double SLOW_SYNC_MILLIS = 10;
  private static final double GIGABYTE = 1e9;

  private final Checkup checkup = new Checkup();

  private Doctor() {}

  static Checkup examine(Environment in, DatabaseSettings settings) {
    Doctor doctor = new Doctor();
    MachineChecks machineChecks = new MachineChecks(doctor.checkup);
    machineChecks.checkMachine(RECOMMENDED_CORES, RECOMMENDED_MEMORY_GIGABYTES);
    if (machineChecks.checkSettings(in)) {
      CommonSettings server = settings.common();
      boolean isRunning =
          machineChecks.checkPorts(
              server.metricsPort(), server.primaryPort(), server.secondaryPort());
      doctor.checkStorage(settings);
      doctor.checkFileAccess(settings);
      if (isRunning) {
        examineServer(doctor.checkup, server.metricsPort());
        MachineChecks.problemsOfServer(server.metricsPort())
            .forEach(problem -> doctor.checkup.addProblem("", problem));
      }
    }
    return doctor.checkup;
  }

  /** Checks only the disk, the backups and the admin password. */
  public static Checkup examineStorage(DatabaseSettings settings) {
    Doctor doctor = new Doctor();
    doctor.checkStorage(settings);
    return doctor.checkup;
  }

  /**
   * If a server is running on this port, checks that it reports no corruption, full disk or stalled
   * rebuild.
   */
  public static void examineServer(Checkup checkup, int metricsPort) {
    HttpPage.getLocal(metricsPort, "/health/ready", HttpPage.TIMEOUT)
        .flatMap(Doctor::json)
        .filter(page -> page.has("reasons"))
        .ifPresent(page -> {
          List<String> reasons = page.get("reasons").valueStream().map(JsonNode::asText).toList();
          boolean isFull = reasons.contains(Unready.DISK_FULL.text());
          boolean lacksInodes = reasons.contains(Unready.OUT_OF_INODES.text());
          checkup.require(
              "room for writes",
              !isFull,
              isFull ? "the disk is " + (lacksInodes ? "out of inodes" : "full") : "available",
              (lacksInodes ? Unready.OUT_OF_INODES : Unready.DISK_FULL).advice());
          boolean isCorrupt = reasons.contains(Unready.CORRUPT.text());
          checkup.require(
              "stored data",
              !isCorrupt,
              isCorrupt ? "corrupt" : "no corruption was found so far",
              page.path("repair").asText(Unready.CORRUPT.advice()));
          if (reasons.contains(Unready.UNFILLED.text())) {
            checkup.require(
                "reads", false, "refused, because data may be lost", Unready.UNFILLED.advice());
          }
        });
  }

  private static Optional<JsonNode> json(HttpReply page) {
    try {
      return Optional.of(new ObjectMapper().readTree(page.body().unsafeArray()));
    } catch (IOException _) {
      return Optional.empty(); // Another program has the port.
    }
  }

  private void checkStorage(DatabaseSettings settings) {
    checkDisk(settings.storage().directory().toAbsolutePath());
    checkBackups(settings.operations().backup(), settings.storage().directory());
    boolean hasPassword = settings.operations().admin().password().isPresent();
    checkup.recommend(
        "admin password",
        hasPassword,
        hasPassword ? "set" : "not set",
        "set ADMIN_PASSWORD to reach backups through the admin port");
  }

  private void checkFileAccess(DatabaseSettings settings) {
    FileAccess access = new FileAccess(settings.storage().directory());
    access.checkTree(settings.storage().directory());
    settings.operations().backup().directory().ifPresent(access::checkWritable);
    access.report(checkup);
  }

  private void checkDisk(Path directory) {
    Path existingDirectory = directory;
    for (Path parent = existingDirectory.getParent();
        !Files.exists(existingDirectory) && parent != null;
        parent = parent.getParent()) {
      existingDirectory = parent;
    }
    checkup.require(
        "database directory",
        Files.isDirectory(existingDirectory) && Files.isWritable(existingDirectory),
        directory
            + (existingDirectory.equals(directory)
                ? ""
                : ", to be created in " + existingDirectory),
        "give the user " + System.getProperty("user.name") + " write permission there");
    try {
      FileStore disk = Files.getFileStore(existingDirectory);
      double size = disk.getTotalSpace() / GIGABYTE;
      double free = disk.getUsableSpace() / GIGABYTE;
      checkup.recommend(
          "disk", size >= RECOMMENDED_DISK_GIGABYTES, gigabytes(size), "200 GB are recommended");
      checkup.recommend(
          "free disk space",
          free >= HealthCheck.MIN_FREE_DISK_FRACTION * size,
          gigabytes(free),
          "free up disk space, or the database will refuse writes");
      double millis = medianSyncMillis(existingDirectory);
      checkup.recommend(
          "speed of disk",
          millis <= SLOW_SYNC_MILLIS,
          String.format(Locale.ROOT, "a synced write takes %.1f ms", millis),
          "use an SSD, which takes at most 10 ms");
    } catch (IOException e) {
      checkup.recommend("disk", false, "cannot be measured: " + e, "check ROCKSDB_DIR");
    }
  }

  /** Returns the median fsync latency in milliseconds. */
  private static double medianSyncMillis(Path directory) throws IOException {
    Path file = Files.createTempFile(directory, ".doctor-", "");
    long[] nanos = new long[SYNC_SAMPLES];
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      for (int i = 0; i < SYNC_SAMPLES; i++) {
        long startNanos = System.nanoTime();
        channel.write(ByteBuffer.allocate(4096));
        channel.force(false);
        nanos[i] = System.nanoTime() - startNanos;
      }
    } finally {
      Files.deleteIfExists(file);
    }
    Arrays.sort(nanos);
    return nanos[SYNC_SAMPLES / 2] / 1e6;
  }

  private void checkBackups(BackupSettings settings, Path database) {
    if (settings.directory().isEmpty()) {
      checkup.recommend("backups", false, "off", "set DUMP_DIR");
      return;
    }
    Path directory = settings.directory().get().toAbsolutePath().normalize();
    try {
      BackupDirectory.open(directory);
      checkup.recommend(
          "backups",
          !directory.startsWith(database.toAbsolutePath().normalize()),
          directory.toString(),
          "keep them outside of the database's directory");
    } catch (BackupException fault) {
      checkup.require("backups", false, String.valueOf(fault.getMessage()), "change DUMP_DIR");
    }
    boolean isEncrypted = settings.secret().isPresent();
    checkup.recommend(
        "encryption of backups",
        isEncrypted,
        isEncrypted ? "on" : "off",
        "set ENCRYPTION_SECRET_FILE_PATH to a file that contains a secret");
  }

  private static String gigabytes(double size) {
    return String.format(Locale.ROOT, "%.0f GB", size);
  }
}
