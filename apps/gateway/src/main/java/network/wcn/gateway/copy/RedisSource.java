package network.wcn.gateway.copy;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.gateway.resp.Reply;

/** Reads a running Redis or Valkey with {@code SCAN}, and changes nothing there. */
public final class RedisSource implements Source {
  private static final int PAGE_SIZE = 256;
  private static final int DEFAULT_DATABASES = 16;
  private static final Pattern KEY_COUNT = Pattern.compile("(?m)^db(\\d+):keys=(\\d+)");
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
    Map<Integer, Long> counts = keyCounts();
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
  }

  private Reply select(int database) {
    Reply first = values.call("SELECT", database);
    return first instanceof Reply.Failure ? first : fieldTtls.call("SELECT", database);
  }

  private Map<Integer, Long> keyCounts() {
    String info = values.call("INFO") instanceof Reply.Bulk(Bytes text) ? text.toUtf8() : "";
    if (info.contains("cluster_enabled:1")) {
      report.warn("this server is one shard of a cluster; copy from each of its primaries");
    }
    return KEY_COUNT
        .matcher(info)
        .results()
        .collect(
            Collectors.toMap(
                line -> Integer.valueOf(line.group(1)), line -> Long.valueOf(line.group(2))));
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
      values.send("GET", name.key());
      values.send("TYPE", name.key());
      values.send(hasExpireTime ? "PEXPIRETIME" : "PTTL", name.key());
    }
    long origin = hasExpireTime ? 0 : System.currentTimeMillis();
    Map<Item.Name, Optional<Long>> hashes = new LinkedHashMap<>();
    for (Item.Name name : names) {
      Reply value = values.read();
      Reply type = values.read();
      if (type instanceof Reply.Failure(String text)) {
        Reply _ = values.read();
        report.skipped(name, Optional.empty(), text);
        continue;
      }
      long time = values.read(Reply.Int.class).value();
      Optional<Long> expiry = time == NO_TTL ? Optional.empty() : Optional.of(origin + time);
      if (time == MISSING || value instanceof Reply.Nil) {
        report.expired(name, Optional.empty());
      } else if (value instanceof Reply.Bulk(Bytes bytes)) {
        consumer.accept(Item.ofString(name, bytes, expiry));
      } else if (type.equals(new Reply.Status("hash"))) {
        hashes.put(name, expiry);
      } else {
        report.skipped(name, Optional.empty(), whySkipped(type, value));
      }
    }
    hashes.forEach((name, expiry) -> readHash(name, expiry, consumer));
  }

  private static String whySkipped(Reply type, Reply value) {
    if (type instanceof Reply.Status(String word) && !word.equals("string")) {
      return "the type " + word + " is not supported";
    }
    return value instanceof Reply.Failure(String text) ? text : "unexpected reply";
  }

  private void readHash(Item.Name name, Optional<Long> expiry, Consumer<Item> consumer) {
    Bytes cursor = FIRST_CURSOR;
    do {
      values.send("HSCAN", name.key(), cursor, "COUNT", PAGE_SIZE);
      cursor = readCursor();
      List<Item> held = new ArrayList<>();
      long heldBytes = 0;
      for (long left = values.read(Reply.Int.class).value() / 2; left > 0; left--) {
        Optional<Bytes> field = Optional.of(values.read(Reply.Bulk.class).value());
        if (values.read() instanceof Reply.Bulk(Bytes value)) {
          held.add(new Item(name, field, value, expiry, Optional.empty()));
          heldBytes += held.getLast().sizeBytes();
        } else {
          report.skipped(name, field, RedisConnection.TOO_LARGE.text());
        }
        if (left == 1 || heldBytes > Item.MAX_BYTES) {
          (hasFieldTtls ? withFieldTtls(held) : held).forEach(consumer);
          held.clear();
          heldBytes = 0;
        }
      }
    } while (!cursor.equals(FIRST_CURSOR));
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
