package network.wcn.domain.replication;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.FieldFilter;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.reads.PageLimits;

/**
 * Extra data that nodes of this implementation append to a request, to compare and repair replicas
 * exactly. Replicas of the reference ignore it and give a plain answer.
 */
public sealed interface RequestTrailer {
  /**
   * Asks for {@link ReplicaMetadata} beside the answer.
   *
   * @param detail how much of the answer itself is wanted
   * @param nowUnixSeconds the time at which all replicas decide what has expired
   * @param scope what a replica may leave out
   */
  record Read(Detail detail, long nowUnixSeconds, Scope scope) implements RequestTrailer {
    /** Asks with {@link Scope#ALL}. */
    public Read(Detail detail, long nowUnixSeconds) {
      this(detail, nowUnixSeconds, Scope.ALL);
    }
  }

  /**
   * Marks a repair, and carries the versions of both the payload and the expiration, because the
   * operation itself has only one version. The payload is the operation's value.
   */
  record Repair(RecordHeader header) implements RequestTrailer {}

  /**
   * Turns a read into a Paxos request for a compare-and-set of the same record.
   *
   * @param log the log to accept; empty in a prepare request
   */
  record Ballot(RecordVersion number, Optional<Bytes> log) implements RequestTrailer {
    public Ballot {
      if (number.isNone()) {
        throw new IllegalArgumentException("a ballot is above 0");
      }
    }
  }

  /** Says that the network's settings allow this write's lifetime of more than 30 days. */
  record LongLifetime() implements RequestTrailer {}

  /** How much of an answer is wanted. */
  enum Detail {
    /** The answer, and metadata for everything in it. */
    FULL,
    /** An empty answer, and the headers of everything that would be in it. */
    HEADERS,
    /** An empty answer, and a hash over those headers. */
    DIGEST
  }

  /**
   * What a replica may leave out. A replica that does not support scopes answers as for {@link
   * #ALL}, which is always usable.
   */
  enum Scope {
    /**
     * Nothing is left out: expired values are sent and count towards a page's size, and a count
     * covers the whole map.
     */
    ALL,
    /** Expired values are neither sent nor counted as bytes of a page; their headers are. */
    LIVE,
    /** Only a digest of headers is wanted, over at most {@link PageLimits#maxCounted} fields. */
    COUNT,
    /**
     * As {@link #ALL}, but a replica whose tombstone GC lags behind the clock also returns the
     * overdue tombstones and expired records that it still has, in a {@link
     * ReplicaMetadata.Paused}.
     */
    RETAINED;

    /** Returns whether expired values are sent. */
    public boolean showsExpiredValues() {
      return this == ALL || this == RETAINED;
    }
  }

  /**
   * Turns a read of a key into a Paxos request for an atomic update of that key.
   *
   * @param detail the form in which a promise returns the records. In an accept request, {@code
   *     FULL} says that it completes a quorum
   * @param log the log to accept or commit; empty in a prepare request
   */
  record KeyBallot(
      RecordVersion number,
      Detail detail,
      long viewUnixMillis,
      Optional<Bytes> log,
      boolean isChosen)
      implements RequestTrailer {
    public KeyBallot {
      var unused = new Ballot(number, log); // Validates the arguments.
    }
  }

  /** Asks for the names of a map's fields that {@code filter} selects, beginning after a field. */
  record FieldScan(FieldFilter filter, Optional<Bytes> after) implements RequestTrailer {}
}
