package network.wcn.domain.client.update;

import network.wcn.domain.InvariantException;
import network.wcn.domain.draft.DraftRun;
import network.wcn.domain.draft.KeyTooLargeException;
import network.wcn.domain.draft.LoadedKey;
import network.wcn.domain.draft.Wanted;
import network.wcn.domain.map.MapHeader;
import network.wcn.domain.map.MapType;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.replication.admission.RequestLimits;

/**
 * Loads the parts of a key that some steps need. It reads, runs the steps on a draft, and reads
 * again with whatever they missed. Each event returns the next effect. Not thread-safe.
 *
 * <pre>
 * state               event                            next state
 * NEW                 start, startShared               (next read)
 * READING_NOTE        onNote                           READING_KEY
 * READING_KEY         onRead, the steps miss a part    (next read), or ENDED if it never suffices
 * READING_KEY         onRead, the map is unconverted   ENDED
 * READING_KEY         onRead, the steps miss nothing   ENDED
 * READING_KEY         onTooLarge, more than was needed (next read)
 * READING_KEY         onTooLarge, only what is needed  ENDED
 * </pre>
 *
 * <p>The next read begins in READING_NOTE if the steps need the map converted, and otherwise in
 * READING_KEY. An event in any other state throws {@link InvariantException}.
 */
public final class KeyLoad {
  /**
   * How many times the same read may be repeated. A repeat is needed if a map's first fields expire
   * during the read, so that too few live fields are returned, or if a plain write makes its parts
   * disagree.
   */
  private static final int MAX_REPEATS = 8;

  /** The misses with which a step finds a sorted set's root, branches, leaves and members. */
  private static final int SORTED_SET_MISSES = 4;

  private enum State {
    NEW,
    READING_NOTE,
    READING_KEY,
    ENDED
  }

  /** What a read covers besides the parts that the steps need. */
  private enum Extra {
    NOTHING,
    FIELDS_OF_OTHER_CALLERS,
    SMALL_MAP,
    WHOLE_MAP
  }

  private final MapKey key;
  private final CombinedSteps steps;
  private final KeyGuesses guesses;

  private State state = State.NEW;
  private Wanted needed;
  private Extra extra = Extra.NOTHING;
  private boolean hasNote;
  private int fieldMissCount;
  private int repeatCount;

  /** Creates a load that begins with {@code needed}, and tells {@code guesses} what it reads. */
  public KeyLoad(MapKey key, CombinedSteps steps, Wanted needed, KeyGuesses guesses) {
    this.key = key;
    this.steps = steps;
    this.needed = needed;
    this.guesses = guesses;
  }

  /** Returns the first read. */
  public LoadEffect start() {
    expect(State.NEW);
    return nextRead(extra);
  }

  /** Makes the first read include as many fields as fit. Must be called before {@link #start}. */
  void prefetchMap() {
    extra = Extra.WHOLE_MAP;
  }

  /** Like {@link #start}, but the first read may be combined with those of other callers. */
  public LoadEffect startShared() {
    expect(State.NEW);
    return nextRead(Extra.FIELDS_OF_OTHER_CALLERS);
  }

  /** Takes the answer to {@link LoadEffect.ReadNote}. */
  public LoadEffect onNote(boolean exists) {
    expect(State.READING_NOTE);
    hasNote = exists;
    return readKey();
  }

  /** Takes the answer to a read of the key, and runs the steps on it. */
  public LoadEffect onRead(LoadedKey answer) {
    expect(State.READING_KEY);
    MapHeader header = answer.snapshot().header();
    if (needed.conversion()
        && (header.needsConversion(answer.snapshot().unixMillis())
            || (hasNote && header.equals(MapHeader.NONE)))) {
      return end(new LoadEffect.NotConverted());
    }
    LoadedKey loaded = needed.conversion() ? answer.converted() : answer;
    DraftRun run = steps.runOn(loaded);
    if (run.missing().isPresent()) {
      return readMore(run.missing().get(), header.type());
    }
    guesses.remember(key, loaded);
    return end(new LoadEffect.Loaded(run, needed));
  }

  /** Reports that a read of the key was refused for its size. A smaller one may still fit. */
  public LoadEffect onTooLarge() {
    expect(State.READING_KEY);
    return extra == Extra.NOTHING
        ? end(new LoadEffect.TooLarge(KeyTooLargeException.ofBytes()))
        : nextRead(Extra.NOTHING);
  }

  private LoadEffect readMore(Wanted missing, MapType type) {
    Wanted before = needed;
    needed = needed.and(missing);
    if (needed.equals(before) && ++repeatCount > MAX_REPEATS) {
      return end(new LoadEffect.FieldsKeepExpiring());
    }
    if (!missing.fields().isEmpty()) {
      fieldMissCount++;
    }
    // Without prefetching, a step that uses one field after another would need a read for each.
    return nextRead(
        switch (fieldMissCount - (type == MapType.SORTED_SET ? SORTED_SET_MISSES : 0)) {
          case 2 -> Extra.SMALL_MAP;
          case 3 -> Extra.WHOLE_MAP;
          default -> Extra.NOTHING;
        });
  }

  private LoadEffect nextRead(Extra nextExtra) {
    extra = nextExtra;
    if (needed.fields().size() > KeySelection.MAX_NAMED_FIELDS) {
      return end(new LoadEffect.TooLarge(KeyTooLargeException.ofFields()));
    }
    // The size of a shared read is known, and checked, only when it is sent.
    if (extra != Extra.FIELDS_OF_OTHER_CALLERS
        && needed.fields().size() > 1
        && needed.selectionOf(key).sizeBytes() > RequestLimits.MAX_RECORD_BYTES) {
      return end(new LoadEffect.TooLarge(KeyTooLargeException.ofBytes()));
    }
    if (!needed.conversion()) {
      return readKey();
    }
    // A conversion writes the header before it deletes the note, so this order cannot miss both.
    state = State.READING_NOTE;
    return new LoadEffect.ReadNote();
  }

  private LoadEffect readKey() {
    state = State.READING_KEY;
    return switch (extra) {
      case NOTHING -> new LoadEffect.Read(needed);
      case FIELDS_OF_OTHER_CALLERS -> new LoadEffect.ReadShared(needed);
      case SMALL_MAP -> new LoadEffect.Read(needed.and(Wanted.SMALL_MAP));
      case WHOLE_MAP -> new LoadEffect.Read(needed.and(Wanted.WHOLE_MAP));
    };
  }

  private LoadEffect end(LoadEffect last) {
    state = State.ENDED;
    return last;
  }

  private void expect(State expected) {
    if (state != expected) {
      throw new InvariantException("this event needs the state " + expected + ", not " + state);
    }
  }
}
