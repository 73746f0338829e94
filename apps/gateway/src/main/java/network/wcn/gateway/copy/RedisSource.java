package network.wcn.gateway.copy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.wcn.domain.Bytes;
import network.wcn.gateway.resp.Reply;

/**
 * Reads one running Redis or Valkey with {@code SCAN}, without changing it. Before the scan it
 * checks that the server has all its data, and afterwards that the scan listed as many keys as the
 * server counts.
 */
public final class RedisSource implements Source {
  private static final int DEFAULT_DATABASES = 16;

  private final RedisServer server;
  private final Optional<Integer> onlyDatabase;
  private final CopyReport report;
  private final Map<Integer, Long> listedByDatabase = new HashMap<>();

  private record Page(Bytes cursor, List<Reply> keys) {}

  /** Creates a source that can be read only once. */
  public RedisSource(RedisServer server, CopyReport report) {
    this.server = server;
    this.onlyDatabase = server.address().database();
    this.report = report;
  }

  @Override
  public void read(Consumer<Item> consumer) {
    RedisKeyReader reader = new RedisKeyReader(server, report, consumer);
    // Wait until the server has loaded its data; until then INFO reports too few keys.
    Reply _ = server.exchange(redis -> redis.call("DBSIZE"));
    ServerInfo before = server.info("default");
    requireAllData(before);
    Set<Integer> databases = new TreeSet<>(before.keyCounts().keySet());
    // Also try the default databases, because INFO may be forbidden, and a gateway only estimates
    // its key counts.
    IntStream.range(0, DEFAULT_DATABASES).forEach(databases::add);
    Set<Integer> wanted = onlyDatabase.map(Set::of).orElse(databases);
    long keyCount = wanted.stream().mapToLong(database -> before.keyCount(database).all()).sum();
    for (int database : wanted) {
      if (onlyDatabase.isPresent()
          || before.keyCount(database).all() > 0
          || server.exchange(redis -> redis.trySelect(database)).isEmpty()) {
        readDatabase(database, reader, keyCount);
      }
    }
    if (before.isEmpty()) {
      refuseEmptyReplica();
    }
    reconcile(wanted, before, server.info("default"));
  }

  /** Without {@code INFO}, a lack of keys is the only sign that a replica has not synchronized. */
  private void refuseEmptyReplica() {
    if (listedByDatabase.values().stream().allMatch(count -> count == 0)
        && server.exchange(ServerInfo::ofHello).has("role", "replica")) {
      throw server.refusal(
          "is a replica without keys, and may not have synchronized; allow INFO, or copy from the primary");
    }
  }

  /** Refuses a server that would answer as if it had fewer keys than it should. */
  private void requireAllData(ServerInfo info) {
    if (info.isEmpty()) {
      if (onlyDatabase.isEmpty()
          && server
              .exchange(redis -> redis.trySelect(1))
              .filter(text -> text.startsWith("NOPERM"))
              .isPresent()) {
        throw server.refusal(
            "lets this user run neither INFO nor SELECT, so databases other than 0 cannot be read. Allow both, or add /0 to the URL");
      }
      report.warn("the server does not answer INFO, so it cannot be checked for missing keys");
    } else if (info.has("loading", "1")) {
      throw server.refusal("is still loading its data; try again later");
    } else if (info.has("master_sync_in_progress", "1")
        || info.has("master_link_down_since_seconds", "-1")) {
      throw server.refusal(
          "is a replica that has not synchronized with its primary; wait, or copy from the primary");
    } else if (info.has("master_link_status", "down")) {
      report.warn("this replica has lost its primary, so it may lack recent writes");
    }
  }

  private void readDatabase(int database, RedisKeyReader reader, long keyCount) {
    Bytes cursor = RedisKeyReader.FIRST_CURSOR;
    do {
      Page page = scan(database, cursor);
      List<Item.Name> names = new ArrayList<>();
      for (Reply key : page.keys) {
        if (key instanceof Reply.Bulk(Bytes name)) {
          names.add(new Item.Name(database, name));
        } else {
          report.skipped(
              new Item.Name(database, Bytes.empty()), Optional.empty(), "a name " + Item.TOO_LARGE);
        }
      }
      reader.read(database, names);
      listedByDatabase.merge(database, (long) page.keys.size(), Long::sum);
      report.reached(listedByDatabase.values().stream().mapToLong(Long::longValue).sum(), keyCount);
      cursor = page.cursor;
    } while (!cursor.equals(RedisKeyReader.FIRST_CURSOR));
  }

  private Page scan(int database, Bytes cursor) {
    return server.exchange(
        database,
        redis -> {
          redis.send("SCAN", cursor, "COUNT", RedisKeyReader.PAGE_SIZE);
          Reply _ = redis.read(Reply.Int.class);
          Bytes next = redis.read(Reply.Bulk.class).value();
          long count = redis.read(Reply.Int.class).value();
          return new Page(next, Stream.generate(redis::read).limit(count).toList());
        });
  }

  private void reconcile(Set<Integer> databases, ServerInfo before, ServerInfo after) {
    long evicted = after.number("evicted_keys") - before.number("evicted_keys");
    if (evicted > 0) {
      report.warn(
          "the server is short of memory, and evicted " + evicted + " keys during the copy");
    }
    if (after.estimatesKeyCounts()) {
      return;
    }
    for (int database : databases) {
      long listed = listedByDatabase.getOrDefault(database, 0L);
      ServerInfo.KeyCount now = after.keyCount(database);
      // A scan deletes the expired keys of a primary. A replica hides them, but still counts them.
      long kept = after.has("role", "slave") ? now.all() - now.withTtl() : now.all();
      if (listed < Math.min(kept, before.keyCount(database).all())) {
        throw server.refusal(
            "has %d keys in database %d, but has listed only %d, so the copy is incomplete; stop its writers and repeat the command"
                .formatted(now.all(), database, listed));
      }
      if (listed < kept) {
        report.warn(
            "at least %d keys were added to database %d during the copy, and are not in it"
                .formatted(kept - listed, database));
      }
    }
  }
}
