package network.wcn.adapter.raft;

import static java.util.function.Predicate.not;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import network.wcn.domain.voters.GroupState;
import network.wcn.domain.voters.LogProgress;
import network.wcn.port.storage.engine.FileTree;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.util.MD5FileUtil;

/**
 * Inspects a voter's Raft log, snapshots and vote file before Ratis starts. Finds the last log
 * position, the newest state, and any damage: a voter that has lost an acknowledged entry or a vote
 * must not take part in Raft. Only {@link #repair} changes the files.
 */
final class StoredLog {
  static final String VOTE_FILE = "current/raft-meta";
  static final String SNAPSHOT_DIRECTORY = "sm";
  static final String LOG_DIRECTORY = "current";

  private static final String MEMBERS_FILE = "current/raft-meta.conf";

  private final Path root;

  /** Descriptions of damage that has certainly lost data. */
  private final List<String> losses = new ArrayList<>();

  private final List<Path> badSnapshots = new ArrayList<>();
  private final List<Path> segments = new ArrayList<>();
  private final List<LogEntryProto> entries = new ArrayList<>();
  private Optional<Path> snapshot = Optional.empty();
  private Optional<String> tornTail = Optional.empty();
  private Optional<GroupState> state = Optional.empty();
  private LogProgress storedProgress = LogProgress.NONE;

  private StoredLog(Path root) {
    this.root = root;
  }

  /**
   * Reads the directory of one Raft group, which may be missing.
   *
   * @throws IOException if access to a file is denied; a damaged file does not throw
   */
  static StoredLog read(Path root) throws IOException {
    StoredLog stored = new StoredLog(root);
    stored.readSnapshots();
    stored.readSegments();
    stored.replay();
    stored.storedProgress =
        new LogProgress(stored.readTerm(), stored.lastIndex(), stored.membersIndex());
    return stored;
  }

  /** Returns the state after all entries, including those not known to be committed. */
  Optional<GroupState> state() {
    return state;
  }

  /** Returns damage that may have lost nothing: a torn last entry, or a damaged snapshot. */
  Optional<String> recoverableDamage() {
    return tornTail.or(
        () -> badSnapshots.stream().map(file -> file.getFileName() + " is damaged").findFirst());
  }

  /**
   * Returns the data loss, if any, that forbids voting with these files.
   *
   * @param reached the progress that the voter is known to have made earlier
   */
  Optional<String> dataLoss(LogProgress reached) {
    if (!losses.isEmpty()) {
      return Optional.of(losses.getFirst());
    }
    if (tornTail.isPresent() && reached.equals(LogProgress.NONE)) {
      return tornTail; // Without recorded progress, the entry may have been acknowledged.
    }
    LogProgress requiredProgress = reached;
    for (Path file : Stream.concat(badSnapshots.stream(), snapshot.stream()).toList()) {
      requiredProgress =
          requiredProgress.atLeast(position(file).getTerm(), position(file).getIndex());
    }
    if (!entries.isEmpty()) {
      requiredProgress = requiredProgress.atLeast(entries.getLast().getTerm(), -1);
    }
    if (storedProgress.index() >= 0 && storedProgress.membersIndex() < 0) {
      return Optional.of(MEMBERS_FILE + " is lost or damaged");
    }
    return storedProgress.lossSince(requiredProgress);
  }

  /**
   * Removes what Ratis would fail on. Call it only if there is no {@link #dataLoss}; Ratis itself
   * cuts off a torn entry.
   */
  void repair() throws IOException {
    for (Path file : badSnapshots) {
      Files.delete(file);
    }
    // One checksum file that cannot be read makes Ratis overlook all snapshots.
    for (Path file : list(SNAPSHOT_DIRECTORY)) {
      if (isSnapshot(file) && storedMd5(file).isEmpty()) {
        var _ = MD5FileUtil.computeAndSaveMd5ForFile(file.toFile());
      }
    }
    if (endsBeforeSnapshot()) {
      for (Path file : segments) {
        Files.delete(file);
      }
    }
  }

  private void readSnapshots() throws IOException {
    List<Path> oldestFirst =
        list(SNAPSHOT_DIRECTORY).stream()
            .filter(StoredLog::isSnapshot)
            .sorted(Comparator.comparingLong(file -> position(file).getIndex()))
            .toList();
    for (Path file : oldestFirst) {
      try {
        Optional<GroupState> snapshotState = LedgerStateMachine.readSnapshot(file);
        if (storedMd5(file)
            .filter(not(MD5FileUtil.computeMd5ForFile(file.toFile())::equals))
            .isPresent()) {
          throw new IOException(file + " is not the snapshot that was written");
        }
        state = snapshotState;
        snapshot = Optional.of(file);
      } catch (AccessDeniedException e) {
        throw e;
      } catch (IOException _) {
        badSnapshots.add(file);
      }
    }
  }

  private static Optional<MD5Hash> storedMd5(Path snapshot) {
    try {
      return Optional.ofNullable(MD5FileUtil.readStoredMd5ForFile(snapshot.toFile()));
    } catch (IOException _) {
      return Optional.empty(); // The snapshot has a checksum of its own.
    }
  }

  private void readSegments() throws IOException {
    List<LogSegmentPath> sortedSegments = new ArrayList<>();
    for (Path file : list(LOG_DIRECTORY)) {
      // Ratis deletes an empty open segment when it is asked about it.
      if (file.toFile().length() > 0 || !file.toString().contains("log_inprogress_")) {
        Optional.ofNullable(LogSegmentPath.matchLogSegment(file)).ifPresent(sortedSegments::add);
      }
    }
    sortedSegments.sort(Comparator.comparing(LogSegmentPath::getStartEnd));
    for (LogSegmentPath segment : sortedSegments) {
      segments.add(segment.getPath());
      String name = String.valueOf(segment.getPath().getFileName());
      if (!read(segment)) {
        if (segment.equals(sortedSegments.getLast()) && name.contains("inprogress")) {
          tornTail = Optional.of(name + " ends with a torn entry");
        } else {
          losses.add(name + " is damaged or truncated");
        }
      }
    }
  }

  /**
   * Adds the entries of a segment up to the first bad one, and returns whether the segment is
   * intact.
   */
  private boolean read(LogSegmentPath segment) throws AccessDeniedException {
    try {
      int _ =
          LogSegment.readSegmentFile(
              segment.getPath().toFile(),
              segment.getStartEnd(),
              Log.Appender.BUFFER_BYTE_LIMIT_DEFAULT,
              Log.CorruptionPolicy.EXCEPTION,
              null,
              this::add);
    } catch (AccessDeniedException e) {
      throw e;
    } catch (IOException | IllegalStateException _) {
      return false;
    }
    String name = String.valueOf(segment.getPath().getFileName());
    return name.contains("inprogress")
        || (!entries.isEmpty() && name.endsWith("-" + entries.getLast().getIndex()));
  }

  private void add(LogEntryProto entry) {
    if (!entries.isEmpty() && entry.getIndex() != entries.getLast().getIndex() + 1) {
      losses.add(
          "in its log, entry %d follows entry %d"
              .formatted(entry.getIndex(), entries.getLast().getIndex()));
    }
    entries.add(entry);
  }

  private void replay() {
    long nextIndex = snapshotIndex() + 1;
    for (LogEntryProto entry : entries) {
      if (entry.getIndex() > nextIndex) {
        losses.add("neither its log nor a snapshot holds entry " + nextIndex);
        return;
      }
      if (entry.getIndex() == nextIndex) {
        state = LedgerStateMachine.after(state, entry);
        nextIndex++;
      }
    }
  }

  private long readTerm() throws IOException {
    Properties vote = new Properties();
    try (InputStream in = Files.newInputStream(root.resolve(VOTE_FILE))) {
      vote.load(in);
      // Ratis needs both properties. A truncated peer ID only keeps the voter from voting
      // in that term.
      if (vote.containsKey("votedFor")) {
        return Long.parseLong(vote.getProperty("term"));
      }
    } catch (AccessDeniedException e) {
      throw e;
    } catch (IOException | IllegalArgumentException _) {
      // Recorded as a loss below, like a missing property.
    }
    losses.add(VOTE_FILE + " is lost or damaged");
    return 0;
  }

  private long membersIndex() throws IOException {
    long inLog =
        entries.stream()
            .filter(entry -> entry.hasConfigurationEntry() && !endsBeforeSnapshot())
            .mapToLong(LogEntryProto::getIndex)
            .max()
            .orElse(-1);
    if (!Files.exists(root.resolve(MEMBERS_FILE))) {
      return inLog;
    }
    try {
      LogEntryProto members =
          LogEntryProto.parseFrom(Files.readAllBytes(root.resolve(MEMBERS_FILE)));
      if (members.hasConfigurationEntry()) {
        return Math.max(inLog, members.getIndex());
      }
    } catch (InvalidProtocolBufferException _) {
      // Recorded as a loss below, like a file without a configuration.
    }
    losses.add(MEMBERS_FILE + " is damaged");
    return inLog;
  }

  private boolean endsBeforeSnapshot() {
    return !entries.isEmpty() && entries.getLast().getIndex() < snapshotIndex();
  }

  private long snapshotIndex() {
    return snapshot.map(file -> position(file).getIndex()).orElse(-1L);
  }

  private long lastIndex() {
    return Math.max(snapshotIndex(), entries.isEmpty() ? -1 : entries.getLast().getIndex());
  }

  private static boolean isSnapshot(Path file) {
    return SimpleStateMachineStorage.SNAPSHOT_REGEX
        .matcher(String.valueOf(file.getFileName()))
        .matches();
  }

  private static TermIndex position(Path snapshot) {
    return SimpleStateMachineStorage.getTermIndexFromSnapshotFile(snapshot.toFile());
  }

  private List<Path> list(String name) throws IOException {
    Path directory = root.resolve(name);
    return Files.isDirectory(directory)
        ? FileTree.namesIn(directory).stream().map(directory::resolve).toList()
        : List.of();
  }
}
