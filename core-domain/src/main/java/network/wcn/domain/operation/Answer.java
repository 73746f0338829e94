package network.wcn.domain.operation;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordVersion;

/** The answer to an operation that succeeded. */
public sealed interface Answer {
  /** A write took effect, or was older than what is stored. */
  record Done() implements Answer {
    public static final Done INSTANCE = new Done();
  }

  /** Answers {@code get} and {@code hget}. */
  record Found(Optional<LiveRecord> record) implements Answer {}

  /** Answers {@code get_exp} and {@code hget_exp}. */
  record Expires(Optional<Expiration> expiration) implements Answer {}

  /** Answers {@code hcard}: an unsigned 64-bit count of live fields. */
  record Cardinality(long count) implements Answer {}

  /** Answers {@code hscan}. */
  record Page(MapPage page) implements Answer {}

  /**
   * Answers a compare-and-set or an atomic update of a key.
   *
   * @param version the version of the write, if it was applied. If the outcome is unknown, the time
   *     of the latest request that was decided
   * @param countedFromMillis the time from which the request's {@link CountedTtls} count; 0 if it
   *     has none, or if this answers a retry
   */
  record Decided(Outcome outcome, RecordVersion version, long countedFromMillis) implements Answer {
    /** The answer to a write whose condition does not hold. */
    public static final Decided CONFLICT = new Decided(Outcome.CONFLICT, RecordVersion.NONE);

    public Decided(Outcome outcome, RecordVersion version) {
      this(outcome, version, /* countedFromMillis= */ 0);
    }

    /** Whether the write took effect. */
    public enum Outcome {
      APPLIED,
      CONFLICT,
      /**
       * The log has dropped outcomes of this request's age, because many later ones were decided.
       */
      UNKNOWN
    }
  }

  /**
   * Answers a listing.
   *
   * @param endShard the index of the first shard that is not listed; 65,536 at the end
   */
  record Keys(List<ListedKey> keys, int endShard) implements Answer {
    public Keys {
      keys = List.copyOf(keys);
    }
  }

  /** Answers the first parts of an {@link Operation.Batch}, at least one. */
  record Batch(List<Answer> answers) implements Answer {
    public Batch {
      answers = List.copyOf(answers);
    }
  }

  /** Answers {@link Operation.ReadKey}. */
  record Snapshot(KeySnapshot snapshot) implements Answer {}

  /** Answers {@link Operation.Poll}. */
  record Polled(WatchReply reply) implements Answer {}
}
