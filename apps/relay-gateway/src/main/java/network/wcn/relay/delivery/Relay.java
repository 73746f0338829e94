package network.wcn.relay.delivery;

import java.time.Duration;
import network.wcn.port.time.WallClock;
import network.wcn.relay.rules.ClientId;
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
  public static final Duration TICK = Duration.ofMillis(500);

  private final Limits limits;
  private final WallClock clock;
  private final Subscriptions subscriptions;
  private final Mailboxes mailboxes;

  /**
   * The settings of a relay.
   *
   * @param self where other relays wake it
   * @param sweepInterval the longest that a lost wake-up delays a message
   */
  public record Options(RelayAddress self, Limits limits, Duration sweepInterval) {}

  public Relay(Options options, TopicStore store, WakeUpSender others, WallClock clock) {
    TopicReader reader = new TopicReader(store);
    Subscriptions local = new Subscriptions(options, store, reader, clock);
    WakeUpSender wakeUps =
        (relay, wakeUp) -> {
          if (relay.equals(options.self())) {
            local.wake(wakeUp);
          } else {
            others.send(relay, wakeUp);
          }
        };
    this.limits = options.limits();
    this.clock = clock;
    this.subscriptions = local;
    this.mailboxes = new Mailboxes(store, reader, wakeUps, limits, clock);
  }

  /** Returns the session of a new connection, whose client has proved its ID. */
  public Session open(ClientId client, Connection connection) {
    return new Session(client, connection, subscriptions, mailboxes, limits, clock);
  }

  /** Takes the wake-up of another relay. */
  public void wake(WakeUp wakeUp) {
    subscriptions.wake(wakeUp);
  }

  /** Begins the sweeps that are due. */
  public void tick() {
    subscriptions.tick();
  }

  /** Returns the number of topics that are pushed to a connection. */
  public int topicCount() {
    return subscriptions.topicCount();
  }

  /** Returns whether an acknowledgement would be lost if the relay ended now. */
  public boolean isStoringReceipts() {
    return mailboxes.isStoringReceipts();
  }
}
