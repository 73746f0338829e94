package network.wcn.gateway.copy;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.gateway.resp.Reply;

/**
 * Reads a running Redis or Valkey with {@code SCAN}, and changes nothing there. It asks for little
 * data at a time, because Redis counts unsent replies towards {@code maxmemory}, and would evict
 * keys to make room for them.
 */
public final class RedisSource implements Source {
  private static final int PAGE_SIZE = 256;
  private static final int DEFAULT_DATABASES = 16;
  private static final int MAX_REQUESTED_BYTES = 256 << 10;
  private static final Bytes FIRST_CURSOR = Bytes.utf8("0");

  // What the TTL commands return instead of a time.
  private static final long NO_TTL = -1;
  private static final long MISSING = -2;

  private final RedisConnection values;
  private final RedisConnection fieldTtls;
  private final Optional<Integer> onlyDatabase;
  private final CopyReport report;
  private final boolean hasExpireTime;
  private final boolean hasFieldTtls;
  private long keyCount;
  private long keysRead;

  /** A string that has not been read yet. */
  private record Listed(Item.Name name, long sizeBytes) {}

  /** Takes two connections to one server: the second is used while the first reads a hash. */
  public RedisSource(
      RedisConnection values,
      RedisConnection fieldTtls,
      Optional<Integer> onlyDatabase,
      CopyReport report) {
    this.values = values;
    this.fieldTtls = fieldTtls;
    this.onlyDatabase = onlyDatabase;
    this.report = report;
    this.hasExpireTime = knows(values, "PEXPIRETIME");
    this.hasFieldTtls = knows(values, "HPEXPIRETIME");
  }

  /** Without arguments, a known command fails for another reason. */
  static boolean knows(RedisConnection server, String command) {
    return !(server.call(command) instanceof Reply.Failure(String text)
        && text.contains("unknown command"));
  }

  @Override
  public void read(Consumer<Item> consumer) {
    ServerInfo info = ServerInfo.of(values, "default");
    requireAllData(info);
    Map<Integer, Long> counts = info.keyCounts();
    Set<Integer> databases = new TreeSet<>(counts.keySet());
    // INFO may be forbidden, and that of a gateway is only an estimate.
    IntStream.range(0, DEFAULT_DATABASES).forEach(databases::add);
    Set<Integer> wanted = onlyDatabase.map(Set::of).orElse(databases);
    keyCount = wanted.stream().mapToLong(database -> counts.getOrDefault(database, 0L)).sum();
    for (int database : wanted) {
      if (database != 0 && select(database) instanceof Reply.Failure(String text)) {
        if (onlyDatabase.isPresent() || counts.containsKey(database)) {
          throw values.rejection(text);
        }
      } else {
        readDatabase(database, consumer);
      }
    }
    long evicted =
        ServerInfo.of(values, "stats").number("evicted_keys") - info.number("evicted_keys");
    if (evicted > 0) {
      report.warn(
          "the server is short of memory, and evicted " + evicted + " keys during the copy");
    }
  }

  private Reply select(int database) {
    Reply first = values.call("SELECT", database);
    return first instanceof Reply.Failure ? first : fieldTtls.call("SELECT", database);
  }

  /** Refuses a server that would answer as if it had fewer keys than it should. */
  private void requireAllData(ServerInfo info) {
    if (info.isEmpty()) {
      if (onlyDatabase.isEmpty()
          && select(0) instanceof Reply.Failure(String text)
          && text.startsWith("NOPERM")) {
        throw values.refusal(
            "lets this user run neither INFO nor SELECT, so databases other than 0 cannot be read. Allow both, or add /0 to the URL");
      }
      report.warn(
          "the server does not answer INFO, so a replica that lacks data cannot be recognized");
    } else if (info.has("redis_mode", "sentinel") || info.has("server_mode", "sentinel")) {
      throw values.refusal("is a Sentinel; copy from the primary that it monitors");
    } else if (info.has("loading", "1")) {
      throw values.refusal("is still loading its data; try again later");
    } else if (info.has("master_sync_in_progress", "1")
        || info.has("master_link_down_since_seconds", "-1")) {
      throw values.refusal(
          "is a replica that has not synchronized with its primary; wait, or copy from the primary");
    } else if (info.has("master_link_status", "down")) {
      report.warn("this replica has lost its primary, so it may lack recent writes");
    } else if (info.has("cluster_enabled", "1")) {
      report.warn("this server is one shard of a cluster; copy from each of its primaries");
    }
  }

  private void readDatabase(int database, Consumer<Item> consumer) {
    Bytes cursor = FIRST_CURSOR;
    do {
      values.send("SCAN", cursor, "COUNT", PAGE_SIZE);
      cursor = readCursor();
      List<Item.Name> names = new ArrayList<>();
      for (long left = values.read(Reply.Int.class).value(); left > 0; left--) {
        names.add(new Item.Name(database, values.read(Reply.Bulk.class).value()));
      }
      readKeys(names, consumer);
      keysRead += names.size();
      report.reached(keysRead, keyCount);
    } while (!cursor.equals(FIRST_CURSOR));
  }

  private Bytes readCursor() {
    Reply _ = values.read(Reply.Int.class);
    return values.read(Reply.Bulk.class).value();
  }

  private void readKeys(List<Item.Name> names, Consumer<Item> consumer) {
    for (Item.Name name : names) {
      values.send("TYPE", name.key());
      values.send("STRLEN", name.key());
    }
    List<Listed> strings = new ArrayList<>();
    List<Item.Name> hashes = new ArrayList<>();
    for (Item.Name name : names) {
      Reply type = values.read();
      // A string of unknown size is read alone.
      long size = values.read() instanceof Reply.Int(long length) ? length : MAX_REQUESTED_BYTES;
      switch (type) {
        case Reply.Status(String word) when word.equals("none") ->
            report.expired(name, Optional.empty());
        case Reply.Status(String word) when word.equals("hash") -> hashes.add(name);
        case Reply.Status(String word) when !word.equals("string") ->
            report.skipped(name, Optional.empty(), "the type " + word + " is not supported");
        case Reply.Status _ when size <= Item.MAX_BYTES -> strings.add(new Listed(name, size));
        case Reply.Status _ -> skip(name, RedisConnection.TOO_LARGE);
        default -> skip(name, type);
      }
    }
    readStrings(strings, consumer);
    readHashes(hashes, consumer);
  }

  private void skip(Item.Name name, Reply reply) {
    report.skipped(
        name,
        Optional.empty(),
        reply instanceof Reply.Failure(String text) ? text : "unexpected reply");
  }

  private void readStrings(List<Listed> strings, Consumer<Item> consumer) {
    List<Item.Name> batch = new ArrayList<>();
    long batchBytes = 0;
    for (Listed string : strings) {
      if (batchBytes + string.sizeBytes > MAX_REQUESTED_BYTES) {
        readValues(batch, consumer);
        batch.clear();
        batchBytes = 0;
      }
      batch.add(string.name);
      batchBytes += string.sizeBytes;
    }
    readValues(batch, consumer);
  }

  private void readValues(List<Item.Name> names, Consumer<Item> consumer) {
    for (Item.Name name : names) {
      values.send("GET", name.key());
      askForTtl(name);
    }
    long askedMillis = System.currentTimeMillis();
    for (Item.Name name : names) {
      Reply value = values.read();
      long time = values.read(Reply.Int.class).value();
      if (time == MISSING || value instanceof Reply.Nil) {
        report.expired(name, Optional.empty());
      } else if (value instanceof Reply.Bulk(Bytes bytes)) {
        consumer.accept(Item.ofString(name, bytes, expiryOf(time, askedMillis)));
      } else {
        skip(name, value);
      }
    }
  }

  private void askForTtl(Item.Name name) {
    values.send(hasExpireTime ? "PEXPIRETIME" : "PTTL", name.key());
  }

  private Optional<Long> expiryOf(long time, long askedMillis) {
    return time == NO_TTL
        ? Optional.empty()
        : Optional.of(hasExpireTime ? time : askedMillis + time);
  }

  private void readHashes(List<Item.Name> names, Consumer<Item> consumer) {
    names.forEach(this::askForTtl);
    long askedMillis = System.currentTimeMillis();
    Map<Item.Name, Long> times = new LinkedHashMap<>();
    names.forEach(name -> times.put(name, values.read(Reply.Int.class).value()));
    times.forEach((name, time) -> {
      if (time == MISSING) {
        report.expired(name, Optional.empty());
      } else {
        readHash(name, expiryOf(time, askedMillis), consumer);
      }
    });
  }

  /**
   * The sizes of its fields are unknown, so pages begin small and grow while the fields are small.
   */
  private void readHash(Item.Name name, Optional<Long> expiry, Consumer<Item> consumer) {
    Bytes cursor = FIRST_CURSOR;
    int count = 1;
    do {
      values.send("HSCAN", name.key(), cursor, "COUNT", count);
      cursor = readCursor();
      long pageBytes = readFields(name, expiry, consumer);
      count =
          Math.clamp(
              (long) count * MAX_REQUESTED_BYTES / Math.max(1, pageBytes),
              1,
              Math.min(4 * count, PAGE_SIZE));
    } while (!cursor.equals(FIRST_CURSOR));
  }

  /** Reads one page, and returns its size. */
  private long readFields(Item.Name name, Optional<Long> expiry, Consumer<Item> consumer) {
    List<Item> held = new ArrayList<>();
    long heldBytes = 0;
    long pageBytes = 0;
    for (long left = values.read(Reply.Int.class).value() / 2; left > 0; left--) {
      Optional<Bytes> field = Optional.of(values.read(Reply.Bulk.class).value());
      if (values.read() instanceof Reply.Bulk(Bytes value)) {
        held.add(new Item(name, field, value, expiry, Optional.empty()));
        heldBytes += held.getLast().sizeBytes();
      } else {
        report.skipped(name, field, RedisConnection.TOO_LARGE.text());
        pageBytes += Item.MAX_BYTES;
      }
      if (left == 1 || heldBytes > Item.MAX_BYTES) {
        (hasFieldTtls ? withFieldTtls(held) : held).forEach(consumer);
        held.clear();
        pageBytes += heldBytes;
        heldBytes = 0;
      }
    }
    return pageBytes;
  }

  private List<Item> withFieldTtls(List<Item> fields) {
    fields.forEach(item ->
        fieldTtls.send("HPEXPIRETIME", item.name().key(), "FIELDS", 1, item.field().orElseThrow()));
    List<Item> present = new ArrayList<>();
    for (Item item : fields) {
      boolean hasElement = fieldTtls.read(Reply.Int.class).value() > 0;
      long time = hasElement ? fieldTtls.read(Reply.Int.class).value() : MISSING;
      if (time == MISSING) {
        report.expired(item.name(), item.field());
      } else {
        present.add(
            new Item(
                item.name(),
                item.field(),
                item.value(),
                item.keyExpiry(),
                Optional.of(time).filter(_ -> time != NO_TTL)));
      }
    }
    return present;
  }
}
