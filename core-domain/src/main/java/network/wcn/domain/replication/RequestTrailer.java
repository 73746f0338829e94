package network.wcn.domain.replication;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.record.RecordHeader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.reads.PageLimits;

/**
 * Extra data that our nodes append to a request, to compare and repair replicas exactly. Replicas
 * of the reference ignore it and give a plain answer.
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
   * Carries both registers of a record that is written back, of which the operation itself can name
   * only one version. The payload is the operation's value.
   */
  record Repair(RecordHeader header) implements RequestTrailer {}

  /**
   * Asks for a vote on a conditional write of the record that is read.
   *
   * @param log to accept; without one, the replica is asked to promise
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
   * What a replica may leave out. One that does not know scopes answers as for {@link #ALL}, which
   * a coordinator can always use.
   */
  enum Scope {
    /** Nothing: expired values are sent and fill a page, and a count covers the whole map. */
    ALL,
    /** Expired values are neither sent nor counted as bytes of a page; their headers are. */
    LIVE,
    /** Only a digest of headers is wanted, over at most {@link PageLimits#maxCounted} fields. */
    COUNT,
    /**
     * As {@link #ALL}, but a replica that has paused forgetting also shows the dead records that it
     * would have forgotten, in a {@link ReplicaMetadata.Paused}.
     */
    RETAINED;

    /** Returns whether expired values are sent. */
    public boolean showsExpiredValues() {
      return this == ALL || this == RETAINED;
    }
  }

  /**
   * Asks for a Paxos step on the key that is read.
   *
   * @param detail how a promise shows the records
   * @param log to accept or commit; without one, the replica is asked to promise
   */
  record KeyBallot(
      RecordVersion number,
      Detail detail,
      long viewUnixMillis,
      Optional<Bytes> log,
      boolean isChosen)
      implements RequestTrailer {
    public KeyBallot {
      var _ = new Ballot(number, log); // It has the same requirements.
    }
  }
}
