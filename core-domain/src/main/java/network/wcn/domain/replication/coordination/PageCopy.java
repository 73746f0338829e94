package network.wcn.domain.replication.coordination;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.MapEntry;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.FieldOrder;
import network.wcn.domain.replication.ReplicaMetadata;
import network.wcn.domain.replication.ReplicaReply;
import network.wcn.domain.replication.ReplicaRequest;
import network.wcn.domain.replication.RequestTrailer.Detail;

/**
 * One replica's reply to the read of a page, or of a segment of a count.
 *
 * @param page present if the replica has sent its fields
 * @param digest empty from the reference
 */
record PageCopy(long liveCount, Optional<MapPage> page, Optional<ReplicaMetadata.OfPage> digest) {
  /**
   * Returns the copy in a reply, or empty if the call has failed or the reply contradicts itself.
   */
  static Optional<PageCopy> of(ReplicaRequest.ReadPage request, ReplicaReply reply) {
    Optional<ReplicaMetadata.OfPage> digest =
        reply
            .metadata()
            .filter(ReplicaMetadata.OfPage.class::isInstance)
            .map(ReplicaMetadata.OfPage.class::cast);
    Answer answer = reply.answer().orElse(null);
    if (digest.isPresent() && request.wanted().detail() == Detail.DIGEST) {
      return Optional.of(new PageCopy(digest.get().liveCount(), Optional.empty(), digest));
    }
    if (answer instanceof Answer.Page(var page)
        && request.operation() instanceof Operation.HScan scan) {
      return Optional.of(new PageCopy(page.entries().size(), Optional.of(page), digest))
          .filter(copy -> digest.stream().allMatch(sent -> sent.liveCount() == copy.liveCount))
          .filter(copy -> copy.follows(scan.cursor()));
    }
    return answer instanceof Answer.Cardinality(long count)
        ? Optional.of(new PageCopy(count, Optional.empty(), Optional.empty()))
        : Optional.empty();
  }

  /**
   * Returns whether the fields ascend from {@code cursor}, and a page that has a successor
   * advances.
   */
  private boolean follows(Optional<Bytes> cursor) {
    Optional<Bytes> previous = cursor;
    for (MapEntry entry : entries()) {
      if (!isBefore(previous, entry.field())) {
        return false;
      }
      previous = Optional.of(entry.field());
    }
    return !page.orElseThrow().hasNext()
        || until().filter(last -> isBefore(cursor, last)).isPresent();
  }

  private static boolean isBefore(Optional<Bytes> cursor, Bytes field) {
    return cursor.isEmpty() || FieldOrder.INSTANCE.compare(cursor.get(), field) < 0;
  }

  List<MapEntry> entries() {
    return page.map(MapPage::entries).orElse(List.of());
  }

  /** Returns the last field that this copy covers; empty if it reaches the map's end. */
  Optional<Bytes> until() {
    return digest.isPresent()
        ? digest.get().until()
        : page.filter(sent -> sent.hasNext() && !sent.entries().isEmpty())
            .map(sent -> sent.entries().getLast().field());
  }

  /**
   * Returns whether the replicas store the same or, in compatible mode, send the same page. Equal
   * counts prove nothing, because each replica may have missed another write.
   */
  boolean agreesWith(PageCopy other, boolean isNative) {
    if (digest.isPresent()
        && other.digest.isPresent()
        && digest.get().agreesWith(other.digest.get())) {
      return true;
    }
    return !isNative
        && page.isPresent()
        && page.equals(other.page)
        && until().equals(other.until())
        && (digest.isEmpty()
            || other.digest.isEmpty()
            || digest.get().dead().agreesWith(other.digest.get().dead()));
  }

  /** Returns whether this copy may leave out a field only because its replica's clock is ahead. */
  boolean hasDeadFields() {
    return digest.filter(sent -> !sent.dead().sums().isEmpty()).isPresent();
  }

  /** Returns a copy on which a quorum agrees, with its page if one of them has sent that. */
  static Optional<PageCopy> agreed(Map<Integer, PageCopy> copies, CoordinationContext context) {
    Optional<PageCopy> agreed = Optional.empty();
    for (PageCopy candidate : copies.values()) {
      Set<Integer> alike = new HashSet<>(8);
      copies.forEach((replica, copy) -> {
        if (candidate.agreesWith(copy, context.isNative())) {
          alike.add(replica);
        }
      });
      if (context.quorum().isReachedBy(alike)) {
        agreed = Optional.of(candidate);
        if (candidate.page.isPresent()) {
          break;
        }
      }
    }
    return agreed;
  }
}
