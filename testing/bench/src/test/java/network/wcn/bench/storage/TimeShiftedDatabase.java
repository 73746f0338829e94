package network.wcn.bench.storage;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import network.wcn.adapter.quic.QuicSettings;
import network.wcn.adapter.quic.library.QuicLibrary;
import network.wcn.app.base.lifecycle.ServerProcess;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.db.service.DatabaseServer;
import network.wcn.app.db.service.gc.EngineGcTime;
import network.wcn.app.db.settings.DatabaseSettings;
import network.wcn.app.db.store.GcFile;
import network.wcn.domain.repair.GcClock;
import network.wcn.domain.repair.GcState;
import network.wcn.domain.repair.RepairHistory;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.tck.process.ChildProcess;

/** Runs a database server whose clock is shifted, so that a benchmark can let days pass. */
public final class TimeShiftedDatabase {
  /** The heap is the same for every size of the data, and C2 compiles as in packages. */
  private static final List<String> JAVA_OPTIONS = List.of("-Xmx256m", "-XX:TieredStopAtLevel=4");

  private TimeShiftedDatabase() {}

  /** Returns the command of a server whose clock is {@code shiftMicros} ahead. */
  static ProcessBuilder command(long shiftMicros) {
    ProcessBuilder java = ChildProcess.java(TimeShiftedDatabase.class, Long.toString(shiftMicros));
    java.command().addAll(java.command().indexOf("-cp"), JAVA_OPTIONS);
    return java;
  }

  /** Returns the clock of such a server. */
  static WallClock clock(long shiftMicros) {
    return () -> WallClock.system().unixMicros() + shiftMicros;
  }

  /**
   * A database removes tombstones only once a node has told it that no other replica needs them.
   */
  private static GcState stateOfOnlyReplica(long unixSeconds) {
    var withoutPeers = new RepairHistory(0, /* isMigrating= */ false, new TreeMap<>(), 0, 0, 0);
    return new GcState(
        GcClock.at(unixSeconds), unixSeconds, /* gcHorizonSeconds= */ 0, Optional.of(withoutPeers));
  }

  public static void main(String[] arguments) {
    WallClock clock = clock(Long.parseLong(arguments[0]));
    ServerProcess.run((lifecycle, readiness) -> {
      DatabaseSettings settings = DatabaseSettings.from(System.getenv());
      PrometheusMetrics metrics = new PrometheusMetrics(Ticker.system());
      // Otherwise GC would distrust the jump since the last run.
      GcFile.save(settings.storage().directory(), stateOfOnlyReplica(clock.unixSeconds()));
      EngineGcTime retention = new EngineGcTime(clock);
      new DatabaseServer(
              settings,
              settings.storage().engine().engine(false, retention, metrics),
              () -> QuicLibrary.chosen().open(QuicSettings.of(settings.common().secretKey())),
              metrics,
              clock,
              retention,
              Ticker.system())
          .start(lifecycle, readiness);
    });
  }
}
