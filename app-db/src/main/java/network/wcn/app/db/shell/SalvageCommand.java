package network.wcn.app.db.shell;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import network.wcn.app.base.command.ExitStatus;
import network.wcn.app.base.command.Output;
import network.wcn.app.base.command.Printable;
import network.wcn.app.base.disk.Ownership;
import network.wcn.app.base.environment.Environment;
import network.wcn.app.db.damage.Salvage;
import network.wcn.app.db.damage.SalvageReport;
import network.wcn.app.db.settings.StorageSettings;
import network.wcn.app.db.store.Replacement;
import network.wcn.app.db.store.RestoreTarget;
import network.wcn.port.storage.StoreException;
import network.wcn.port.storage.engine.StoreDirectory;
import network.wcn.port.time.WallClock;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code wcn db salvage}: replaces a damaged database by its readable records. */
@Command(
    name = "salvage",
    description = {
      "Recovers all readable records of a corrupt database, and reports what was lost.",
      "Stop the server first. The records are copied into a new database, which needs about as much free space as the old one"
          + " uses. The damaged files are kept, and an intact database is left unchanged. It is safe to interrupt this command and run it again."
    })
final class SalvageCommand implements Callable<Integer> {
  @Mixin private DatabaseOptions options = new DatabaseOptions();
  @Mixin private Output output = new Output();

  @Option(
      names = "--dry-run",
      description = "Only report the damage. Exits with status 1 if there is any.")
  private boolean isDryRun;

  @Option(
      names = "--to",
      paramLabel = "DIRECTORY",
      description =
          "Create the new database in this empty directory, and leave the old one in place.")
  private @Nullable Path target;

  @Override
  public Integer call() {
    DatabaseAccess database = options.access();
    Path directory = database.directory();
    if (RestoreTarget.isInUse(directory)) {
      throw new StoreException(
          StoreException.Kind.LOCKED,
          directory + " is in use: stop the server, then run this again");
    }
    if (isDryRun) {
      output.warnUnused("--to", "in a dry run");
    }
    try (Ownership _ = new Ownership(directory)) {
      Replacement.finish(directory); // An interrupted salvage may have moved FORMAT away.
      database.requireDatabase();
      AtomicLong rows = new AtomicLong();
      Salvage salvage =
          new Salvage(
              database.engine(),
              StorageSettings.from(new Environment(options.variables())),
              WallClock.system().now(),
              rows::incrementAndGet);
      Salvage.Outcome outcome =
          output
              .progress()
              .during(
                  seconds -> "Read %,d rows in %d s".formatted(rows.get(), seconds),
                  () -> run(salvage));
      output.answer(
          text(outcome, directory),
          outcome
              .report()
              .json()
              .put("report", outcome.reportFile())
              .put("damaged_files", outcome.damagedFiles()));
      return isDryRun && outcome.report().isDamaged() ? ExitStatus.FAILED : 0;
    } catch (IOException e) {
      throw StoreDirectory.failed("finishing an earlier salvage or restore in " + directory, e);
    }
  }

  private Salvage.Outcome run(Salvage salvage) {
    if (isDryRun) {
      return salvage.dryRun();
    }
    if (target == null) {
      return salvage.inPlace();
    }
    try (Ownership _ = new Ownership(target)) {
      return salvage.into(target);
    }
  }

  private String text(Salvage.Outcome outcome, Path directory) {
    SalvageReport report = outcome.report();
    List<String> lines = new ArrayList<>();
    lines.add(
        "%,d rows are readable. %s"
            .formatted(report.rows(), report.isDamaged() ? "Damage:" : "No damage was found."));
    report.summary().forEach(finding -> lines.add("  " + Printable.line(finding)));
    if (outcome.reportFile().isEmpty()) {
      lines.add("Nothing was changed.");
    } else {
      lines.add("The full report is in " + outcome.reportFile().get());
      lines.add(
          outcome
              .damagedFiles()
              .map(old ->
                  "Start the server. When you have checked the data, delete the damaged files in "
                      + old)
              .orElse(
                  "Move %s away, put %s in its place, and start the server."
                      .formatted(directory, target)));
      lines.add(
          "It serves no reads until it is rebuilt. Without other replicas, accept the loss with wcn db release.");
    }
    return String.join("\n", lines);
  }
}
