package network.wcn.simulator;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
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

/** Runs functions on drafts of keys as the Java client does, one attempt at a time. */
final class SimulatedKeyClient {
  /** A map that keeps expiring while it is read is given up. */
  private static final int MAX_READS = 8;

  final SimulatedClient client;

  private final World world;
  private final long id;
  private long sequence;

  SimulatedKeyClient(World world, long id) {
    this.world = world;
    this.client = new SimulatedClient(world, world.clocks.ofProcess());
    this.id = id;
  }

  /** Reads what {@code function} needs; {@code then} gets its draft, or nothing after a failure. */
  void load(
      MapKey key, Wanted wanted, Consumer<KeyDraft> function, Consumer<Optional<KeyDraft>> then) {
    load(key, wanted, function, then, MAX_READS);
  }

  private void load(
      MapKey key,
      Wanted wanted,
      Consumer<KeyDraft> function,
      Consumer<Optional<KeyDraft>> then,
      int readsLeft) {
    KeySelection selection = wanted.selectionOf(key);
    client.run(
        new Operation.ReadKey(selection),
        result -> {
          if (readsLeft == 0
              || !(result instanceof ClientResult.Answered(Answer.Snapshot(var snapshot)))) {
            then.accept(Optional.empty());
            return;
          }
          LoadedKey loaded = new LoadedKey(selection, snapshot, Optional.of(LegacyTtl.NONE), false);
          DraftRun run =
              DraftRun.of(
                  () -> new KeyDraft(loaded, ValueCodec.PLAIN, world.maxTtl), List.of(function));
          if (run.missing().isPresent()) {
            load(key, wanted.and(run.missing().get()), function, then, readsLeft - 1);
            return;
          }
          run.outcomes()
              .getFirst()
              .failure()
              .ifPresent(failure -> {
                throw failure;
              });
          then.accept(Optional.of(run.draft()));
        });
  }

  /** Sends the changes of {@code draft}. After a failure it tries once to settle them. */
  void store(KeyDraft draft, Consumer<Answer.Decided.Outcome> then) {
    KeyDraft.Result result = draft.result();
    KeySelection selection = result.condition().selection();
    UpdateId update = new UpdateId(id, ++sequence, client.nextVersion(selection.single()));
    client.run(
        new Operation.UpdateKey(
            result.condition(), result.change(), update, new Turn(update.time(), 0)),
        first -> {
          if (first instanceof ClientResult.Answered) {
            then.accept(outcomeOf(first));
          } else {
            client.run(
                Operation.UpdateKey.settling(selection.key(), update),
                second -> then.accept(outcomeOf(second)));
          }
        });
  }

  static Answer.Decided.Outcome outcomeOf(ClientResult result) {
    return result instanceof ClientResult.Answered(Answer.Decided decided)
        ? decided.outcome()
        : Answer.Decided.Outcome.UNKNOWN;
  }
}
