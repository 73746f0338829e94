package network.wcn.domain.instance;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a database directory says about itself: whose it is, and which heartbeats it holds.
 *
 * @param owner empty until a node has bound it
 * @param adoptedAtUnixSeconds when it was created, imported, or last used by a release without
 *     heartbeats. It does not need the heartbeats of other databases from before
 * @param runs the latest {@value #MAX_RUNS}, the newest first
 * @param witnessed what the operator's nodes remembered of all operators at the latest heartbeat
 */
public record DirectoryIdentity(
    Optional<DirectoryOwner> owner,
    long adoptedAtUnixSeconds,
    List<Run> runs,
    Witnessed witnessed) {
  /** Far more than nodes remember. A run that is forgotten too early costs a refill. */
  static final int MAX_RUNS = 64;

  /**
   * The last heartbeat of one run of a database server.
   *
   * @param isOwn false if it was made in another directory, whose writes a refill brings here
   */
  public record Run(long id, long count, boolean isOwn) {}

  /**
   * The memory of the operator's {@linkplain HeartbeatWitness witnesses}.
   *
   * @param atUnixSeconds from when the ages of the heartbeats count back
   */
  public record Witnessed(long atUnixSeconds, List<Announcement> operators) {
    public static final Witnessed NOTHING = new Witnessed(0, List.of());

    public Witnessed {
      operators = List.copyOf(operators);
    }
  }

  public DirectoryIdentity {
    runs = List.copyOf(runs);
  }

  /** Returns the identity of a directory that had none. */
  public static DirectoryIdentity adopted(long lastUsedUnixSeconds) {
    return new DirectoryIdentity(
        Optional.empty(), lastUsedUnixSeconds, List.of(), Witnessed.NOTHING);
  }

  /** Returns it with an owner, or without one: then it forgets what it has witnessed. */
  public DirectoryIdentity withOwner(Optional<DirectoryOwner> next) {
    return new DirectoryIdentity(
        next, adoptedAtUnixSeconds, runs, next.isPresent() ? witnessed : Witnessed.NOTHING);
  }

  /**
   * Returns the identity after the operator has decided that the directory votes with what it has.
   * No heartbeat from before undoes that.
   */
  public DirectoryIdentity released(long nowUnixSeconds) {
    List<Run> former = runs.stream().map(run -> new Run(run.id(), run.count(), false)).toList();
    return new DirectoryIdentity(owner, nowUnixSeconds, former, witnessed);
  }

  DirectoryIdentity with(Witnessed next) {
    return new DirectoryIdentity(owner, adoptedAtUnixSeconds, runs, next);
  }

  DirectoryIdentity with(Run run) {
    Stream<Run> others = runs.stream().filter(other -> other.id() != run.id());
    return new DirectoryIdentity(
        owner,
        adoptedAtUnixSeconds,
        Stream.concat(Stream.of(run), others).limit(MAX_RUNS).toList(),
        witnessed);
  }

  Optional<Run> run(long id) {
    return runs.stream().filter(run -> run.id() == id).findFirst();
  }

  boolean holds(Heartbeat heartbeat) {
    return run(heartbeat.run()).filter(run -> run.count() >= heartbeat.count()).isPresent();
  }

  boolean isOwn(Heartbeat heartbeat) {
    return run(heartbeat.run()).filter(Run::isOwn).isPresent();
  }

  /** Returns whether {@code heartbeat} is of a database that this directory was made to replace. */
  boolean isOfPredecessor(Heartbeat heartbeat, long nowUnixSeconds) {
    boolean isClockPlausible = adoptedAtUnixSeconds <= nowUnixSeconds;
    return isClockPlausible
        && !isOwn(heartbeat)
        && nowUnixSeconds - heartbeat.ageMillis() / 1_000 < adoptedAtUnixSeconds;
  }
}
