package network.wcn.domain.reference;

import com.dynatrace.hash4j.hashing.Hashing;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.record.Expiration;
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

  /**
   * The hashes of the keys with the versions of their TTL changes, as far as sources show those.
   */
  private final Set<Long> renewals = new HashSet<>();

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
    if (record.header().version().isAfter(record.header().payloadVersion())) {
      renewals.add(hash(keyHash, record.header().version()));
    }
    Expiration expiration = record.header().expiration();
    long content =
        Hashing.xxh3_64()
            .hashLongLongToLong(
                Hashing.xxh3_64().hashBytesToLong(record.payload().unsafeArray()),
                expiration.unixSeconds());
    return Integer.bitCount(
            holders
                .computeIfAbsent(keyHash, unused -> new HashMap<>(2))
                .merge(content, 1 << pass, (a, b) -> a | b))
        >= majority;
  }

  /** Counts the answer of an unread replica to a read. Each may answer once for a key. */
  public void addAnswer(long keyHash, Optional<StoredRecord> answer) {
    int pass = passCount + answerCounts.merge(keyHash, 1, Integer::sum) - 1;
    answer.ifPresent(record -> add(pass, keyHash, record));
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

  /**
   * Returns whether a value has the version of a TTL change, which the reference gives to whatever
   * value it has. That says nothing about the value's age.
   */
  public boolean hasVersionOfRenewal(long keyHash, RecordHeader value) {
    return renewals.contains(hash(keyHash, value.payloadVersion()));
  }

  private static long hash(long keyHash, RecordVersion version) {
    return Hashing.xxh3_64().hashLongLongToLong(keyHash, version.micros());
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
