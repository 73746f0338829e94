package network.wcn.simulator.world;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.wcn.domain.client.ClientResult;
import network.wcn.domain.draft.DraftRun;
import network.wcn.domain.draft.KeyDraft;
import network.wcn.domain.draft.LegacyTtl;
import network.wcn.domain.draft.LoadedKey;
import network.wcn.domain.draft.ValueCodec;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Turn;
import network.wcn.domain.operation.UpdateId;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordKey;

/**
 * Simulates the atomic key updates of the Java client: reads a key, runs an update function on a
 * {@link KeyDraft}, and sends the changes. It does not retry after a conflict.
 */
public final class SimulatedKeyClient {
  /** Limits the rereads of a map that keeps expiring while it is read. */
  private static final int MAX_READS = 8;

  public final SimulatedClient client;
  private final World world;
  private final long id;

  /** What this client has last read or written of each key. */
  private final Map<MapKey, LoadedKey> recent = new HashMap<>();

  private long sequence;

  public SimulatedKeyClient(World world, long id) {
    this.world = world;
    this.client = new SimulatedClient(world, world.clocks.newClock());
    this.id = id;
  }

  /**
   * Runs {@code function} without a read, on the guess that the key is as this client last saw it,
   * or absent. Returns empty if the function needs data that the guess does not include.
   *
   * @param errorMillis by how much the guess of the replicas' time is wrong
   */
  public Optional<KeyDraft> guess(MapKey key, long errorMillis, Consumer<KeyDraft> function) {
    LoadedKey last = recent.getOrDefault(key, LoadedKey.guess(key, Optional.empty()));
    DraftRun run =
        runOn(last.guessAt(world.clocks.unixNanos() / World.MILLI + errorMillis), function);
    return Optional.of(run.draft()).filter(_ -> run.missing().isEmpty());
  }

  /** Reads what {@code function} needs; {@code then} gets its draft, or nothing after a failure. */
  public void load(
      MapKey key, Wanted wanted, Consumer<KeyDraft> function, Consumer<Optional<KeyDraft>> then) {
    load(key, wanted, function, then, MAX_READS);
  }

  private void load(
      MapKey key,
      Wanted wanted,
      Consumer<KeyDraft> function,
      Consumer<Optional<KeyDraft>> then,
      int readsLeft) {
    Runnable whenFailed = () -> then.accept(Optional.empty());
    Consumer<LoadedKey> whenRead =
        loaded -> {
          DraftRun run = runOn(loaded, function);
          if (run.missing().isEmpty()) {
            remember(key, Optional.of(loaded));
            then.accept(Optional.of(run.draft()));
          } else if (readsLeft > 0) {
            load(key, wanted.and(run.missing().get()), function, then, readsLeft - 1);
          } else {
            whenFailed.run();
          }
        };
    if (wanted.legacyTtl()) {
      runAll(
          LegacyTtl.readOf(key).parts(),
          List.of(),
          legacyTtlAnswers ->
              read(
                  key,
                  wanted,
                  loadedKey -> whenRead.accept(loadedKey.with(LegacyTtl.of(legacyTtlAnswers))),
                  whenFailed),
          whenFailed);
    } else {
      read(key, wanted, whenRead, whenFailed);
    }
  }

  private void read(MapKey key, Wanted wanted, Consumer<LoadedKey> then, Runnable whenFailed) {
    KeySelection selection = wanted.selectionOf(key);
    client.run(
        new Operation.ReadKey(selection),
        result -> {
          if (result instanceof ClientResult.Answered(Answer.Snapshot(var snapshot))) {
            then.accept(new LoadedKey(selection, snapshot, Optional.empty(), /* isGuess= */ false));
          } else {
            whenFailed.run();
          }
        });
  }

  private void runAll(
      List<? extends Operation> operations,
      List<Answer> answersSoFar,
      Consumer<List<Answer>> then,
      Runnable whenFailed) {
    if (answersSoFar.size() == operations.size()) {
      then.accept(answersSoFar);
      return;
    }
    client.run(
        operations.get(answersSoFar.size()),
        result -> {
          if (result instanceof ClientResult.Answered(Answer answer)) {
            List<Answer> answers = Stream.concat(answersSoFar.stream(), Stream.of(answer)).toList();
            runAll(operations, answers, then, whenFailed);
          } else {
            whenFailed.run();
          }
        });
  }

  /** Runs plain writes, and starts over until all of them are acknowledged. */
  public void write(List<Operation.Write> writes) {
    runAll(writes, List.of(), _ -> {}, () -> write(writes));
  }

  private DraftRun runOn(LoadedKey loaded, Consumer<KeyDraft> function) {
    DraftRun run =
        DraftRun.of(() -> new KeyDraft(loaded, ValueCodec.PLAIN, world.maxTtl), List.of(function));
    for (DraftRun.Outcome outcome : run.outcomes()) {
      if (outcome.failure().isPresent()) {
        throw outcome.failure().get();
      }
    }
    return run;
  }

  private void remember(MapKey key, Optional<LoadedKey> state) {
    recent.remove(key);
    state.filter(LoadedKey::canBeGuessed).ifPresent(loadedKey -> recent.put(key, loadedKey));
  }

  /**
   * Sends the changes of {@code draft}. After a failure, tries once to find out whether they were
   * applied.
   */
  public void store(KeyDraft draft, Consumer<Answer.Decided.Outcome> then) {
    KeyDraft.Result result = draft.result();
    KeySelection selection = result.condition().selection();
    MapKey key = selection.key();
    UpdateId update = new UpdateId(id, ++sequence, client.nextVersion(selection.single()));
    Consumer<ClientResult> finish =
        last -> {
          if (outcomeOf(last) != Answer.Decided.Outcome.APPLIED) {
            then.accept(outcomeOf(last));
            return;
          }
          remember(key, result.after());
          RecordKey legacyTtlKey = LegacyTtl.noteOf(key);
          if (result.replacesLegacyTtl()) {
            client.run(
                new Operation.Del(legacyTtlKey, client.nextVersion(legacyTtlKey)),
                _ -> then.accept(Answer.Decided.Outcome.APPLIED));
          } else {
            then.accept(Answer.Decided.Outcome.APPLIED);
          }
        };
    client.run(
        new Operation.UpdateKey(
            result.condition(),
            result.change(),
            update,
            new Turn(update.time(), /* holdMillis= */ 0)),
        first -> {
          if (first instanceof ClientResult.Answered) {
            finish.accept(first);
          } else {
            client.run(Operation.UpdateKey.settling(key, update), finish);
          }
        });
  }

  public static Answer.Decided.Outcome outcomeOf(ClientResult result) {
    return result instanceof ClientResult.Answered(Answer.Decided decided)
        ? decided.outcome()
        : Answer.Decided.Outcome.UNKNOWN;
  }
}
