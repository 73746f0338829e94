package network.wcn.relay.rules;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * What clients, addresses and projects have used of one relay, whatever their connections. Times
 * are those of a monotonic clock.
 */
public final class Budgets {
  /** What a message or a subscription counts beyond its content. */
  public static final int RECORD_BYTES = 512;

  /**
   * Keys and project IDs cost nothing, so those that were idle for the longest time are forgotten.
   */
  static final int MAX_ACCOUNTS = 100_000;

  /** No SDK gives a request or its answer a longer lifetime, unless its program asks for one. */
  private static final long DAY_SECONDS = 86_400;

  /** A client is light until it has stored the budget of an address divided by this. */
  private static final int LIGHT_CLIENT_DIVISOR = 256;

  private static final long NANOS_PER_SECOND = 1_000_000_000;

  private final Map<Scope, Allowance> allowances;
  private final boolean keepsExpired;
  private final Map<Scope, SequencedMap<Object, Account>> accounts = new EnumMap<>(Scope.class);

  /** Who has a budget; the narrowest first. */
  public enum Scope {
    CLIENT,
    ADDRESS,
    PROJECT,
    RELAY;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** What each of a scope may use. */
  public record Allowance(int requestsPerSecond, long storedBytes) {}

  private record Account(
      Scope scope, Allowance allowance, RateLimit rate, StoredBytes stored, StoredBytes lasting) {}

  /**
   * @param keepsExpired whether the network keeps each record for 30 days, as in a verified
   *     namespace
   */
  public Budgets(Map<Scope, Allowance> allowances, boolean keepsExpired) {
    this.allowances = Map.copyOf(allowances);
    this.keepsExpired = keepsExpired;
  }

  /**
   * Counts requests. Those that a narrow budget refuses cost the wider ones nothing.
   *
   * @throws RefusedException if a rate is exceeded
   */
  public void request(Caller caller, int count, long nowNanos) {
    for (Account account : accountsOf(caller, nowNanos)) {
      if (!account.rate.tryTake(count, nowNanos)) {
        throw new RefusedException(
            Refusal.TOO_MANY_REQUESTS,
            "this %s is limited to %d requests per second"
                .formatted(account.scope.label(), account.allowance.requestsPerSecond));
      }
    }
  }

  /**
   * Counts all of these, or none. Those that live for more than a day get half of each budget, so
   * that they cannot keep the others out for a month.
   *
   * @throws RefusedException if they do not fit
   */
  public void publish(Caller caller, List<Publication> publications, long nowNanos) {
    long now = nowNanos / NANOS_PER_SECOND;
    long bytes = publications.stream().mapToLong(Budgets::sizeBytes).sum();
    long lasting =
        publications.stream().filter(Budgets::isLasting).mapToLong(Budgets::sizeBytes).sum();
    List<Account> all = accountsOf(caller, nowNanos);
    for (Account account : all) {
      long max = maxBytes(account, caller, bytes, nowNanos);
      check(account, account.stored.total(now) + bytes, max, Refusal.MAILBOX_LIMIT, "");
      check(
          account,
          account.lasting.total(now) + lasting,
          max / 2,
          Refusal.MAILBOX_LIMIT,
          " for more than a day");
    }
    for (Account account : all) {
      for (Publication each : publications) {
        account.stored.add(
            sizeBytes(each), keepsExpired ? Limits.MAX_TTL_SECONDS : each.ttlSeconds(), now);
        if (isLasting(each)) {
          account.lasting.add(sizeBytes(each), each.ttlSeconds(), now);
        }
      }
    }
  }

  /**
   * Counts a new subscription.
   *
   * @throws RefusedException if it does not fit
   */
  public void subscribe(Caller caller, long nowNanos) {
    long now = nowNanos / NANOS_PER_SECOND;
    List<Account> all = accountsOf(caller, nowNanos);
    all.forEach(account ->
        check(
            account,
            account.stored.total(now) + RECORD_BYTES,
            maxBytes(account, caller, RECORD_BYTES, nowNanos),
            Refusal.SUBSCRIBER_LIMIT,
            ""));
    all.forEach(account -> account.stored.add(RECORD_BYTES, Route.LIFETIME.toSeconds(), now));
  }

  /** Returns what all callers have stored. */
  public long storedBytes(long nowNanos) {
    return account(Scope.RELAY, "", nowNanos)
        .map(account -> account.stored.total(nowNanos / NANOS_PER_SECOND))
        .orElse(0L);
  }

  /**
   * Returns an account's limit for a caller. Strangers share an address behind NAT, so an address
   * has a second budget that only light clients can use. Delivered messages cannot be refunded
   * instead: they stay on disk until they expire.
   */
  private long maxBytes(Account account, Caller caller, long moreBytes, long nowNanos) {
    long max = account.allowance.storedBytes();
    boolean hasReserve =
        account.scope == Scope.ADDRESS
            && account(Scope.CLIENT, caller.client(), nowNanos)
                .filter(own ->
                    own.stored.total(nowNanos / NANOS_PER_SECOND) + moreBytes
                        <= max / LIGHT_CLIENT_DIVISOR)
                .isPresent();
    return hasReserve ? max + Math.min(max, Long.MAX_VALUE - max) : max;
  }

  private static void check(
      Account account, long bytes, long max, Refusal refusal, String condition) {
    if (bytes > max) {
      throw new RefusedException(
          refusal,
          "this %s may store at most %d bytes%s".formatted(account.scope.label(), max, condition));
    }
  }

  private static long sizeBytes(Publication publication) {
    return publication.content().sizeBytes() + (long) RECORD_BYTES;
  }

  private static boolean isLasting(Publication publication) {
    return publication.ttlSeconds() > DAY_SECONDS;
  }

  private List<Account> accountsOf(Caller caller, long nowNanos) {
    List<Account> all = new ArrayList<>();
    account(Scope.CLIENT, caller.client(), nowNanos).ifPresent(all::add);
    caller
        .address()
        .flatMap(address -> account(Scope.ADDRESS, address, nowNanos))
        .ifPresent(all::add);
    account(Scope.PROJECT, caller.project(), nowNanos).ifPresent(all::add);
    account(Scope.RELAY, "", nowNanos).ifPresent(all::add);
    return all;
  }

  private Optional<Account> account(Scope scope, Object name, long nowNanos) {
    SequencedMap<Object, Account> known =
        accounts.computeIfAbsent(
            scope, _ -> new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true));
    if (known.size() > MAX_ACCOUNTS) {
      known.pollFirstEntry();
    }
    return Optional.ofNullable(allowances.get(scope))
        .map(allowance ->
            known.computeIfAbsent(
                name,
                _ ->
                    new Account(
                        scope,
                        allowance,
                        new RateLimit(allowance.requestsPerSecond, nowNanos),
                        new StoredBytes(),
                        new StoredBytes())));
  }
}
