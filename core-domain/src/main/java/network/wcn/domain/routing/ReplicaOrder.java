package network.wcn.domain.routing;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.IntUnaryOperator;

/**
 * Decides in which order a read asks its replicas: the coordinator's own database first, then the
 * fastest. Replicas with similar latency take turns, which spreads the load. The order affects only
 * speed: any quorum gives a correct answer.
 */
final class ReplicaOrder {
  /** The latency class of a replica to which there is no connection. */
  static final int UNREACHABLE = Integer.MAX_VALUE;

  /** From 2^24 ns (17 ms) on, differences in latency reflect distance rather than noise. */
  private static final int DISTANT_BITS = 24;

  /** Splits each doubling of a distant latency into 8 classes. */
  private static final int FINE_BITS = 3;

  private record Candidate(int slot, int latencyClass) {}

  private ReplicaOrder() {}

  /**
   * Returns the bucket of a latency; 0 is the fastest. Below 17 ms a bucket spans a factor of two.
   * Above that it spans about an eighth, so that 170 ms comes before 220 ms.
   */
  static int latencyClass(long latencyNanos) {
    int bits = Long.SIZE - Long.numberOfLeadingZeros(latencyNanos);
    long fine = bits > DISTANT_BITS ? latencyNanos >>> (bits - 1 - FINE_BITS) : 0;
    return (bits << FINE_BITS) + (int) (fine % (1 << FINE_BITS));
  }

  /**
   * Returns {@code replicas}, nearest first.
   *
   * @param ownSlot the slot of the coordinator's operator
   * @param latencyClassOf gives the {@link #latencyClass} of a slot, or {@link #UNREACHABLE}
   * @param turn counts the coordinator's reads
   */
  static List<Integer> nearestFirst(
      List<Integer> replicas, OptionalInt ownSlot, IntUnaryOperator latencyClassOf, int turn) {
    if (replicas.size() == 1) {
      return replicas;
    }
    List<Candidate> order = new ArrayList<>(replicas.size());
    for (int slot : replicas) {
      int latencyClass = latencyClassOf.applyAsInt(slot);
      boolean isNearest =
          ownSlot.isPresent() && ownSlot.getAsInt() == slot && latencyClass != UNREACHABLE;
      order.add(new Candidate(slot, isNearest ? 0 : latencyClass));
    }
    Collections.rotate(order, turn);
    order.sort(Comparator.comparingInt(Candidate::latencyClass));
    List<Integer> slots = new ArrayList<>(order.size());
    order.forEach(candidate -> slots.add(candidate.slot));
    return slots;
  }
}
