package network.wcn.domain.transfer;

import java.util.OptionalLong;
import network.wcn.domain.keyspace.MissingShards;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.record.Retention;

/**
 * Keeps a database that may have lost data out of read quorums. A database serves reads of a shard
 * ("votes") only if it still holds every write to that shard that it has acknowledged.
 *
 * <p>A read quorum and a write quorum always share a replica. If that replica has lost the write
 * and answers "nothing", the write is hidden. So a database that may have lost writes still accepts
 * new ones, but refuses to read its {@linkplain #missing missing shards}. It sends their remaining
 * records only on an explicit request for a partial copy. It serves reads again once it is rebuilt,
 * or when its operator forces it online with {@code wcn db release}. No transition depends on time
 * passing: a database that was switched off has lost nothing.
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
 * <p>{@link TransferSchedule} decides when a node reports a shard as rebuilt. Nodes of the
 * reference implementation send no such reports, so their database must itself distinguish a
 * joining operator from a member that lost its disk. A member gets requests before a migration
 * starts, so it sees two keyspace versions. A joining operator sees only the new one. It has never
 * acknowledged anything, so its replies are harmless while it copies: the old replica set decides
 * until the migration is over.
 *
 * @param missing the shards for which the database refuses reads
 * @param keyspaceVersion the keyspace version of all requests so far; present only while {@link
 *     State#UNDECIDED}
 * @see "docs/operate/recovery.md#rebuilding-a-database"
 */
public record Completeness(State state, MissingShards missing, OptionalLong keyspaceVersion) {

  /** What a database knows about its own data. */
  public enum State {
    /** It was created empty, and has had no request. */
    NEW,
    /**
     * It was created empty, and belongs either to a joining operator or to a member that lost its
     * disk.
     */
    UNDECIDED,
    /** It may lack acknowledged writes of the missing shards. */
    INCOMPLETE,
    /** It holds all that it has acknowledged. */
    COMPLETE,
    /** It may lack acknowledged writes, but its operator has forced it online. */
    RELEASED
  }

  /**
   * Checks that the parts agree.
   *
   * @throws IllegalArgumentException if a database that serves all reads has missing shards, or the
   *     reverse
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

  /** Returns the state after a possible loss of data. Earlier rebuild reports become invalid. */
  public Completeness afterLoss(long nowUnixMicros) {
    return lacking(MissingShards.all(Math.max(nowUnixMicros, missing.since() + 1)));
  }

  /**
   * Returns whether a compaction could lose acknowledged writes by trusting a clock that no write
   * has confirmed. A long downtime looks the same as a clock that is far ahead, and such a clock
   * makes live records look expired.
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

  /**
   * Returns the state after a node of the reference implementation has delivered a shard of a
   * migration.
   */
  public Completeness afterReferenceTransfer() {
    return switch (state) {
      case NEW, UNDECIDED -> afterImport();
      case INCOMPLETE, COMPLETE, RELEASED -> this;
    };
  }

  /** Returns the state after a node has reported which shards are still missing. */
  public Completeness afterReport(MissingShards reported) {
    return saved(state == State.RELEASED ? state : State.INCOMPLETE, missing.merge(reported));
  }

  /** Returns the state after everything was copied from the operator's previous database. */
  public Completeness afterImport() {
    return of(State.COMPLETE, nothingMissing());
  }

  /** Returns the state after the operator has forced the database online with the data it has. */
  public Completeness afterRelease() {
    return state == State.COMPLETE ? this : of(State.RELEASED, nothingMissing());
  }

  private MissingShards nothingMissing() {
    return new MissingShards(missing.since(), ShardSet.EMPTY);
  }

  /** Returns whether the database serves reads of every shard. */
  public boolean votes() {
    return missing.shards().isEmpty();
  }
}
