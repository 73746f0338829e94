package network.wcn.wire.storage;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.Answer.Decided.Outcome;
import network.wcn.domain.operation.Condition;
import network.wcn.domain.operation.CountedTtls;
import network.wcn.domain.operation.KeyChange;
import network.wcn.domain.operation.KeyCondition;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.ListedKey;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Turn;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.wire.postcard.PostcardReader;
import network.wcn.wire.postcard.PostcardWriter;

/**
 * Encodes compare-and-set, key listings and atomic steps on a key, and their answers.
 *
 * <p>Each is sent as the trailer of a {@code get_exp}, its carrier, so that every node passes it
 * on. A server that does not support the extension executes only the harmless read, and reveals
 * that by answering without a trailer.
 *
 * @see "docs/internals/protocol.md#compare-and-set-and-listing"
 */
final class ExtensionCodec {
  static final int COMPARE_AND_SET = 4;
  static final int LIST_KEYS = 5;
  static final int READ_KEY = 6;
  static final int UPDATE_KEY = 7;

  static final int DECIDED = 5;
  static final int KEYS = 6;
  static final int SNAPSHOT = 7;

  /** The index of an outcome is its number on the wire. */
  private static final List<Outcome> OUTCOMES =
      List.of(Outcome.APPLIED, Outcome.CONFLICT, Outcome.UNKNOWN);

  private static final int MIN_KEY_SIZE_BYTES = 3;

  private ExtensionCodec() {}

  static Operation carrierOf(Operation.Extension operation) {
    return switch (operation) {
      case Operation.Batch batch -> batch.parts().getFirst();
      case Operation.CompareAndSet conditional -> new Operation.GetExp(conditional.recordKey());
      case Operation.ListKeys list -> new Operation.GetExp(list.namespace(), list.prefix());
      case Operation.Poll poll -> new Operation.GetExp(poll.namespace(), poll.key());
      case Operation.OfKey atomic -> new Operation.GetExp(atomic.selection().single());
    };
  }

  static void write(PostcardWriter out, Operation.Extension operation) {
    switch (operation) {
      case Operation.Batch unused ->
          throw new IllegalArgumentException("a batch has its own trailer");
      case Operation.CompareAndSet request -> {
        Operation.Write write = request.write();
        Condition condition = request.condition();
        out.variant(COMPARE_AND_SET);
        out.u64(write.version().micros());
        out.bool(write instanceof Operation.Set);
        if (write instanceof Operation.Set set) {
          out.bytes(set.value());
          out.u64(set.expiration().unixSeconds());
        }
        out.u64(condition.version().micros());
        out.option(condition.valueHash(), PostcardWriter::bytes);
        out.u64(request.id());
      }
      case Operation.ReadKey(var selection) -> {
        out.variant(READ_KEY);
        KeyCodec.writeSelection(out, selection);
      }
      case Operation.Poll poll -> WatchCodec.writePoll(out, poll.poll());
      case Operation.ReadWatched read -> WatchCodec.writeRead(out, read);
      case Operation.UpdateKey update -> {
        out.variant(UPDATE_KEY);
        KeyCodec.writeUpdate(out, update);
      }
      case Operation.ListKeys list -> {
        out.variant(LIST_KEYS);
        out.u32(list.from().index());
        out.u32(list.count());
      }
    }
  }

  static Operation.Extension readOperation(PostcardReader in, int kind, RecordKey key) {
    if (kind >= WatchCodec.POLL) {
      return WatchCodec.readOperation(in, kind, key);
    }
    if (kind == LIST_KEYS) {
      return new Operation.ListKeys(key.namespace(), key.key(), new ShardId(in.u32()), in.u32());
    }
    if (kind >= READ_KEY) {
      MapKey whole = new MapKey(key.namespace(), key.key());
      return kind == READ_KEY
          ? new Operation.ReadKey(KeyCodec.readSelection(in, whole))
          : KeyCodec.readUpdate(in, whole);
    }
    RecordVersion version = RecordCodec.readVersion(in);
    Operation.Write write =
        in.bool()
            ? new Operation.Set(key, in.bytes(), RecordCodec.readExpiration(in), version)
            : new Operation.Del(key, version);
    return new Operation.Conditional(
        write,
        new Condition(RecordCodec.readVersion(in), in.option(PostcardReader::bytes)),
        in.u64());
  }

  static void writeHints(PostcardWriter out, Operation.Update update) {
    out.u64(update.turn().since().micros());
    out.u16(update.turn().holdMillis());
    out.u64(update.acknowledgedId());
    writeTtls(out, update.ttls());
  }

  static Operation readHints(PostcardReader in, Operation.Conditional plain) {
    return new Operation.Update(
        plain.write(),
        plain.condition(),
        plain.id(),
        new Turn(RecordCodec.readVersion(in), in.u16()),
        in.u64(),
        readTtls(in));
  }

  private static void writeTtls(PostcardWriter out, CountedTtls ttls) {
    if (!ttls.isEmpty()) {
      out.list(
          List.copyOf(ttls.millisByEnd().entrySet()),
          (to, ttl) -> {
            to.u64(ttl.getKey());
            to.u64(ttl.getValue());
          });
    }
  }

  private static CountedTtls readTtls(PostcardReader in) {
    if (in.remaining() == 0) {
      return CountedTtls.NONE;
    }
    SortedMap<Long, Long> millisByEnd = new TreeMap<>();
    for (int left = in.count(/* minElementSizeBytes= */ 2); left > 0; left--) {
      millisByEnd.put(in.u64(), in.u64());
    }
    return new CountedTtls(millisByEnd);
  }

  static void writeDecided(PostcardWriter out, Answer.Decided decided) {
    out.variant(DECIDED);
    out.variant(OUTCOMES.indexOf(decided.outcome()));
    out.u64(decided.version().micros());
    if (decided.countedFromMillis() != 0) {
      out.u64(decided.countedFromMillis());
    }
  }

  static void writeKeys(PostcardWriter out, Answer.Keys page) {
    out.variant(KEYS);
    out.list(
        page.keys(),
        (to, key) -> {
          to.bytes(key.key());
          to.bool(key.isMap());
          to.u64(key.evidence());
        });
    out.u32(page.endShard());
  }

  static void writeSnapshot(PostcardWriter out, Answer.Snapshot answer) {
    out.variant(SNAPSHOT);
    KeyCodec.writeSnapshot(out, answer.snapshot());
  }

  static Answer readAnswer(PostcardReader in, int kind) {
    if (kind == SNAPSHOT) {
      return new Answer.Snapshot(KeyCodec.readSnapshot(in));
    }
    return kind == DECIDED
        ? new Answer.Decided(
            OUTCOMES.get(in.variant(OUTCOMES.size())),
            RecordCodec.readVersion(in),
            in.remaining() == 0 ? 0 : in.u64())
        : new Answer.Keys(
            in.list(MIN_KEY_SIZE_BYTES, key -> new ListedKey(key.bytes(), key.bool(), key.u64())),
            in.variant(ShardId.COUNT + 1));
  }

  /** Writes what earlier releases ignore in an atomic step, if there is any. */
  static void writeHints(PostcardWriter out, Operation.OfKey step) {
    Optional<Operation.UpdateKey> update =
        Optional.of(step)
            .filter(Operation.UpdateKey.class::isInstance)
            .map(Operation.UpdateKey.class::cast);
    boolean replacesKey = update.filter(known -> known.change().replacesKey()).isPresent();
    Optional<KeyCondition.Earlier> after = update.flatMap(known -> known.condition().after());
    boolean isTimeEstimated =
        update.filter(known -> known.condition().isTimeEstimated()).isPresent();
    Trailer.UPDATE_HINTS.write(
        out,
        Optional.of(step.selection().hasStamp())
            .filter(hasStamp -> hasStamp || replacesKey || isTimeEstimated || after.isPresent()),
        (body, hasStamp) -> {
          body.bool(hasStamp);
          body.bool(replacesKey);
          body.bool(isTimeEstimated);
          body.option(
              after,
              (to, earlier) -> {
                to.bytes(earlier.key().key());
                KeyCodec.writeId(to, earlier.id());
              });
          update.ifPresent(known -> writeTtls(body, known.change().ttls()));
        });
  }

  static Operation readHints(PostcardReader in, Operation.OfKey plain) {
    KeySelection selection = plain.selection().withStamp(in.bool());
    if (plain instanceof Operation.ReadWatched read) {
      return new Operation.ReadWatched(selection, read.replicas());
    }
    if (!(plain instanceof Operation.UpdateKey update)) {
      return new Operation.ReadKey(selection);
    }
    boolean replacesKey = in.bool();
    KeyCondition condition = update.condition();
    return update.with(
        new KeyCondition(
            selection,
            condition.fingerprint(),
            condition.includesVersions(),
            condition.unixMillis(),
            /* isTimeEstimated= */ in.bool(),
            in.option(rest ->
                new KeyCondition.Earlier(
                    new MapKey(plain.namespace(), rest.bytes()), KeyCodec.readId(rest)))),
        new KeyChange(
            update.change().named(), update.change().header(), replacesKey, readTtls(in)));
  }
}
