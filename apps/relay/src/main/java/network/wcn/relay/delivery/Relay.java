package network.wcn.relay.delivery;

import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import network.wcn.relay.rules.Budgets;
import network.wcn.relay.rules.Caller;
import network.wcn.relay.rules.Limits;
import network.wcn.relay.rules.RelayAddress;
import network.wcn.relay.rules.WakeUp;

/**
 * One relay, without its sockets. All that it keeps in memory can be lost at any time.
 *
 * <p>One thread calls it and its sessions.
 */
public final class Relay {
  /** How often {@link #tick} is called. */
  public static final Duration TICK = Duration.ofMillis(100);

  private final Context context;
  private final Cursors cursors;
  private final Subscriptions subscriptions;

  /**
   * What a relay is made of, beside its store and its wake-ups.
   *
   * @param self where other relays wake it
   * @param sweepInterval the longest that a lost wake-up delays a message
   * @param maxHold how long a request is repeated while the network fails
   */
  public record Options(
      RelayAddress self,
      Limits limits,
      Budgets budgets,
      Duration sweepInterval,
      Duration maxHold,
      Optional<Notifier> notifier,
      RandomGenerator random) {}

  public Relay(
      Options options, TopicStore store, WakeUpSender others, WallClock clock, Ticker ticker) {
    WakeUpSender wakeUps =
        (relay, wakeUp) -> {
          if (relay.equals(options.self())) {
            wake(wakeUp);
          } else {
            others.send(relay, wakeUp);
          }
        };
    this.context = new Context(options, store, wakeUps, clock, new Timers(ticker));
    this.cursors = new Cursors(context);
    this.subscriptions = new Subscriptions(context, cursors);
  }

  /** Returns the session of a new connection, whose client has proved its ID. */
  public Session open(Caller caller, Connection connection) {
    return new Session(context, caller, connection, subscriptions, cursors);
  }

  /** Takes the wake-up of another relay. */
  public void wake(WakeUp wakeUp) {
    subscriptions.wake(wakeUp);
  }

  /** Begins what is due. */
  public void tick() {
    context.timers().tick();
    subscriptions.sweeps().beginDue();
  }

  /** Returns the number of topics that are pushed to a connection. */
  public int topicCount() {
    return subscriptions.topicCount();
  }

  /** Returns whether an acknowledgement would be lost if the relay ended now. */
  public boolean isStoringReceipts() {
    return cursors.isStoring();
  }
}
