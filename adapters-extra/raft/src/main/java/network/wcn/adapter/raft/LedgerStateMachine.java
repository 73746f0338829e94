package network.wcn.adapter.raft;

import java.io.File;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.membership.ContractEvent;
import network.wcn.domain.voters.GroupState;
import network.wcn.domain.voters.LogProgress;
import network.wcn.port.storage.engine.FileTree;
import network.wcn.wire.MalformedMessageException;
import network.wcn.wire.postcard.PostcardReader;
import network.wcn.wire.postcard.PostcardWriter;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.MD5FileUtil;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A voter's replicated state machine. Apache Ratis, the Raft library, calls it to apply committed
 * log entries to the {@link GroupState}, and to write and load snapshots.
 *
 * <p>Each change is published as an immutable {@link Applied}, so readers need no lock.
 */
final class LedgerStateMachine extends BaseStateMachine {
  private static final Logger log = LoggerFactory.getLogger(LedgerStateMachine.class);

  /** How many recent events are kept. A subscriber that is further behind rereads the view. */
  private static final int MAX_EVENTS = 256;

  private final SimpleStateMachineStorage storage = new SimpleStateMachineStorage();
  private volatile Applied applied = new Applied(Optional.empty(), List.of());
  private final ProgressFile progress;
  private final RatisDirectories directories;
  private volatile boolean hasFailed;

  /** The term of the latest list of members, if that has both the old and the new ones. */
  private volatile OptionalLong unfinishedChangeTerm = OptionalLong.empty();

  private volatile OptionalLong inheritedChangeTerm = OptionalLong.empty();

  LedgerStateMachine(VoterDirectory directory) {
    this.progress = directory.progress();
    this.directories = directory.ratisDirectories();
  }

  /** An entry of the log: a command, and the Unix time in seconds at which a voter received it. */
  record Entry(long receivedAt, SignedCommand signed) {
    void write(PostcardWriter out) {
      out.u64(receivedAt);
      signed.write(out);
    }

    static Entry read(PostcardReader in) {
      return new Entry(in.u64(), SignedCommand.read(in));
    }
  }

  /**
   * The applied state, its newest events, and a latch that opens when a newer state is published.
   */
  record Applied(Optional<GroupState> state, List<ContractEvent> events, CountDownLatch replaced) {
    Applied(Optional<GroupState> state, List<ContractEvent> events) {
      this(state, List.copyOf(events), new CountDownLatch(1));
    }

    BigInteger version() {
      return state.map(GroupState::version).orElse(BigInteger.ZERO);
    }
  }

  Applied applied() {
    return applied;
  }

  /**
   * Returns whether the log or the progress file could not be written. Ratis would not stop by
   * itself, but keep failing.
   */
  boolean hasFailed() {
    return hasFailed;
  }

  /** Returns whether the leader of {@code term} was elected during a change of the members. */
  boolean hasInheritedChange(long term) {
    return inheritedChangeTerm.equals(OptionalLong.of(term));
  }

  @Override
  public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto entry) {
    fail(cause);
  }

  private void fail(Throwable cause) {
    if (!hasFailed) {
      log.error("The voter's directory cannot be written", cause);
    }
    hasFailed = true;
  }

  private void recordProgress(UnaryOperator<LogProgress> change) {
    try {
      progress.update(change);
    } catch (IOException e) {
      fail(e);
    }
  }

  /** Returns whether the log's directory could be synced. */
  private boolean syncLog() {
    try {
      directories.syncLog();
      return true;
    } catch (IOException e) {
      fail(e);
      return false;
    }
  }

  /** Ratis waits for this before it counts entries as stored. They may be in a new segment. */
  @Override
  public CompletableFuture<Void> flush(long logIndex) {
    try {
      directories.syncLog();
      return CompletableFuture.completedFuture(null);
    } catch (IOException e) {
      fail(e);
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Makes a new leader's vote for itself durable. {@link VoteSync} does that for other votes. */
  @Override
  public void notifyLeaderChanged(RaftGroupMemberId self, @Nullable RaftPeerId leader) {
    if (self.getPeerId().equals(leader)) {
      boolean _ = syncLog();
    }
  }

  @Override
  public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto members) {
    if (unfinishedChangeTerm.orElse(term) != term) {
      inheritedChangeTerm = OptionalLong.of(term);
    }
    unfinishedChangeTerm =
        members.getOldPeersCount() > 0 ? OptionalLong.of(term) : OptionalLong.empty();
    // Ratis has just renamed its list of members into place.
    if (syncLog()) {
      recordProgress(reached -> reached.atLeast(term, index).withMembersAt(index));
    }
  }

  private void publish(Optional<GroupState> state, List<ContractEvent> events) {
    Applied before = applied;
    applied =
        new Applied(state, events.subList(Math.max(0, events.size() - MAX_EVENTS), events.size()));
    before.replaced().countDown();
  }

  @Override
  public void initialize(RaftServer server, RaftGroupId group, RaftStorage raftStorage)
      throws IOException {
    super.initialize(server, group, raftStorage);
    storage.init(raftStorage);
    reinitialize();
  }

  @Override
  public void pause() {
    if (getLifeCycle().compareAndTransition(LifeCycle.State.RUNNING, LifeCycle.State.PAUSING)) {
      getLifeCycle().transition(LifeCycle.State.PAUSED);
    }
  }

  @Override
  public void reinitialize() throws IOException {
    // Ratis has just created its directories, or installed a snapshot from the leader.
    directories.syncAll();
    getLifeCycle().<IOException>startAndTransition(this::loadSnapshot);
  }

  private void loadSnapshot() throws IOException {
    SingleFileSnapshotInfo snapshot = storage.loadLatestSnapshot();
    if (snapshot == null) {
      return;
    }
    publish(readSnapshot(snapshot.getFile().getPath()), List.of());
    setLastAppliedTermIndex(snapshot.getTermIndex());
    recordProgress(reached -> reached.atLeast(snapshot.getTerm(), snapshot.getIndex()));
  }

  static Optional<GroupState> readSnapshot(Path file) throws IOException {
    try {
      return CheckedFormat.SNAPSHOT.decode(
          Bytes.wrap(Files.readAllBytes(file)), in -> in.option(GroupCodec::state));
    } catch (MalformedMessageException e) {
      throw new IOException("the snapshot " + file + " cannot be read: " + e.getMessage(), e);
    }
  }

  /** Writes a snapshot. Runs on the thread that applies the log, so the state matches the index. */
  @Override
  public long takeSnapshot() throws IOException {
    TermIndex last = getLastAppliedTermIndex();
    File file = storage.getSnapshotFile(last.getTerm(), last.getIndex());
    FileTree.replace(
        file.toPath(),
        CheckedFormat.SNAPSHOT.encode(out -> out.option(applied.state(), GroupCodec::put)));
    FileInfo written = new FileInfo(file.toPath(), MD5FileUtil.computeAndSaveMd5ForFile(file));
    storage.updateLatestSnapshot(new SingleFileSnapshotInfo(written, last));
    return last.getIndex();
  }

  @Override
  public StateMachineStorage getStateMachineStorage() {
    return storage;
  }

  @Override
  public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
    LogEntryProto logEntry = transaction.getLogEntry();
    GroupState.Step step = step(applied.state(), logEntry);
    recordProgress(reached -> reached.atLeast(logEntry.getTerm(), logEntry.getIndex()));
    if (step.next().isPresent()) {
      publish(
          step.next(), Stream.concat(applied.events().stream(), step.event().stream()).toList());
    }
    updateLastAppliedTermIndex(logEntry.getTerm(), logEntry.getIndex());
    return CompletableFuture.completedFuture(
        RatisSetup.message(out -> GroupCodec.put(out, step.outcome())));
  }

  /** Returns the state after a log entry of any kind. Only commands change it. */
  static Optional<GroupState> after(Optional<GroupState> state, LogEntryProto logEntry) {
    return logEntry.hasStateMachineLogEntry()
        ? step(state, logEntry).next().or(() -> state)
        : state;
  }

  private static GroupState.Step step(Optional<GroupState> state, LogEntryProto logEntry) {
    // An entry that this release cannot read stops the voter. Skipping it would make
    // the voters' states diverge.
    Entry entry =
        LedgerCodec.decode(
            Bytes.wrap(logEntry.getStateMachineLogEntry().getLogData().toByteArray()), Entry::read);
    return entry.signed().applyTo(state, entry.receivedAt());
  }

  /** Returns an empty reply. A query serves only to prove that {@link #applied} is up to date. */
  @Override
  public CompletableFuture<Message> query(Message request) {
    return CompletableFuture.completedFuture(Message.EMPTY);
  }
}
