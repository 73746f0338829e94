package network.wcn.domain.transfer;

import java.util.OptionalLong;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.record.Retention;

/**
 * Decides when a database may vote in reads: only for shards of which it holds every write that it
 * has ever acknowledged.
 *
 * <p>A read quorum and a write quorum always share a replica. If that replica has lost the write
 * and answers "nothing", the write is hidden. So a database that may have lost writes still takes
 * new ones, but refuses to read its {@linkplain #missing missing shards}. What it still holds of
 * them it sends only to those who ask for a partial copy. It votes again when it was filled, or
 * when its operator releases it. No transition depends on time passing: a database that was
 * switched off has lost nothing.
 *
 * <pre>
 *  from            event                                               to
 *  (no directory)  it is created                                       NEW
 *  any             it is restored, copied or has lost files            INCOMPLETE
 *  not NEW         it is compacted after a day without use             INCOMPLETE
 *  NEW             the first request comes                             UNDECIDED
 *  UNDECIDED       a request of another keyspace version comes         INCOMPLETE
 *  NEW, UNDECIDED  a node of the reference delivers a migration's data COMPLETE
 *  NEW, UNDECIDED  a node of ours reports                              INCOMPLETE
 *  INCOMPLETE      a node of ours reports that the last shard has come COMPLETE
 *  any             an import has copied a whole database               COMPLETE
 *  not COMPLETE    the operator releases it                            RELEASED
 * </pre>
 *
 * <p>{@link TransferSchedule} decides when our nodes report a shard. Nodes of the reference report
 * nothing, so behind them the database has to tell a joining operator from a member that lost its
 * disk. A member gets requests before a migration starts, so it sees two keyspace versions. A
 * joiner sees only the new one. A joiner has never acknowledged anything, and its vote does no harm
 * while it is filled: the old replica set decides until the migration is over.
 *
 * @param missing the shards for which the database does not vote
 * @param keyspaceVersion of all requests so far; present only while {@link State#UNDECIDED}
 * @see "docs/operate/recovery.md#rebuilding-a-database"
 */
public record Completeness(State state, MissingShards missing, OptionalLong keyspaceVersion) {

  /** What a database knows about its own data. */
  public enum State {
    /** It was created empty, and has had no request. */
    NEW,
    /** It was created empty, and belongs either to a joiner or to a member that lost its disk. */
    UNDECIDED,
    /** It may lack acknowledged writes of the missing shards. */
    INCOMPLETE,
    /** It holds all that it has acknowledged. */
    COMPLETE,
    /** It may lack acknowledged writes, but its operator has decided that it votes. */
    RELEASED
  }

  /**
   * Checks that the parts agree.
   *
   * @throws IllegalArgumentException if a database that votes has missing shards, or the reverse
   */
  public Completeness {
    boolean votes = state == State.COMPLETE || state == State.RELEASED;
    if (votes != missing.shards().isEmpty()) {
      throw new IllegalArgumentException(
          "a database that is " + state + " cannot lack " + missing.shards());
    }
  }

  private static Completeness of(State state, MissingShards missing) {
    return new Completeness(state, missing, OptionalLong.empty());
  }

  /** Returns the state of a database that was just created. */
  public static Completeness created(long nowUnixMicros) {
    return of(State.NEW, MissingShards.all(nowUnixMicros));
  }

  /** Returns the state of a database that lacks exactly {@code missing}. */
  public static Completeness lacking(MissingShards missing) {
    return of(missing.shards().isEmpty() ? State.COMPLETE : State.INCOMPLETE, missing);
  }

  /** Returns the state that was saved as {@code state} and {@code missing}. */
  public static Completeness saved(State state, MissingShards missing) {
    boolean isNew = state == State.NEW && missing.shards().equals(ShardSet.ALL);
    boolean isReleased = state == State.RELEASED && missing.shards().isEmpty();
    return isNew || isReleased ? of(state, missing) : lacking(missing);
  }

  /** Returns the state after any write may have been lost. Reports of before no longer count. */
  public Completeness afterLoss(long nowUnixMicros) {
    return lacking(MissingShards.all(Math.max(nowUnixMicros, missing.since() + 1)));
  }

  /**
   * Returns whether a compaction may lose acknowledged writes if it goes by a clock that no write
   * has confirmed. A long downtime cannot be told from a clock that is far ahead, by which live
   * records look expired.
   */
  public static boolean compactionMayLoseWrites(long lastUsedUnixSeconds, long nowUnixSeconds) {
    return nowUnixSeconds - lastUsedUnixSeconds > Retention.TOMBSTONE_TTL_SECONDS;
  }

  /** Returns the state after a read or write that a coordinator sent with {@code version}. */
  public Completeness afterRequest(long version) {
    return switch (state) {
      case NEW -> new Completeness(State.UNDECIDED, missing, OptionalLong.of(version));
      case UNDECIDED -> keyspaceVersion.equals(OptionalLong.of(version)) ? this : lacking(missing);
      case INCOMPLETE, COMPLETE, RELEASED -> this;
    };
  }

  /** Returns the state after a node of the reference has delivered a shard of a migration. */
  public Completeness afterReferenceTransfer() {
    return switch (state) {
      case NEW, UNDECIDED -> afterImport();
      case INCOMPLETE, COMPLETE, RELEASED -> this;
    };
  }

  /** Returns the state after a node of ours has said what is still missing. */
  public Completeness afterReport(MissingShards reported) {
    return saved(state == State.RELEASED ? state : State.INCOMPLETE, missing.merge(reported));
  }

  /** Returns the state after everything was copied from the operator's previous database. */
  public Completeness afterImport() {
    return of(State.COMPLETE, nothingMissing());
  }

  /** Returns the state after the operator has decided that the database votes with what it has. */
  public Completeness afterRelease() {
    return state == State.COMPLETE ? this : of(State.RELEASED, nothingMissing());
  }

  private MissingShards nothingMissing() {
    return new MissingShards(missing.since(), ShardSet.EMPTY);
  }

  /** Returns whether the database votes for every shard. */
  public boolean votes() {
    return missing.shards().isEmpty();
  }
}
