package network.wcn.client.internal.time;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.random.RandomGenerator;
import network.wcn.client.OperationException;
import network.wcn.client.RequestId;
import network.wcn.client.internal.Failures;
import network.wcn.domain.client.HybridLogicalClock;
import network.wcn.domain.client.update.ClientTime;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.TimeToLive;
import network.wcn.port.time.Ticker;

/**
 * Assigns versions and expirations to writes. The highest version of a record wins, so each new
 * version is higher than any that this client has read for the record. Thread-safe.
 */
public final class WriteClock {
  private final NetworkTime time;
  private final RandomGenerator random;
  private final OwnExpirations expirations = new OwnExpirations();

  @GuardedBy("this")
  private final HybridLogicalClock versions = new HybridLogicalClock();

  /** Creates the clock of a real client. */
  public WriteClock(NetworkTime time) {
    this(time, new SecureRandom());
  }

  /**
   * Creates a clock whose behaviour depends only on the arguments.
   *
   * @param random the source of request IDs; must be thread-safe if several threads use this clock
   */
  public WriteClock(NetworkTime time, RandomGenerator random) {
    this.time = time;
    this.random = random;
  }

  public RecordVersion nextVersion(RecordKey key) {
    long nowMicros = time.unixMicrosForWrite();
    boolean isNetworkTime = time.agreesWithNodes();
    synchronized (this) {
      return isNetworkTime
          ? versions.nextAtNetworkTime(key, nowMicros)
          : versions.next(key, nowMicros);
    }
  }

  /**
   * Returns the second that is {@code ttl} from now, rounded up.
   *
   * @throws OperationException if {@code ttl} is out of range
   */
  public Expiration expiration(Duration ttl) {
    try {
      return new TimeToLive(ttl, maxTtl()).expirationFrom(time.unixMicrosForWrite());
    } catch (IllegalArgumentException e) {
      throw Failures.of(OperationException.Kind.INVALID, String.valueOf(e.getMessage()));
    }
  }

  /** Returns whether the next version has to wait for the time of the nodes. */
  public boolean mayBlock() {
    return time.mustSynchronize();
  }

  public long unixMillis() {
    return time.unixMicros() / 1_000;
  }

  public ClientTime now(Ticker ticker) {
    return new ClientTime(unixMillis(), time.tickerOr(ticker).nanos());
  }

  public OwnExpirations expirations() {
    return expirations;
  }

  public Duration maxTtl() {
    return time.maxTtl();
  }

  public boolean hasAtomicKeys() {
    return time.hasAtomicKeys();
  }

  /** Records the versions in a reply, so that later writes get higher ones. */
  public synchronized void observe(Operation asked, Answer answer) {
    versions.observe(asked, answer, time.unixMicros());
  }

  /**
   * Requests a new time sample if a write was refused as invalid, which a wrong clock may cause. A
   * refusal can also show that the network has finalized a release.
   */
  public void onRefused(Operation asked, Refusal refusal) {
    if (refusal.kind() == Refusal.Kind.TTL_NOTES_RETIRED) {
      time.onNativeMode();
    } else if (asked instanceof Operation.Batch batch) {
      onRefused(batch.parts().getFirst(), refusal);
    } else if ((asked instanceof Operation.Write || asked.isConditional()) && refusal.isInvalid()) {
      time.requestResync();
    }
  }

  public RequestId nextRequestId(RecordKey key) {
    return new RequestId(nextVersion(key), random.nextLong());
  }

  /** See {@link NetworkTime#hasOneReplica}. */
  public boolean hasOneReplica() {
    return time.hasOneReplica();
  }
}
