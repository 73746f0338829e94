package network.wcn.domain.reference;

import com.dynatrace.hash4j.hashing.Hashing;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.record.PayloadKind;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.Retention;
import network.wcn.domain.record.StoredRecord;

/**
 * Counts the sources of a copy in compatible mode. A value is stored only once a majority of the
 * replicas has sent it with the same expiration, as in a read. A tombstone is stored once a
 * majority has sent no value, because an older write can still arrive.
 *
 * <p>A key is <em>disputed</em> if a majority has a value for it, but no majority has the same one.
 * A failed write on top of an acknowledged one leaves that. The copy must not leave such a key out,
 * or it adds a vote for "not found". Not thread-safe.
 */
public final class MajorityTally {
  private final int majority;
  private final int passCount;
  private final int unreadCount;
  private final long nowUnixSeconds;

  /**
   * By the hash of the key and then of the content, the passes that have sent a value, one bit
   * each.
   */
  private final Map<Long, Map<Long, Integer>> holders = new HashMap<>();

  /** The hashes of the keys that were written during the copy, and so sent to us directly. */
  private final Set<Long> written = new HashSet<>();

  /** By the hash of a key, how many of the unread replicas have answered a read of it. */
  private final Map<Long, Integer> answerCounts = new HashMap<>();

  /** By the hash of a key and then of the content, the version of each value in those answers. */
  private final Map<Long, Map<Long, RecordVersion>> answeredVersions = new HashMap<>();

  /** By the hash of a key and a version, the content that was first sent with that version. */
  private final Map<Long, Long> contents = new HashMap<>();

  /** The hashes of the keys that have different values with the same version. */
  private final Set<Long> unranked = new HashSet<>();

  /** By the hash of a key, the highest version of a record that may be a delete. */
  private final Map<Long, RecordVersion> possibleDeletes = new HashMap<>();

  public MajorityTally(int majority, int passCount, long nowUnixSeconds) {
    this.majority = majority;
    this.passCount = passCount;
    this.unreadCount = 2 * majority - 1 - passCount;
    this.nowUnixSeconds = nowUnixSeconds;
  }

  /** Counts a record, and returns whether to store it. */
  @CanIgnoreReturnValue
  public boolean add(int pass, long keyHash, StoredRecord record) {
    if (!record.isLive(nowUnixSeconds)) {
      return record.header().kind() == PayloadKind.TOMBSTONE
          && pass + 1 - holderCount(keyHash) >= majority;
    }
    if (record.header().version().unixSeconds() >= nowUnixSeconds) {
      written.add(keyHash);
    }
    long content = contentOf(record);
    long ofVersion =
        Hashing.xxh3_64().hashLongLongToLong(keyHash, record.header().version().micros());
    if (contents.computeIfAbsent(ofVersion, unused -> content) != content) {
      unranked.add(keyHash);
    }
    return Integer.bitCount(
            holders
                .computeIfAbsent(keyHash, unused -> new HashMap<>(2))
                .merge(content, 1 << pass, (a, b) -> a | b))
        >= majority;
  }

  private static long contentOf(StoredRecord record) {
    return Hashing.xxh3_64()
        .hashLongLongToLong(
            Hashing.xxh3_64().hashBytesToLong(record.payload().unsafeArray()),
            record.header().expiration().unixSeconds());
  }

  /** Counts the answer of an unread replica to a read. Each may answer once for a key. */
  public void addAnswer(long keyHash, Optional<StoredRecord> answer) {
    int pass = passCount + answerCounts.merge(keyHash, 1, Integer::sum) - 1;
    answer.ifPresent(record -> {
      add(pass, keyHash, record);
      answeredVersions
          .computeIfAbsent(keyHash, unused -> new HashMap<>(2))
          .merge(contentOf(record), record.header().version(), RecordVersion::max);
    });
  }

  /** Returns whether our own replica is the only one whose vote is unknown. */
  public boolean hasAllOtherVotes(long keyHash) {
    return unknownCount(keyHash) <= 1;
  }

  private int unknownCount(long keyHash) {
    return unreadCount - answerCounts.getOrDefault(keyHash, 0);
  }

  /** Returns whether a majority of the replicas has sent no value for the key. */
  public boolean isOutvoted(long keyHash) {
    return holderCount(keyHash) + unknownCount(keyHash) < majority;
  }

  /** Returns whether the key is disputed, once all passes have run. */
  public boolean isDisputed(long keyHash) {
    return holderCount(keyHash) >= majority
        && mostVotes(keyHash) < majority
        && !written.contains(keyHash);
  }

  public boolean hasDisputes() {
    return holders.keySet().stream().anyMatch(this::isDisputed);
  }

  /** Notes a record of the reference that is a delete, or a TTL change without its value. */
  public void addPossibleDelete(long keyHash, RecordVersion version) {
    possibleDeletes.merge(keyHash, version, RecordVersion::max);
  }

  /**
   * Returns whether a value without a majority may get our vote. It may not if an unread replica
   * may have acknowledged a later delete, a later value that another has answered with, or another
   * value to which a TTL change has given the same version.
   */
  public boolean isUncontradicted(long keyHash, StoredRecord value) {
    RecordVersion version = value.header().version();
    boolean mayBeOverwritten =
        unranked.contains(keyHash) && mostVotes(keyHash) + unknownCount(keyHash) >= majority;
    boolean mayBeDeleted =
        holderCount(keyHash) < majority
            && possibleDeletes.getOrDefault(keyHash, RecordVersion.NONE).isAfter(version);
    boolean mayBeStale =
        answeredVersions.getOrDefault(keyHash, Map.of()).entrySet().stream()
            .filter(
                answer -> answer.getKey() != contentOf(value) && answer.getValue().isAfter(version))
            .anyMatch(
                answer -> votesFor(keyHash, answer.getKey()) + unknownCount(keyHash) >= majority);
    return !mayBeOverwritten && !mayBeDeleted && !mayBeStale;
  }

  private int votesFor(long keyHash, long content) {
    return Integer.bitCount(holders.getOrDefault(keyHash, Map.of()).getOrDefault(content, 0));
  }

  /**
   * Notes a record of the local database. A recent one explains why the passes differ, and settles
   * that.
   */
  public void addLocal(long keyHash, RecordHeader local) {
    if (local.version().unixSeconds() >= nowUnixSeconds - Retention.LEEWAY_SECONDS) {
      holders.remove(keyHash);
    }
  }

  /** Returns whether a value would have a majority only with the replicas that were not heard. */
  public boolean isUndecided(long keyHash) {
    int votes = mostVotes(keyHash);
    return votes > 0
        && votes < majority
        && votes + unknownCount(keyHash) >= majority
        && !isDisputed(keyHash);
  }

  public long undecidedCount() {
    return holders.keySet().stream().filter(this::isUndecided).count();
  }

  private int holderCount(long keyHash) {
    return Integer.bitCount(passesByContent(keyHash).stream().reduce(0, (a, b) -> a | b));
  }

  private int mostVotes(long keyHash) {
    return passesByContent(keyHash).stream().mapToInt(Integer::bitCount).max().orElse(0);
  }

  private Collection<Integer> passesByContent(long keyHash) {
    return holders.getOrDefault(keyHash, Map.of()).values();
  }
}
