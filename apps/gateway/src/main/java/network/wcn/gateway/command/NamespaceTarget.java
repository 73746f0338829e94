package network.wcn.gateway.command;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import network.wcn.client.OperationException;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.DamagedSortedSetException;
import network.wcn.domain.draft.KeyTooLargeException;
import network.wcn.domain.draft.MapDraft;
import network.wcn.domain.record.Expiration;
import network.wcn.gateway.copy.CopyReport;
import network.wcn.gateway.copy.Item;
import network.wcn.gateway.copy.Target;
import network.wcn.gateway.request.Arguments;
import network.wcn.gateway.request.ErrorReplyException;
import network.wcn.gateway.resp.Reply;
import network.wcn.gateway.store.Database;
import network.wcn.gateway.store.DraftHash;
import network.wcn.gateway.store.Hash;
import network.wcn.gateway.store.KeyType;
import network.wcn.gateway.store.Store;
import network.wcn.gateway.store.StoredHash;
import network.wcn.gateway.store.TimeForm;

/** Writes to a namespace with the gateway's own commands, so no gateway has to run. */
public final class NamespaceTarget implements Target {
  private static final int MAX_PARALLEL_WRITES = 256;

  /** An export lists the strings of about 2,000 keys before their collections. */
  private static final int REMEMBERED_STRINGS = 8_192;

  /** Items that agree in these properties are written by one command. */
  private record Group(
      Item.Name name, Item.Type type, Optional<Long> keyExpiry, Optional<Long> fieldExpiry) {
    static Group of(Item item) {
      return new Group(item.name(), item.type(), item.keyExpiry(), item.fieldExpiry());
    }
  }

  private final Store store;
  private final CopyReport report;
  private final boolean hasOneTypePerKey;

  /** The names of the source's latest strings. Only {@link #write} changes them. */
  private final SequencedSet<Item.Name> strings = new LinkedHashSet<>();

  /**
   * @param hasOneTypePerKey false if the source can have a string and a collection of one name
   */
  public NamespaceTarget(Store store, CopyReport report, boolean hasOneTypePerKey) {
    this.hasOneTypePerKey = hasOneTypePerKey;
    this.store = store;
    this.report = report;
  }

  /** With atomic keys, the first write does this in its own step. */
  @Override
  public void beginCollections(List<Item> samples) {
    if (!store.mode().coversWholeKeys()) {
      expireCollections(samples);
    }
  }

  @Override
  public void write(List<Item> items) {
    Map<Boolean, List<Item>> byIsString =
        items.stream().collect(Collectors.partitioningBy(item -> item.type() == Item.Type.STRING));
    // Strings go first, so that a collection of the same name can join one.
    List<Item> written = writeAll(byIsString.getOrDefault(true, List.of()));
    written.forEach(item -> strings.addLast(item.name()));
    while (strings.size() > REMEMBERED_STRINGS) {
      strings.removeFirst();
    }
    written.forEach(report::copied);
    writeAll(byIsString.getOrDefault(false, List.of())).forEach(report::copied);
  }

  private List<Item> writeAll(List<Item> items) {
    return items.stream().collect(Collectors.groupingBy(Group::of)).values().stream()
        .gather(Gatherers.mapConcurrent(MAX_PARALLEL_WRITES, this::writeGroup))
        .flatMap(List::stream)
        .toList();
  }

  /** Returns the items that were written. */
  private List<Item> writeGroup(List<Item> items) {
    Item first = items.getFirst();
    Optional<String> refusal =
        tryWrite(
            first.name(),
            database ->
                writeWithTtl(
                    first.keyExpiry().isPresent() ? database.withMaxTtlAsDefault() : database,
                    items));
    if (refusal.isEmpty()) {
      if (first.expiry().isEmpty() && store.defaultExpiration().isDefault()) {
        report.warn(
            "this network has a maximum TTL, so keys without a TTL get GATEWAY_DEFAULT_TTL_SECS");
      }
      return items;
    }
    if (items.size() > 1) {
      return items.stream().flatMap(item -> writeGroup(List.of(item)).stream()).toList();
    }
    report.skipped(first.name(), first.field(), refusal.get());
    return List.of();
  }

  /**
   * Gives a hash or set its TTL in the same step as its items. Otherwise an older TTL could end
   * before the new one is set, or an interruption could leave the key without one.
   */
  private void writeWithTtl(Store database, List<Item> items) {
    Item first = items.getFirst();
    // Check the TTL first: if it is too long, the hash must not be written at all.
    Expiration expiration = expirationOf(first, database);
    Arguments arguments = commandFor(items);
    Command.OfRecords command = (Command.OfRecords) Commands.find(arguments.name()).orElseThrow();
    try {
      Reply _ =
          database.update(
              arguments.key(),
              command.wantedFor(arguments),
              step -> {
                checkType(step, first);
                Reply reply = command.handler().run(step, arguments);
                if (first.type() != Item.Type.STRING && step.isInStep()) {
                  expireInStep(step, first, arguments, expiration);
                }
                return reply;
              });
    } catch (KeyTooLargeException e) {
      if (first.type() == Item.Type.STRING) {
        throw e;
      }
      // Outside a step, the command splits its items.
      setTtl(database, first);
      Reply _ = command.handler().run(database, arguments);
      setTtl(database, first);
    }
  }

  private void checkType(Store step, Item item) {
    boolean joinsOwnString =
        !hasOneTypePerKey && item.type() != Item.Type.STRING && strings.contains(item.name());
    if (!joinsOwnString
        && step.key(item.name().key()).type().filter(type -> type != typeOf(item)).isPresent()) {
      throw ErrorReplyException.wrongType();
    }
  }

  private static KeyType typeOf(Item item) {
    return KeyType.valueOf(item.type().name());
  }

  private static void expireInStep(
      Store step, Item item, Arguments arguments, Expiration expiration) {
    Hash written = step.map(arguments, typeOf(item));
    if (written instanceof DraftHash(MapDraft map, _) && differ(map.expiration(), expiration)) {
      map.expire(expiration);
    }
  }

  private static boolean differ(Expiration one, Expiration other) {
    return one.isLaterThan(other) || other.isLaterThan(one);
  }

  private static Expiration expirationOf(Item item, Store database) {
    return item.keyExpiry()
        .map(TimeForm::expirationAt)
        .map(database::grant)
        .orElseGet(database::defaultExpiration);
  }

  private static Arguments commandFor(List<Item> items) {
    Item first = items.getFirst();
    Bytes key = first.name().key();
    if (first.field().isEmpty()) {
      Arguments set = new Arguments(List.of(Bytes.utf8("set"), key, first.value()));
      return first.keyExpiry().map(time -> set.with("pxat").with(time.toString())).orElse(set);
    }
    if (first.type() == Item.Type.SET) {
      Stream<Bytes> members = items.stream().map(item -> item.field().orElseThrow());
      return new Arguments(Stream.concat(Stream.of(Bytes.utf8("sadd"), key), members).toList());
    }
    if (first.type() == Item.Type.ZSET) {
      Stream<Bytes> pairs =
          items.stream().flatMap(item -> Stream.of(item.value(), item.field().orElseThrow()));
      return new Arguments(Stream.concat(Stream.of(Bytes.utf8("zadd"), key), pairs).toList());
    }
    List<Bytes> words = new ArrayList<>(List.of(Bytes.utf8("hsetex"), key));
    first
        .fieldExpiry()
        .ifPresent(time -> words.addAll(List.of(Bytes.utf8("pxat"), Bytes.utf8(time.toString()))));
    words.addAll(List.of(Bytes.utf8("fields"), Bytes.utf8(String.valueOf(items.size()))));
    items.forEach(item -> words.addAll(List.of(item.field().orElseThrow(), item.value())));
    return new Arguments(words);
  }

  /**
   * Sets the TTLs directly, because {@code PEXPIREAT} would apply to a string of the same name
   * instead.
   */
  @Override
  public void expireCollections(List<Item> samples) {
    Store.forEach(samples, this::expireCollection);
  }

  private void expireCollection(Item sample) {
    tryWrite(sample.name(), database -> setTtl(database, sample))
        .ifPresent(reason -> report.skipped(sample.name(), Optional.empty(), "its TTL: " + reason));
  }

  /**
   * Sets the TTL only if the stored type matches. A key of the other type rejects the items, and
   * keeps its own TTL.
   */
  private static void setTtl(Store database, Item sample) {
    StoredHash stored = database.storedHash(sample.name().key());
    StoredHash.Head head = stored.head();
    if (head.type() == typeOf(sample)
        && (sample.keyExpiry().isPresent() || head.expiration().isExplicit())) {
      stored.expire(() -> expirationOf(sample, database));
    }
  }

  /** Runs a write, and returns the reason if this key cannot be stored. Throws on an outage. */
  private Optional<String> tryWrite(Item.Name name, Consumer<Store> write) {
    if (name.database() >= Database.COUNT) {
      return Optional.of("only databases 0 to 15 are supported");
    }
    try {
      write.accept(store.in(new Database(name.database())));
      return Optional.empty();
    } catch (ErrorReplyException e) {
      return Optional.of(
          e.getCause() instanceof OperationException failure
              ? reasonIfInvalid(failure)
              : String.valueOf(e.getMessage()));
    } catch (KeyTooLargeException | DamagedSortedSetException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    } catch (OperationException e) {
      return Optional.of(reasonIfInvalid(e));
    }
  }

  /**
   * Returns the message of an {@code INVALID} failure. Rethrows any other, which concerns the
   * network and ends the copy.
   */
  private static String reasonIfInvalid(OperationException failure) {
    if (failure.kind() != OperationException.Kind.INVALID) {
      throw failure;
    }
    return String.valueOf(failure.getMessage());
  }
}
