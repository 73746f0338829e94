package network.wcn.domain.child;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.membership.NetworkSettings;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.record.RecordKey;

/**
 * The namespaces that this network, the <em>parent</em>, has handed over to other networks. Such a
 * network is a <em>key space</em> in the whitepaper's sense: it has its own regions and replica
 * count. It is unrelated to {@code Keyspace}, the table of shards.
 *
 * <p>A namespace is never in two places. Registering it first stops its writes in the parent. If it
 * is then found empty, it is <em>closed</em>: the parent refuses its reads too. Only then do
 * clients learn the key space's address. A removal takes the address away first, and the parent
 * refuses the namespace until the key space has stopped serving it. It cannot be undone midway,
 * because the registry no longer says which network had the records.
 *
 * <p>A key space lists the same namespaces in a registry of its own, with the parent's address, and
 * serves them under a {@code ParentLease}.
 *
 * <pre>
 *  add     no entry ─▶ read-only ─▶ closed ─▶ address
 *  remove  address ─▶ being removed ─▶ no entry
 *  restore address ─▶ restored ─▶ address, or being removed
 * </pre>
 *
 * @see "docs/deploy/key-spaces.md"
 */
public record KeySpaceRegistry(List<Entry> entries) {
  public static final KeySpaceRegistry EMPTY = new KeySpaceRegistry(List.of());

  /** How long a key space may act on a view of its parent. */
  public static final Duration LEASE = Duration.ofSeconds(15);

  // No client can open these addresses.
  private static final Bytes CLOSED = Bytes.of((byte) 0);
  private static final Bytes BEING_REMOVED = Bytes.of((byte) 1);

  /** Precedes a withheld address. It is as long as a nonce, so no sealed address starts with it. */
  private static final Bytes RESTORED = Bytes.fromHex("02".repeat(12));

  /** Longer than a node works on one operation. */
  private static final Duration MAX_OPERATION_TIME = Duration.ofSeconds(10);

  /**
   * One namespace of the key space {@code name}.
   *
   * @param sealedAddress how to reach the key space, encrypted with the parent's cluster key; empty
   *     while the namespace is read-only, a single byte while it is closed or being removed, and
   *     behind a prefix after a restore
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
      return isReadOnly() || sealedAddress.equals(CLOSED) || isBeingRemoved() || isRestored();
    }

    /** Returns whether the owner has not decided on this entry since the parent was restored. */
    public boolean isRestored() {
      return sealedAddress.startsWith(RESTORED);
    }

    /**
     * Returns the sealed address, even if a restore withholds it from clients. The key space may
     * still be running there.
     */
    public Bytes lastAddress() {
      return isRestored()
          ? sealedAddress.slice(RESTORED.size(), sealedAddress.size())
          : sealedAddress;
    }

    /** Returns whether a restore knows of the key space, but not where it may still be running. */
    public boolean isRestoredWithoutAddress() {
      return isRestored() && lastAddress().equals(CLOSED);
    }

    public boolean isBeingRemoved() {
      return sealedAddress.equals(BEING_REMOVED);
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

  /**
   * Returns how long a key space may still act on an earlier view, once the parent's nodes have a
   * new one.
   */
  public static Duration timeToEndLeases() {
    return LEASE.plus(MAX_OPERATION_TIME);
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

  /**
   * Returns whether a stored record belongs to a namespace that has left the parent. That namespace
   * was empty when it left, so in an earlier backup such a record is a deleted one.
   */
  public boolean hasLeft(RecordKey key) {
    Namespace namespace = key.namespace();
    if (key instanceof RecordKey.Field internal
        && (namespace.equals(Namespace.OF_MAP_HEADERS) || namespace.equals(Namespace.OF_BALLOTS))) {
      // The names of these fields begin with the namespace of their key.
      return entries.stream()
          .anyMatch(entry ->
              !entry.isReadOnly() && internal.field().startsWith(entry.namespace.toBytes()));
    }
    return refusalOf(namespace, /* isRead= */ true).isPresent();
  }

  private static boolean isRead(Operation operation) {
    return operation instanceof Operation.Read
        || operation instanceof Operation.ReadKey
        || operation instanceof Operation.ReadWatched
        || operation instanceof Operation.Poll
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
   * same address. Entries that are being removed get none.
   */
  public KeySpaceRegistry withAddress(String name, Namespace namespace, Bytes sealedAddress) {
    return replacingAddresses(
        entry ->
            entry.name.equals(name)
                && !entry.isBeingRemoved()
                && (!entry.isPending() || entry.namespace.equals(namespace)),
        sealedAddress);
  }

  /** Returns the registry with {@code namespace} closed, if it was read-only. */
  public KeySpaceRegistry withoutReads(Namespace namespace) {
    return replacingAddresses(
        entry -> entry.namespace.equals(namespace) && entry.isReadOnly(), CLOSED);
  }

  /**
   * Returns the registry of a restored parent. It cannot know which network has the latest records,
   * so each address is withheld until the owner registers or removes the key space again. Read-only
   * namespaces stay as they are, because the parent has their records.
   */
  public KeySpaceRegistry restored() {
    return new KeySpaceRegistry(
        entries.stream()
            .map(entry ->
                entry.isBeingRemoved() || entry.isReadOnly()
                    ? entry
                    : new Entry(entry.name, entry.namespace, RESTORED.concat(entry.lastAddress())))
            .toList());
  }

  /** Cancels the registration of {@code namespace}, unless clients may have got an address. */
  public KeySpaceRegistry withoutUnfinished(Namespace namespace) {
    return without(entry ->
        entry.namespace.equals(namespace)
            && entry.isPending()
            && !entry.isBeingRemoved()
            && !entry.isRestored());
  }

  /**
   * Begins the removal of the key space {@code name}. Read-only namespaces stay as they are,
   * because the parent may have their records.
   */
  public KeySpaceRegistry withoutAddress(String name) {
    return replacingAddresses(
        entry -> entry.name.equals(name) && !entry.isReadOnly(), BEING_REMOVED);
  }

  private KeySpaceRegistry replacingAddresses(Predicate<Entry> isReplaced, Bytes address) {
    return new KeySpaceRegistry(
        entries.stream()
            .map(entry ->
                isReplaced.test(entry) ? new Entry(entry.name, entry.namespace, address) : entry)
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
