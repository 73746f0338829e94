package network.wcn.app.db.shell;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import network.wcn.app.base.command.Output;
import network.wcn.app.db.store.GarbageCollection;
import network.wcn.app.db.store.GcFile;
import network.wcn.app.db.store.RestorableStore;
import network.wcn.domain.record.GcCutoff;
import network.wcn.domain.repair.GcState;
import network.wcn.domain.replica.LossRules;
import network.wcn.port.storage.engine.GcTime;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code wcn db compact}: runs a full GC, through the server or on a stopped database. */
@Command(
    name = "compact",
    description = {
      "Compacts the database, removing expired records and old tombstones.",
      "Uses the admin port if a server has the database open, and otherwise works directly on the directory."
          + " Tombstones that another replica may still need are kept."
    })
final class CompactCommand implements Runnable {
  @Mixin private DatabaseOptions options = new DatabaseOptions();
  @Mixin private Output output = new Output();

  @Option(
      names = "--trust-clock",
      description =
          "Also remove records that expired during a downtime. Check the clock and stop the server first."
              + " If the downtime exceeded a day, the database is afterwards rebuilt from any other replicas.")
  private boolean isClockTrusted;

  /** Nothing is removed until the database is open and its state is known. */
  private volatile GcCutoff cutoff = GcCutoff.NONE;

  @Override
  public void run() {
    GcTime time = () -> cutoff;
    DatabaseAccess database = DatabaseAccess.from(options.variables(), time);
    output.answer(
        output.during(
            "Compacting",
            () ->
                database.runOrPost(
                    "/storage/v1/gc", store -> compact(store, database.directory()))));
    if (isClockTrusted && cutoff.equals(GcCutoff.NONE)) {
      output.warnUnused("--trust-clock", "while the server is running");
    }
  }

  private JsonNode compact(RestorableStore store, Path directory) {
    long now = WallClock.system().unixSeconds();
    GcState saved = GcFile.read(directory, store);
    GcState state = isClockTrusted ? saved.withTrustedTime(now) : saved;
    boolean mayLoseWrites =
        isClockTrusted && LossRules.compactionMayLoseWrites(saved.clock().unixSeconds(), now);
    if (mayLoseWrites) {
      store.missing().distrust();
    }
    GcFile.save(directory, state);
    cutoff = state.cutoffAt(Math.min(now, state.expiredBySeconds()));
    return new GarbageCollection(store, directory, Ticker.system()).run().orElseThrow().json();
  }
}
