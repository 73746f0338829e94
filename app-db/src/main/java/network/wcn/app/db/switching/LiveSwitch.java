package network.wcn.app.db.switching;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import network.wcn.app.base.limit.TransferPace;
import network.wcn.domain.release.ReleaseFence;
import network.wcn.domain.switching.SwitchState;
import network.wcn.domain.switching.SwitchState.Direction;
import network.wcn.domain.switching.SwitchState.Phase;
import network.wcn.port.time.WallClock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves an operator's data between the reference implementation's database and this one without
 * downtime, by moving through the phases of {@link SwitchState}. A switch from the reference to
 * this database ({@code local}) is an <em>import</em>.
 *
 * <p>Each phase is saved before requests are routed by it, so a switch resumes after a restart. A
 * dedicated thread copies the records while writes go to both databases. A copy that fails or is
 * cancelled leaves the old database complete, and the next copy starts from the beginning.
 *
 * <p>One thread at a time may {@link #handle} requests; any thread may call the other methods.
 */
public final class LiveSwitch implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(LiveSwitch.class);

  private static final String ALREADY_TAKEN_OVER =
      "the new database has taken over, and the old one is out of date. To go back, switch again into an empty one";
  private static final SwitchState TAKEN_OVER =
      new SwitchState(Direction.FROM_REFERENCE, Phase.COMPLETE);

  private final Path directory;
  private final LocalDatabase local;
  private final Function<DatabaseAddress, RemoteDatabase> dialer;
  private final BooleanSupplier isNative;
  private final Settings settings;
  private final WallClock clock;
  private final LocalTransfers localTransfers = new LocalTransfers();

  /** Replaced at every change, so a running copy detects its cancellation by comparing sessions. */
  private volatile @Nullable Session session;

  /**
   * Whether requests are about an import that has finished, also before a restart. An attempt to
   * switch back ends that even if it fails, so that its copy is never reported as complete.
   */
  private volatile boolean hasTakenOver;

  private volatile DatabaseCopy.@Nullable Status progress;
  private volatile CompletableFuture<Void> copyEnded = CompletableFuture.completedFuture(null);

  @GuardedBy("this")
  private SwitchStatus.@Nullable Failure failure;

  /**
   * How copies run.
   *
   * @param drain how long to wait before copying, so that writes that were sent only to the old
   *     database can finish
   */
  public record Settings(int shardsPerStep, Duration firstRetryDelay, Duration drain) {
    /**
     * Returns the default step size and retry delay, and a drain of twice {@code callTimeLimit}.
     */
    public static Settings of(Duration callTimeLimit) {
      DatabaseCopy.Settings defaults = DatabaseCopy.Settings.of(TransferPace.of(0));
      return new Settings(
          defaults.shardsPerStep(), defaults.firstRetryDelay(), callTimeLimit.multipliedBy(2));
    }
  }

  /**
   * The switch's state, which decides where requests go, and the connection to the other database.
   */
  public record Route(SwitchState state, RemoteDatabase reference) {}

  private record Session(SwitchFile file, Route route) {
    RemoteDatabase reference() {
      return route.reference();
    }

    Phase phase() {
      return file.state().phase();
    }
  }

  /** Prepares to switch {@code local}, which is in {@code directory}; call {@link #resume} next. */
  public LiveSwitch(
      Path directory,
      LocalDatabase local,
      Function<DatabaseAddress, RemoteDatabase> dialer,
      BooleanSupplier isNative,
      Settings settings,
      WallClock clock) {
    this.isNative = isNative;
    this.directory = directory;
    this.local = local;
    this.dialer = dialer;
    this.settings = settings;
    this.clock = clock;
  }

  /**
   * Refuses a directory that no server may open.
   *
   * @throws CopyException if {@code wcn db import} has not finished there, or a file is damaged
   */
  public static void requireServable(Path directory) {
    if (SwitchFile.readFrom(directory).filter(SwitchFile::isImport).isEmpty()) {
      var _ = Checkpoint.completeIn(directory);
    }
  }

  /** Returns whether the server of {@code directory} forwards requests to another database. */
  public static boolean isUnderWayIn(Path directory) {
    return SwitchFile.existsIn(directory);
  }

  /** Returns whether the database in {@code directory} lacks records that the reference's has. */
  public static boolean leavesIncomplete(Path directory) {
    return SwitchFile.readFrom(directory)
        .filter(file -> file.state().reader() != SwitchState.Side.OURS)
        .isPresent();
  }

  /** Resumes the switch that is saved in the directory, if there is one. */
  public synchronized void resume() {
    Optional<SwitchFile> saved = SwitchFile.readFrom(directory);
    hasTakenOver = isImported() && saved.map(SwitchFile::isImport).orElse(true);
    if (hasTakenOver) {
      saved.ifPresent(_ -> local.removeSwitchFile());
    } else if (saved.isPresent()) {
      Session resumed = startSession(saved.get(), dialer.apply(saved.get().reference()));
      if (resumed.phase() == Phase.COPYING) {
        startCopy(resumed);
      }
    }
  }

  private boolean isImported() {
    return local.checkpoint().filter(saved -> saved.progress().isComplete()).isPresent();
  }

  /** Returns where requests go; nothing if the database takes part in no switch. */
  public Optional<Route> route() {
    Session current = session;
    return current == null ? Optional.empty() : Optional.of(current.route());
  }

  /** Returns the transfers for which a copy waits before it begins. */
  public LocalTransfers localTransfers() {
    return localTransfers;
  }

  /** Returns whether another database takes part in serving the operator's records. */
  public boolean isUnderWay() {
    return stateUnderWay().isPresent();
  }

  private Optional<SwitchState> stateUnderWay() {
    return route().map(Route::state).filter(state -> !state.hasOursTakenOver());
  }

  /** Carries out a request and returns the resulting status. May wait for the other database. */
  public SwitchStatus handle(SwitchRequest request) {
    try {
      switch (request.action()) {
        case FROM -> prepare(Direction.FROM_REFERENCE, request.reference());
        case TO -> prepare(Direction.TO_REFERENCE, request.reference());
        case COPY -> copy(request.bytesPerSecond());
        case CANCEL -> cancel();
        case STATUS -> {}
      }
      return status();
    } catch (RuntimeException refusal) {
      return new SwitchStatus(status().state(), progress, SwitchStatus.Failure.of(refusal));
    }
  }

  private synchronized SwitchStatus status() {
    return new SwitchStatus(
        hasTakenOver ? TAKEN_OVER : stateUnderWay().orElse(null), progress, failure);
  }

  private static CopyException wrongStep(String why) {
    return new CopyException(CopyException.Kind.WRONG_STEP, why);
  }

  /**
   * Refuses a copy in native mode. The reference misreads its records, and a copy lacks tombstones.
   */
  public static void requireAllowed(boolean isNative) {
    if (isNative) {
      throw new CopyException(CopyException.Kind.REFUSED, ReleaseFence.NO_SWITCH);
    }
  }

  private void prepare(Direction direction, String address) {
    hasTakenOver &= direction == Direction.FROM_REFERENCE;
    requireAllowed(isNative.getAsBoolean());
    Session before = session;
    SwitchState prepared = new SwitchState(direction, Phase.PREPARED);
    Optional<SwitchState> underWay = stateUnderWay();
    if (underWay.isPresent() && !underWay.get().equals(prepared)) {
      throw wrongStep("another switch is under way; see \"wcn db switch status\"");
    }
    if (direction == Direction.TO_REFERENCE) {
      local.requireComplete();
    } else if (isImported()) {
      throw wrongStep(ALREADY_TAKEN_OVER);
    } else if (underWay.isEmpty() && (local.checkpoint().isPresent() || local.hasClientRecords())) {
      throw DatabaseCopy.wrongTarget(local, "is not empty");
    }
    DatabaseAddress other = DatabaseAddress.parse(address);
    RemoteDatabase reference = dialer.apply(other);
    try {
      if (!reference.isReference()) {
        throw new CopyException(
            CopyException.Kind.REFUSED,
            other + " is a database of wcn-java, not one of the reference. Nothing was changed");
      }
      if (direction == Direction.TO_REFERENCE) {
        requireEmpty(reference);
      }
      saveAndEnter(
          new SwitchFile(prepared, other, /* bytesPerSecond= */ 0, /* missingSince= */ 0),
          reference);
    } catch (RuntimeException e) {
      reference.close();
      throw e;
    }
    if (before != null) {
      before.reference().close();
    }
  }

  /**
   * Refuses a target with records, because records left by an earlier copy may have been deleted
   * from the source since.
   */
  private static void requireEmpty(RemoteDatabase target) {
    if (!target.isEmpty()) {
      throw DatabaseCopy.wrongTarget(target, "is not empty");
    }
  }

  private void copy(long bytesPerSecond) {
    Session prepared = session;
    if (hasTakenOver) {
      return;
    }
    if (prepared == null || prepared.file().state().hasOursTakenOver()) {
      throw wrongStep("name the other database first, with \"wcn db switch from\" or \"to\"");
    }
    if (prepared.phase() != Phase.PREPARED) {
      return;
    }
    requireAllowed(isNative.getAsBoolean());
    copyEnded.join();
    if (prepared.file().isImport()) {
      local.clear();
    } else {
      local.requireComplete();
      requireEmpty(prepared.reference());
    }
    SwitchFile before = prepared.file();
    newCopy(prepared).prepareForDualWrites();
    startCopy(
        saveAndEnter(
            new SwitchFile(
                before.state().withPhase(Phase.COPYING),
                before.reference(),
                bytesPerSecond,
                local.missingSince()),
            prepared.reference()));
  }

  private synchronized void cancel() {
    Session current = session;
    if (hasTakenOver || (current != null && current.phase() == Phase.COMPLETE)) {
      throw wrongStep(ALREADY_TAKEN_OVER);
    }
    if (current == null) {
      throw wrongStep("no switch is under way");
    }
    if (current.file().isImport()) {
      saveAndEnter(current.file().withPhase(Phase.PREPARED), current.reference());
    } else {
      local.removeSwitchFile();
      failure = null;
      progress = null;
      close();
    }
  }

  /** Saves {@code next}, and only then routes requests by it. */
  private synchronized Session saveAndEnter(SwitchFile next, RemoteDatabase reference) {
    next.saveIn(directory);
    failure = null;
    if (next.state().phase() != Phase.COMPLETE) {
      progress = null;
    }
    return startSession(next, reference);
  }

  private synchronized Session startSession(SwitchFile file, RemoteDatabase reference) {
    log.atInfo()
        .addKeyValue("direction", file.state().direction())
        .addKeyValue("phase", file.state().phase())
        .addKeyValue("reference", file.reference())
        .log("The database is taking part in a switch; see wcn db switch status");
    Session next = new Session(file, new Route(file.state(), reference));
    session = next;
    return next;
  }

  private DatabaseCopy newCopy(Session copying) {
    boolean isImport = copying.file().isImport();
    return new DatabaseCopy(
        isImport ? copying.reference() : local,
        isImport ? local : copying.reference(),
        new DatabaseCopy.Settings(
            settings.shardsPerStep(),
            settings.firstRetryDelay(),
            TransferPace.of(copying.file().bytesPerSecond())),
        status -> updateProgress(copying, status),
        clock);
  }

  private synchronized void updateProgress(Session copying, DatabaseCopy.Status status) {
    requireCopyMayContinue(copying);
    progress = status;
  }

  private void requireCopyMayContinue(Session copying) {
    if (!copying.equals(session)) {
      throw new CancellationException("the copy was cancelled");
    }
    requireAllowed(isNative.getAsBoolean());
    // Verification can miss data lost during the copy (a lost deletion, or a loss in
    // shards that were already compared), so abort on any loss.
    if (copying.file().isImport() && copying.file().missingSince() != local.missingSince()) {
      throw new CopyException(
          CopyException.Kind.INCOMPLETE_TARGET,
          local.name() + " may have lost records during the copy; the log says why. Copy again");
    }
  }

  /**
   * Runs the copy on a platform thread, because engines must not be called from virtual threads.
   */
  private void startCopy(Session copying) {
    copyEnded =
        CompletableFuture.runAsync(
            () -> runCopy(copying), Thread.ofPlatform().name("switch-copy").daemon()::start);
  }

  private void runCopy(Session copying) {
    try {
      LockSupport.parkNanos(settings.drain().toNanos());
      updateProgress(
          copying, new DatabaseCopy.Status("Waiting for transfers", 0, 0, CopyCounts.NONE));
      localTransfers.awaitRunning();
      requireCopyMayContinue(copying);
      DatabaseCopy copy = newCopy(copying);
      complete(copying, copy, copy.copyDuringDualWrites());
    } catch (RuntimeException e) {
      fail(copying, e);
    }
  }

  private synchronized void complete(Session copying, DatabaseCopy copy, CopyCounts counts) {
    requireCopyMayContinue(copying);
    progress = DatabaseCopy.Status.finished(counts);
    SwitchFile complete = copying.file().withPhase(Phase.COMPLETE);
    if (complete.isImport()) {
      // The checkpoint is the commit point. After a crash, the next start does the rest.
      copy.markComplete();
      hasTakenOver = true;
      startSession(complete, copying.reference());
      copying.reference().close();
      local.removeSwitchFile();
    } else {
      local.requireComplete();
      copy.markComplete();
      saveAndEnter(complete, copying.reference());
    }
  }

  private synchronized void fail(Session copying, RuntimeException why) {
    if (!copying.equals(session)) {
      return;
    }
    log.atError()
        .setCause(why)
        .log("The copy of the switch failed; the old database keeps serving");
    try {
      saveAndEnter(copying.file().withPhase(Phase.PREPARED), copying.reference());
    } catch (RuntimeException e) {
      log.error("The switch cannot be rolled back, so writes still go to both databases", e);
    }
    failure = SwitchStatus.Failure.of(why);
  }

  /** Ends the copy and the connection. The directory keeps the phase for the next start. */
  @Override
  public synchronized void close() {
    Session last = session;
    session = null;
    if (last != null) {
      last.reference().close();
      if (last.phase() == Phase.COMPLETE && !last.file().isImport()) {
        // The operator has switched to the reference, so our records are outdated. Mark them as
        // incomplete, so that no command takes them for a complete copy.
        local.markIncomplete();
      }
    }
  }
}
