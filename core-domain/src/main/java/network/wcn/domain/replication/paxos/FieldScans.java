package network.wcn.domain.replication.paxos;

import java.util.Optional;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.record.FieldFilter;
import network.wcn.domain.record.MapHeader;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordReader;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.reads.FieldScanner;
import network.wcn.domain.replication.reads.FieldSummaries;
import network.wcn.domain.replication.reads.PageLimits;

/** Answers a {@link ReplicaRequest.ScanFields} at one replica. */
public final class FieldScans {
  /**
   * A compare-and-set may follow a logged one that is not stored yet. Each adds 1 to the version.
   */
  private static final int UNFINISHED_WRITES = 2;

  private static final PageLimits WHOLE_MAP = new PageLimits(1, 1, Integer.MAX_VALUE);

  private FieldScans() {}

  /**
   * Returns the selected fields and the highest version. That also covers what an unfinished
   * compare-and-set of a field may write, so a delete of the map is ordered after it.
   */
  public static ReplicaMetadata.OfFields answer(
      ReplicaRequest.ScanFields request,
      RecordReader records,
      PageLimits limits,
      FieldSummaries summaries) {
    FieldFilter nothing =
        new FieldFilter(MapHeader.NONE, RecordVersion.NONE, 0, request.filter().nowUnixSeconds());
    ReplicaMetadata.OfFields fields =
        new FieldScanner(request.filter(), limits, summaries)
            .scan(records, request.map(), request.after());
    RecordVersion highestBallot =
        new FieldScanner(nothing, WHOLE_MAP, summaries)
            .scan(records, new MapKey(Namespace.OF_BALLOTS, request.map().key()), Optional.empty())
            .highest();
    return new ReplicaMetadata.OfFields(
        DecisionLog.nextVersion(fields.highest().micros() + UNFINISHED_WRITES, highestBallot),
        fields.names(),
        fields.hasMoreNames(),
        fields.resumeAfter());
  }
}
