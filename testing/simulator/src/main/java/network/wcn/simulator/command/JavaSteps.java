package network.wcn.simulator.command;

import static network.wcn.simulator.command.Gateway.KEY;
import static network.wcn.simulator.spec.KeyModel.NIL;
import static network.wcn.simulator.spec.KeyModel.OK;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import network.wcn.client.Change;
import network.wcn.client.OperationException;
import network.wcn.client.RecordHandle;
import network.wcn.client.Records;
import network.wcn.domain.Bytes;
import network.wcn.domain.draft.KeyTooLargeException;
import network.wcn.domain.draft.MapDraft;
import network.wcn.domain.operation.LiveRecord;

/** The operations of the Java client. It writes only keys without TTLs. */
final class JavaSteps {
  private static final int PLAIN_READ_COUNT = 3;

  private JavaSteps() {}

  static Step ofString(Generator generator) {
    String value = generator.fill("value").getFirst();
    return switch (generator.below(4)) {
      case 0 -> step("GET key", Step.Kind.PLAIN_READ, records -> text(records.get(KEY)));
      case 1 ->
          step(
              "SET key " + value,
              Step.Kind.PLAIN_WRITE,
              records -> done(() -> records.set(KEY, Bytes.utf8(value), records.maxTtl())));
      case 2 ->
          step(
              "SETNX key " + value,
              Step.Kind.ATOMIC_WRITE,
              records ->
                  number(
                      records
                          .at(KEY)
                          .setIfAbsent(Bytes.utf8(value), records.maxTtl())
                          .isPresent()));
      default ->
          step(
              "GETSET key " + value,
              Step.Kind.ATOMIC_WRITE,
              records ->
                  swap(records.at(KEY), new Change.Set(Bytes.utf8(value), records.maxTtl())));
    };
  }

  static Step ofMap(Generator generator, boolean hasAtomicKeys) {
    return ofMap(generator, hasAtomicKeys ? 9 : 6);
  }

  private static Step ofMap(Generator generator, int choiceCount) {
    String name = generator.oneOf(Generator.FIELDS);
    Bytes field = Bytes.utf8(name);
    String value = generator.fill("value").getFirst();
    return switch (generator.below(choiceCount)) {
      case 0 ->
          step("HGET key " + name, Step.Kind.PLAIN_READ, records -> text(records.hget(KEY, field)));
      case 1 ->
          step("HLEN key", Step.Kind.PAGED_READ, records -> Long.toString(records.hcard(KEY)));
      case 2 -> step("HGETALL key", Step.Kind.PAGED_READ, JavaSteps::scan);
      case 3, 4 ->
          step(
              "HMSET key %s %s".formatted(name, value),
              Step.Kind.PLAIN_WRITE,
              records -> done(() -> records.hset(KEY, field, Bytes.utf8(value), records.maxTtl())));
      case 5 ->
          step(
              "HGETDEL key FIELDS 1 " + name,
              Step.Kind.ATOMIC_WRITE,
              records -> List.of(swap(records.at(KEY, field), Change.DELETE)).toString());
      case 6 -> update("DEL key", (map, _) -> delete(map));
      case 7 -> {
        List<String> pairs = generator.fill("pairs");
        yield update("HMSET key " + String.join(" ", pairs), (map, ttl) -> setAll(map, pairs, ttl));
      }
      default ->
          step(
              "HKEYS key",
              Step.Kind.ATOMIC_READ,
              records ->
                  records
                      .key(KEY)
                      .read(key ->
                          key.map().names().stream().map(Bytes::toUtf8).toList().toString()));
    };
  }

  /** Returns a plain read of a hash, which is well defined even if the hash has a TTL. */
  static Step plainReadOfMap(Generator generator) {
    return ofMap(generator, PLAIN_READ_COUNT);
  }

  static Step abandonedWrite(Generator generator) {
    String name = generator.oneOf(Generator.FIELDS);
    Bytes field = Bytes.utf8(name);
    String value = generator.fill("value").getFirst();
    return generator.below(4) == 0
        ? step(
            "HMSET key %s %s".formatted(name, value),
            Step.Kind.ABANDONED_WRITE,
            records -> done(() -> records.hset(KEY, field, Bytes.utf8(value), records.maxTtl())))
        : step(
            "HDEL key " + name,
            Step.Kind.ABANDONED_WRITE,
            records -> done(() -> records.hdel(KEY, field)));
  }

  /** Changes a record by compare-and-set, and returns its old value. */
  private static String swap(RecordHandle record, Change change) {
    return text(record.update(_ -> change).before());
  }

  private static String scan(Records records) {
    SortedMap<String, String> fields = new TreeMap<>();
    records
        .scan(KEY)
        .forEach(entry -> fields.put(entry.field().toUtf8(), entry.record().value().toUtf8()));
    return fields.toString();
  }

  private static String delete(MapDraft map) {
    boolean existed = map.exists();
    map.delete();
    return number(existed);
  }

  private static String setAll(MapDraft map, List<String> pairs, Duration ttl) {
    for (int i = 0; i < pairs.size(); i += 2) {
      map.field(pairs.get(i)).set(Bytes.utf8(pairs.get(i + 1)), ttl);
    }
    return OK;
  }

  private static Step update(String command, BiFunction<MapDraft, Duration, String> change) {
    return step(
        command,
        Step.Kind.ATOMIC_WRITE,
        records -> records.key(KEY).update(key -> change.apply(key.map(), records.maxTtl())));
  }

  private static Step step(String command, Step.Kind kind, Function<Records, String> operation) {
    return new Step(
        "Java",
        RedisSteps.parse(command),
        kind,
        gateway -> {
          try {
            return List.of(operation.apply(gateway.records));
          } catch (OperationException e) {
            throw new StepFailedException(
                String.valueOf(e.getMessage()),
                e.kind() == OperationException.Kind.UNKNOWN_OUTCOME);
          } catch (KeyTooLargeException e) {
            throw new StepFailedException(
                String.valueOf(e.getMessage()), /* isUnknownOutcome= */ false);
          }
        });
  }

  private static String done(Runnable write) {
    write.run();
    return OK;
  }

  private static String text(Optional<LiveRecord> record) {
    return record.map(found -> found.value().toUtf8()).orElse(NIL);
  }

  private static String number(boolean isTrue) {
    return isTrue ? "1" : "0";
  }
}
