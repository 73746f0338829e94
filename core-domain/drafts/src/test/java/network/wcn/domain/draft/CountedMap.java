package network.wcn.domain.draft;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import network.wcn.domain.Bytes;
import network.wcn.domain.client.update.ClientTime;
import network.wcn.domain.client.update.CombinedSteps;
import network.wcn.domain.client.update.KeyGuesses;
import network.wcn.domain.client.update.KeyLoad;
import network.wcn.domain.client.update.LoadEffect;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.map.MapHeader;
import network.wcn.domain.operation.KeyChange;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.operation.KeySnapshot;
import network.wcn.domain.operation.LiveRecord;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.FieldOrder;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.TimeToLive;

/** One map in memory, which serves a client's {@link KeyLoad} and counts what each step costs. */
final class CountedMap {
  private static final MapKey KEY = new MapKey(Namespace.SHARED, Bytes.utf8("key"));
  private static final ClientTime NOW = new ClientTime(1_000, 0);

  final NavigableMap<Bytes, Bytes> fields = new TreeMap<>(FieldOrder.INSTANCE);
  MapHeader header = MapHeader.NONE;
  private final DraftLimits limits;

  /** {@code rowsRead} counts the fields of all reads together, even absent ones. */
  record Cost(int reads, int rowsRead, int rowsWritten) {}

  CountedMap(DraftLimits limits) {
    this.limits = limits;
  }

  Cost run(Consumer<SortedSetDraft> function) {
    CombinedSteps steps =
        CombinedSteps.prefixOf(
            List.of(
                new CombinedSteps.Step(
                    SortedSetDraft.wanted(List.of()),
                    ValueCodec.PLAIN,
                    key -> function.accept(key.sortedSet()))),
            TimeToLive.UNLIMITED,
            limits);
    KeyLoad load = new KeyLoad(KEY, steps, steps.wanted(), new KeyGuesses(16));
    int reads = 0;
    int rows = 0;
    LoadEffect next = load.start();
    while (next instanceof LoadEffect.Read(Wanted wanted)) {
      LoadedKey loaded = read(wanted.selectionOf(KEY));
      reads++;
      rows += wanted.fields().size() + loaded.snapshot().leading().size();
      next = load.onRead(loaded);
    }
    DraftRun run = ((LoadEffect.Loaded) next).run();
    Optional<RuntimeException> failure = run.outcomes().getFirst().failure();
    if (failure.isPresent()) {
      throw failure.get();
    }
    return new Cost(reads, rows, write(run.draft().result()));
  }

  private LoadedKey read(KeySelection selection) {
    List<Optional<LiveRecord>> named = new ArrayList<>(List.of(Optional.empty()));
    selection.fields().forEach(name -> named.add(find(name)));
    List<MapEntry> leading =
        fields.keySet().stream()
            .limit(selection.leadingCount())
            .map(name -> new MapEntry(name, find(name).orElseThrow()))
            .toList();
    return new LoadedKey(
        selection,
        new KeySnapshot(NOW.unixMillis(), header, named, leading, leading.size() == fields.size()),
        /* isConverted= */ true,
        /* isGuess= */ false);
  }

  private Optional<LiveRecord> find(Bytes name) {
    return Optional.ofNullable(fields.get(name))
        .map(value -> new LiveRecord(value, Expiration.NEVER, new RecordVersion(1)));
  }

  private int write(KeyDraft.Result update) {
    header = update.after().snapshot().header();
    if (update.change().header().filter(KeyChange.HeaderEdit::clearsFields).isPresent()) {
      fields.clear();
    }
    List<Bytes> names = update.condition().selection().fields();
    int written = 0;
    for (int i = 0; i < names.size(); i++) {
      Optional<KeyChange.Edit> edit = update.change().named().get(i + 1);
      if (edit.orElse(null) instanceof KeyChange.Put put) {
        fields.put(names.get(i), put.value());
      } else if (edit.isPresent()) {
        fields.remove(names.get(i));
      }
      written += edit.isPresent() ? 1 : 0;
    }
    return written;
  }
}
