package network.wcn.gateway.copy;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import network.wcn.domain.Bytes;
import network.wcn.gateway.resp.Reply;

/** Writes to Redis 6.2 or newer, or to Valkey, in pipelines. */
public final class RedisTarget implements Target {
  /** Other errors, such as OOM, READONLY and MOVED, would recur for most keys. */
  private static final List<String> ERRORS_OF_ONE_KEY = List.of("ERR ", "WRONGTYPE ", "NOPERM ");

  /** An upper estimate of what Redis needs for a key or field beside its bytes. */
  private static final int ITEM_OVERHEAD_BYTES = 128;

  private final RedisConnection server;
  private final CopyReport report;
  private final boolean hasFieldTtls;
  private int selected;

  public RedisTarget(RedisConnection server, CopyReport report) {
    this.server = server;
    this.report = report;
    this.hasFieldTtls = RedisSource.knows(server, "HPEXPIREAT");
  }

  @Override
  public void write(List<Item> items) {
    List<Item> writable = new ArrayList<>();
    for (Item item : items) {
      if (hasFieldTtls || item.fieldExpiry().isEmpty()) {
        writable.add(item);
      } else {
        report.skipped(item.name(), item.field(), "a field with a TTL needs Redis 7.4 or Valkey 9");
      }
    }
    List<Item> harmless = withoutOtherTypes(writable);
    ServerInfo memory = ServerInfo.of(server, "memory");
    if (memory.isEmpty()) {
      report.warn("the server does not answer INFO, so keys that it evicts cannot be noticed");
    }
    if (memory.number("maxmemory") == 0 || memory.has("maxmemory_policy", "noeviction")) {
      pipeline(harmless, Item::name, this::send, this::receive);
    } else {
      writeWithoutEviction(harmless, memory);
    }
  }

  /** Leaves out the strings that would replace a key of another type, as {@code SET} does. */
  private List<Item> withoutOtherTypes(List<Item> items) {
    Set<Item.Name> taken = new HashSet<>();
    pipeline(
        items.stream().filter(item -> item.field().isEmpty()).map(Item::name).toList(),
        name -> name,
        name -> server.send("TYPE", name.key()),
        name -> {
          if (!(server.read() instanceof Reply.Status(String type))) {
            report.warn(
                "the server does not answer TYPE, so a string may replace a key of another type");
          } else if (!type.equals("none") && !type.equals("string")) {
            taken.add(name);
            report.skipped(
                name, Optional.empty(), "WRONGTYPE the server has a " + type + " of this name");
          }
        });
    return items.stream()
        .filter(item -> item.field().isPresent() || !taken.contains(item.name()))
        .toList();
  }

  /** A server that evicts keys answers OK to every write, even if it drops others to make room. */
  private void writeWithoutEviction(List<Item> items, ServerInfo memory) {
    long neededBytes =
        items.stream().mapToLong(item -> item.sizeBytes() + ITEM_OVERHEAD_BYTES).sum();
    // Its allocator rounds sizes up by as much as a quarter.
    long usedBytes = memory.number("used_memory") - memory.number("mem_not_counted_for_evict");
    if (usedBytes + neededBytes + neededBytes / 4 > memory.number("maxmemory")) {
      throw server.refusal(
          "would have to evict keys to store more, so the copy is incomplete; raise its maxmemory");
    }
    long evictedBefore = evictedKeys();
    pipeline(items, Item::name, this::send, this::receive);
    if (evictedKeys() > evictedBefore) {
      throw server.refusal(
          "has evicted keys during the copy, so the copy is incomplete; raise its maxmemory");
    }
  }

  private long evictedKeys() {
    return ServerInfo.of(server, "stats").number("evicted_keys");
  }

  private void send(Item item) {
    Bytes key = item.name().key();
    if (item.field().isPresent()) {
      server.send("HSET", key, item.field().get(), item.value());
      item.fieldExpiry()
          .ifPresent(time -> server.send("HPEXPIREAT", key, time, "FIELDS", 1, item.field().get()));
    } else if (item.keyExpiry().isPresent()) {
      server.send("SET", key, item.value(), "PXAT", item.keyExpiry().get());
    } else {
      server.send("SET", key, item.value());
    }
  }

  private void receive(Item item) {
    Optional<String> error = readError();
    // HPEXPIREAT returns an error, or an array of one element.
    Optional<String> ttlError = item.fieldExpiry().flatMap(_ -> readError().or(this::readError));
    error
        .or(() -> ttlError)
        .ifPresentOrElse(
            text -> report.skipped(item.name(), item.field(), text), () -> report.copied(item));
  }

  /** A key of another type has rejected the fields, and must keep its own TTL. */
  @Override
  public void expireHashes(Map<Item.Name, Long> expirations) {
    List<Map.Entry<Item.Name, Long>> hashes = new ArrayList<>();
    pipeline(
        expirations.entrySet(),
        Map.Entry::getKey,
        hash -> server.send("HEXISTS", hash.getKey().key(), ""),
        hash -> {
          if (readError().filter(text -> text.startsWith("WRONGTYPE")).isEmpty()) {
            hashes.add(hash);
          }
        });
    pipeline(
        hashes,
        Map.Entry::getKey,
        hash -> server.send("PEXPIREAT", hash.getKey().key(), hash.getValue()),
        hash ->
            readError()
                .ifPresent(
                    text -> report.skipped(hash.getKey(), Optional.empty(), "its TTL: " + text)));
  }

  private <T> void pipeline(
      Collection<T> all, Function<T, Item.Name> nameOf, Consumer<T> send, Consumer<T> receive) {
    all.stream()
        .collect(Collectors.groupingBy(each -> nameOf.apply(each).database()))
        .forEach((database, group) -> {
          if (database != selected
              && server.call("SELECT", database) instanceof Reply.Failure(String text)) {
            throw server.rejection(text + " (to SELECT " + database + ")");
          }
          selected = database;
          group.forEach(send);
          group.forEach(receive);
        });
  }

  private Optional<String> readError() {
    if (!(server.read() instanceof Reply.Failure(String text))) {
      return Optional.empty();
    }
    if (ERRORS_OF_ONE_KEY.stream().noneMatch(text::startsWith)) {
      throw server.rejection(text);
    }
    return Optional.of(text);
  }
}
