package network.wcn.gateway.lua;

import network.wcn.gateway.resp.Version;

/** What the Java functions of one run of a script share. */
final class ScriptRun {
  // The generator is POSIX's lrand48, so a seeded script gets the numbers that it gets in Redis.
  private static final long MULTIPLIER = 0x5_DEEC_E66DL;
  private static final long INCREMENT = 11;
  private static final long STATE_MASK = (1L << 48) - 1;
  private static final long SEED_SUFFIX = 0x330E;

  private final Script.Host host;
  private final Meter meter;
  private Version version = Version.RESP2;
  private long randomState;
  private long writtenBytes;

  ScriptRun(Script.Host host, Meter meter) {
    this.host = host;
    this.meter = meter;
    this.randomState = host.randomSeed();
  }

  Meter meter() {
    return meter;
  }

  Script.Host host() {
    return host;
  }

  /** Notes the arguments of a command, which the host may keep until the script has ended. */
  void addWritten(long bytes) {
    writtenBytes += bytes;
  }

  long writtenBytes() {
    return writtenBytes;
  }

  /** Returns the version that the script has chosen with {@code redis.setresp}. */
  Version version() {
    return version;
  }

  void setVersion(Version chosen) {
    version = chosen;
  }

  void seedRandom(int seed) {
    randomState = Integer.toUnsignedLong(seed) << 16 | SEED_SUFFIX;
  }

  /** Returns a number that is at least 0 and less than 1. */
  double nextRandom() {
    randomState = (randomState * MULTIPLIER + INCREMENT) & STATE_MASK;
    return (randomState >>> 17) % Integer.MAX_VALUE / (double) Integer.MAX_VALUE;
  }
}
