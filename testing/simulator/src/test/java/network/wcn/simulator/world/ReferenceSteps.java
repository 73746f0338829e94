package network.wcn.simulator.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.wire.storage.StorageCodec;
import network.wcn.wire.stored.StoredValue;

/**
 * Draws operations for {@link ReferenceServers}, and describes their results independently of the
 * time.
 *
 * <p>Most writes go to only some databases, and their versions are often equal or out of order. A
 * record is shown as its value, {@code @} its version, and the hours until it expires.
 */
final class ReferenceSteps {
  private static final int OPERATIONS_PER_KEY = 40;
  private static final long HOUR_SECONDS = 3_600;

  /** Versions are hours old, which shows whether a tombstone's day counts from its version. */
  private static final long VERSION_AGE_SECONDS = 5 * HOUR_SECONDS;

  /** Their stored order differs from the order of their bytes. */
  private static final List<String> FIELDS = List.of("b", "c", "aa");

  private final SplittableRandom random;
  private final int databases;
  private final long nowUnixSeconds;
  private final List<Step> steps = new ArrayList<>();

  /**
   * One line of the recording.
   *
   * @param showsStorage whether it only reads what is stored, which may change after a coordinator
   *     has answered
   */
  record Step(String request, boolean showsStorage, Function<ReferenceServers, String> action) {
    String runOn(ReferenceServers servers) {
      return request + " => " + action.apply(servers);
    }
  }

  private ReferenceSteps(int databases, long nowUnixSeconds) {
    this.random = new SplittableRandom(databases);
    this.databases = databases;
    this.nowUnixSeconds = nowUnixSeconds;
  }

  /** Returns the steps for {@code keys} new keys. Those for fewer keys are a prefix of them. */
  static List<Step> draw(Namespace namespace, int keys, int databases, long nowUnixSeconds) {
    ReferenceSteps drawn = new ReferenceSteps(databases, nowUnixSeconds);
    for (int key = 0; key < keys; key++) {
      MapKey map = new MapKey(namespace, Bytes.utf8(nowUnixSeconds + " " + key));
      for (int i = 0; i < OPERATIONS_PER_KEY; i++) {
        drawn.drawOperation(map, i);
      }
    }
    return drawn.steps;
  }

  private void drawOperation(MapKey map, int index) {
    RecordKey key =
        random.nextInt(4) == 0
            ? new RecordKey.Single(map.namespace(), map.key())
            : map.field(field());
    int database = random.nextInt(databases);
    Operation.Write write = write(key, index);
    Operation read = read(map, key);
    switch (random.nextInt(10)) {
      case 0 -> add("database " + database, read, servers -> servers.call(database, read));
      case 1 ->
          add(
              "transfer to " + database,
              write,
              servers -> {
                servers.load(database, key, write.incoming().orElseThrow());
                return Optional.of(Answer.Done.INSTANCE);
              });
      case 2 -> add("node", write, servers -> servers.coordinate(write));
      case 3, 4, 5 -> add("node", read, servers -> servers.coordinate(read));
      default -> {
        List<Integer> reached =
            IntStream.range(0, databases)
                .filter(each -> each == database || random.nextInt(3) > 0)
                .boxed()
                .toList();
        add(
            "databases " + reached,
            write,
            servers -> reached.stream().map(each -> servers.call(each, write)).toList().getLast());
      }
    }
    steps.add(
        new Step(
            "  stored " + nameOf(key),
            /* showsStorage= */ true,
            servers ->
                IntStream.range(0, databases)
                    .mapToObj(each -> servers.stored(each, key).map(this::ofStored).orElse("none"))
                    .collect(Collectors.joining(" "))));
  }

  private void add(
      String target, Operation operation, Function<ReferenceServers, Optional<Answer>> call) {
    steps.add(
        new Step(
            target + ": " + ofOperation(operation),
            /* showsStorage= */ false,
            servers -> call.apply(servers).map(this::ofAnswer).orElse("error")));
  }

  private Bytes field() {
    return Bytes.utf8(FIELDS.get(random.nextInt(FIELDS.size())));
  }

  private Operation.Write write(RecordKey key, int index) {
    RecordVersion version = new RecordVersion(baseMicros() + index / 4 + random.nextInt(4));
    Expiration expiration =
        new Expiration(nowUnixSeconds + HOUR_SECONDS * (2L * random.nextInt(8) - 1));
    return switch (random.nextInt(7)) {
      case 0 -> new Operation.Del(key, version);
      case 1, 2 -> new Operation.SetExp(key, expiration, version);
      default -> new Operation.Set(key, Bytes.utf8("v" + random.nextInt(10)), expiration, version);
    };
  }

  private Operation read(MapKey map, RecordKey key) {
    return switch (random.nextInt(8)) {
      case 0, 1 -> new Operation.Get(key);
      case 2 -> new Operation.GetExp(key);
      case 3, 4 -> new Operation.HCard(map);
      default ->
          new Operation.HScan(
              map, random.nextInt(5), Optional.of(field()).filter(_ -> random.nextInt(3) == 0));
    };
  }

  private long baseMicros() {
    return (nowUnixSeconds - VERSION_AGE_SECONDS) * 1_000_000;
  }

  private static String nameOf(RecordKey key) {
    return key instanceof RecordKey.Field field ? field.field().toUtf8() : "key";
  }

  private String ofOperation(Operation operation) {
    String arguments =
        switch (operation) {
          case Operation.Del(var key, var version) ->
              nameOf(key) + " @" + (version.micros() - baseMicros());
          case Operation.SetExp(var key, var expiration, var version) ->
              nameOf(key) + " " + ofLive(new LiveRecord(Bytes.empty(), expiration, version));
          case Operation.Set(var key, var value, var expiration, var version) ->
              nameOf(key) + " " + ofLive(new LiveRecord(value, expiration, version));
          case Operation.RecordRead read -> nameOf(read.recordKey());
          case Operation.HScan scan ->
              scan.count() + scan.cursor().map(cursor -> " after " + cursor.toUtf8()).orElse("");
          default -> "";
        };
    return (StorageCodec.method(operation).name() + " " + arguments).strip();
  }

  private String ofAnswer(Answer answer) {
    return switch (answer) {
      case Answer.Done _ -> "done";
      case Answer.Found(var record) -> record.map(this::ofLive).orElse("none");
      case Answer.Expires(var expiration) -> expiration.map(this::hoursUntil).orElse("none");
      case Answer.Cardinality(long count) -> Long.toString(count);
      case Answer.Page(var page) ->
          page.entries().stream()
                  .map(entry -> entry.field().toUtf8() + "=" + ofLive(entry.record()))
                  .toList()
              + (page.hasNext() ? " and more" : "");
      default -> answer.toString();
    };
  }

  /** Fails unless the bytes have exactly the parts that are shown. */
  private String ofStored(Bytes bytes) {
    StoredValue stored = StoredValue.decode(bytes);
    assertThat(bytes)
        .isEqualTo(
            new StoredValue(
                    stored.payload(),
                    stored.expires(),
                    stored.updated(),
                    /* created= */ 0,
                    /* detail= */ 0)
                .encode());
    return ofLive(
        new LiveRecord(
            stored.payload().orElse(Bytes.utf8("-")),
            new Expiration(stored.expires()),
            new RecordVersion(stored.updated().orElseThrow())));
  }

  private String ofLive(LiveRecord record) {
    return record.value().toUtf8()
        + "@"
        + (record.version().micros() - baseMicros())
        + hoursUntil(record.expiration());
  }

  private String hoursUntil(Expiration expiration) {
    return "%+d".formatted(Math.floorDiv(expiration.unixSeconds() - nowUnixSeconds, HOUR_SECONDS));
  }
}
