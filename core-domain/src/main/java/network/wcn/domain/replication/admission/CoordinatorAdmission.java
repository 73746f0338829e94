package network.wcn.domain.replication.admission;

import java.time.Duration;
import java.util.Optional;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.TimeToLive;

/** Decides whether a node coordinates an operation that its client has the right to make. */
public final class CoordinatorAdmission {
  /** The refusal of an {@link Operation.Extension} in a verified namespace. */
  public static final Refusal NOT_VERIFIABLE =
      Refusal.invalid(
          "a verified namespace has no conditional writes and no listing: they trust every replica");

  private CoordinatorAdmission() {}

  /**
   * Returns why the node refuses {@code operation}, if it does. With a wrong clock it would
   * misjudge versions and expirations, so it sends the client to another node.
   *
   * @param isClockWrong as {@link PeerClocks} judges
   * @param maxTtl the setting of the network
   */
  public static Optional<Refusal> refusal(
      Operation operation, boolean isClockWrong, Duration maxTtl, long nowUnixSeconds) {
    if (operation instanceof Operation.Extension && operation.namespace().isVerified()) {
      return Optional.of(NOT_VERIFIABLE);
    }
    return isClockWrong
        ? Optional.of(Refusal.network("the node's clock is wrong"))
        : RequestLimits.DEFAULT
            .withMaxTtl(operation.namespace().isVerified() ? TimeToLive.MAX : maxTtl)
            .check(operation, nowUnixSeconds)
            .or(() -> refusalOfSlowClock(operation, nowUnixSeconds));
  }

  private static Optional<Refusal> refusalOfSlowClock(Operation operation, long nowUnixSeconds) {
    return switch (operation) {
      case Operation.Set set -> refusalOfSlowClock(set.version(), set.expiration(), nowUnixSeconds);
      case Operation.SetExp set ->
          refusalOfSlowClock(set.version(), set.expiration(), nowUnixSeconds);
      case Operation.CompareAndSet conditional ->
          refusalOfSlowClock(conditional.write(), nowUnixSeconds);
      // An atomic update computes its expirations from the replicas' time.
      case Operation.Read _,
          Operation.Del _,
          Operation.ListKeys _,
          Operation.Batch _,
          Operation.OfKey _ ->
          Optional.empty();
    };
  }

  /**
   * Refuses a record that its client means to live, but that would be stored expired. A smaller lag
   * than {@link PeerClocks#TOLERANCE_SECONDS} may be the fault of this node's clock.
   */
  private static Optional<Refusal> refusalOfSlowClock(
      RecordVersion version, Expiration expiration, long nowUnixSeconds) {
    long lagSeconds = nowUnixSeconds - version.unixSeconds();
    boolean isLost =
        !version.isNone()
            && lagSeconds > PeerClocks.TOLERANCE_SECONDS
            && expiration.isPast(nowUnixSeconds)
            && !expiration.isPast(version.unixSeconds());
    return isLost
        ? Optional.of(
            Refusal.invalid(
                ("the record has expired already, and its version is %d s behind this node's"
                        + " clock: synchronize the client's clock")
                    .formatted(lagSeconds)))
        : Optional.empty();
  }
}
