package network.wcn.adapter.quic.udp;

import java.util.concurrent.TimeUnit;

/**
 * Keeps a connection alive when its path MTU drops below the discovered packet size.
 *
 * <p>Such a path silently drops large packets (a black hole). After every loss, large packets are
 * therefore paused for two round trips, so that the lost data arrives in packets of the minimum
 * size. If large packets are lost again right after a pause, the next pause is four times as long,
 * up to ten minutes. The pause does not grow if most of the large packets before it arrived: the
 * path is then congested or lossy, but its MTU is large enough.
 *
 * @see "RFC 9000 section 14.3, RFC 8899 section 4.3"
 */
public final class BlackHoleGuard {
  private static final long MIN_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /** PMTU_RAISE_TIMER of RFC 8899 section 5.1.1. */
  private static final long MAX_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(10);

  private static final int PAUSE_ROUND_TRIPS = 2;
  private static final int PAUSE_GROWTH = 4;

  // A packet's loss is noticed within this time: a probe timeout, and the probe's round trip.
  private static final int DETECTION_ROUND_TRIPS = 5;
  private static final long DETECTION_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private long pauseNanos;
  private long pauseStartNanos;
  private boolean hasSentLarge;

  /** When the first large packet after the last pause was sent. */
  private long firstLargeNanos;

  // These two counters run from that first large packet until the next pause ends, since losses are
  // detected late.
  private long largePackets;
  private long lostPackets;

  /** Returns whether packets may be larger than {@link QuicEngine#MIN_PACKET_BYTES} now. */
  public boolean allowsLargePackets(long nowNanos) {
    return pauseNanos == 0 || nowNanos - pauseStartNanos >= pauseNanos;
  }

  /** Records that a packet was sent. */
  public void onPacketSent(int sizeBytes, long nowNanos) {
    if (sizeBytes <= QuicEngine.MIN_PACKET_BYTES) {
      return;
    }
    if (!hasSentLarge) {
      endPause(nowNanos);
    }
    largePackets++;
  }

  private void endPause(long nowNanos) {
    boolean haveMostArrived = 2 * lostPackets < largePackets;
    if (haveMostArrived) {
      pauseNanos = 0;
    }
    hasSentLarge = true;
    firstLargeNanos = nowNanos;
    largePackets = 0;
    lostPackets = 0;
  }

  /**
   * Returns whether a large packet was sent since the last pause, so that a loss could be due to
   * its size.
   */
  public boolean hasSentLargePackets() {
    return hasSentLarge;
  }

  /** Records packets that were declared lost, excluding MTU probes. */
  public void onPacketsLost(long packets, long nowNanos, long roundTripNanos) {
    lostPackets += packets;
    if (!hasSentLarge) {
      return;
    }
    long detection = DETECTION_NANOS + DETECTION_ROUND_TRIPS * roundTripNanos;
    boolean isLostAtOnce = nowNanos - firstLargeNanos <= detection;
    long shortest = MIN_PAUSE_NANOS + PAUSE_ROUND_TRIPS * roundTripNanos;
    pauseNanos =
        Math.min(Math.max(shortest, isLostAtOnce ? PAUSE_GROWTH * pauseNanos : 0), MAX_PAUSE_NANOS);
    pauseStartNanos = nowNanos;
    hasSentLarge = false;
  }
}
