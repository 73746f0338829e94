package network.wcn.domain.membership;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;

/**
 * The namespaces that this network, the <em>parent</em>, has handed over to other networks. Such a
 * network is a <em>key space</em> in the whitepaper's sense: it has its own regions and replica
 * count. It is unrelated to {@code Keyspace}, the table of shards.
 *
 * <p>A namespace is never in two places. Registering it first stops its writes in the parent. If it
 * is then found empty, it is <em>closed</em>: the parent refuses its reads too. Only then do
 * clients learn the key space's address. Nodes can be one step apart, so a removal closes it first
 * as well.
 *
 * <pre>
 *  add     no entry ─▶ read-only ─▶ closed ─▶ address
 *  remove  address ─▶ closed ─▶ no entry
 * </pre>
 *
 * @see "docs/deploy/key-spaces.md"
 */
public record KeySpaceRegistry(List<Entry> entries) {
  public static final KeySpaceRegistry EMPTY = new KeySpaceRegistry(List.of());

  /** No client can open this address. Nodes of 0.7.0 refuse reads and writes, as for any other. */
  private static final Bytes CLOSED = Bytes.of((byte) 0);

  /** Longer than a node works on one operation. */
  private static final Duration MAX_OPERATION_TIME = Duration.ofSeconds(10);

  /**
   * One namespace of the key space {@code name}.
   *
   * @param sealedAddress how to reach the key space, encrypted with the parent's cluster key; empty
   *     while the namespace is read-only, and a zero byte while it is closed
   */
  public record Entry(String name, Namespace namespace, Bytes sealedAddress) {
    public Entry {
      if (!name.matches("[a-z0-9][a-z0-9_-]{0,63}")) {
        throw new IllegalArgumentException(
            "a key space's name can have up to 64 lower-case letters, digits, hyphens and underscores, got \""
                + name
                + "\"");
      }
    }

    /** Returns whether a registration or removal is unfinished. */
    public boolean isPending() {
      return isReadOnly() || sealedAddress.equals(CLOSED);
    }

    /** Returns whether the parent still serves reads, because no client has got an address. */
    public boolean isReadOnly() {
      return sealedAddress.isEmpty();
    }
  }

  public KeySpaceRegistry {
    entries = List.copyOf(entries);
  }

  /**
   * Returns how long after a pending entry was stored the parent may still accept a write of its
   * namespace.
   */
  public static Duration timeToStopWrites(NetworkSettings settings) {
    return settings.eventPropagationLatency().plus(MAX_OPERATION_TIME);
  }

  public Optional<Entry> find(Namespace namespace) {
    for (Entry entry : entries) {
      if (entry.namespace.equals(namespace)) {
        return Optional.of(entry);
      }
    }
    return Optional.empty();
  }

  public List<Entry> named(String name) {
    return entries.stream().filter(entry -> entry.name.equals(name)).toList();
  }

  /** Returns why the parent must not run {@code operation}, or empty if it may. */
  public Optional<Refusal> refusalOf(Operation operation) {
    return refusalOf(operation.namespace(), isRead(operation));
  }

  /** Returns why the parent must not read or write in {@code namespace}, or empty if it may. */
  public Optional<Refusal> refusalOf(Namespace namespace, boolean isRead) {
    return find(namespace)
        .filter(entry -> !entry.isReadOnly() || !isRead)
        .map(entry ->
            (entry.isPending() ? Refusal.Kind.KEY_SPACE_PENDING : Refusal.Kind.IN_KEY_SPACE)
                .refusal());
  }

  private static boolean isRead(Operation operation) {
    return operation instanceof Operation.Read
        || operation instanceof Operation.ReadKey
        || operation instanceof Operation.ListKeys;
  }

  /** Returns the registry with a pending entry for {@code namespace}, unless it has an entry. */
  public KeySpaceRegistry withPending(String name, Namespace namespace) {
    Entry pending = new Entry(name, namespace, Bytes.empty());
    return find(namespace).isPresent()
        ? this
        : new KeySpaceRegistry(Stream.concat(entries.stream(), Stream.of(pending)).toList());
  }

  /**
   * Completes the registration of {@code namespace}, and gives the key space's other namespaces the
   * same address.
   */
  public KeySpaceRegistry withAddress(String name, Namespace namespace, Bytes sealedAddress) {
    return new KeySpaceRegistry(
        entries.stream()
            .map(entry ->
                entry.name.equals(name) && (!entry.isPending() || entry.namespace.equals(namespace))
                    ? new Entry(name, entry.namespace, sealedAddress)
                    : entry)
            .toList());
  }

  /** Returns the registry with {@code namespace} closed, if it was read-only. */
  public KeySpaceRegistry withoutReads(Namespace namespace) {
    return closing(entry -> entry.namespace.equals(namespace) && entry.isReadOnly());
  }

  /** Returns the registry with the registered namespaces of the key space {@code name} closed. */
  public KeySpaceRegistry withoutAddress(String name) {
    return closing(entry -> entry.name.equals(name) && !entry.isPending());
  }

  private KeySpaceRegistry closing(Predicate<Entry> isClosed) {
    return new KeySpaceRegistry(
        entries.stream()
            .map(entry ->
                isClosed.test(entry) ? new Entry(entry.name, entry.namespace, CLOSED) : entry)
            .toList());
  }

  /** Returns the registry with {@code newer} in place of any entries for the same namespaces. */
  public KeySpaceRegistry updatedBy(KeySpaceRegistry newer) {
    return new KeySpaceRegistry(
        Stream.concat(
                entries.stream().filter(entry -> newer.find(entry.namespace).isEmpty()),
                newer.entries.stream())
            .toList());
  }

  public KeySpaceRegistry without(Predicate<Entry> isRemoved) {
    return new KeySpaceRegistry(entries.stream().filter(isRemoved.negate()).toList());
  }
}
