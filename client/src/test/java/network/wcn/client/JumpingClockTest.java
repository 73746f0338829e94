package network.wcn.client;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import network.wcn.domain.Bytes;
import network.wcn.port.time.Ticker;
import network.wcn.port.time.WallClock;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that the TTLs of atomic updates do not depend on the client's clock. */
class JumpingClockTest {
  private final InMemoryNetwork network = new InMemoryNetwork();
  private final AtomicLong aheadSeconds = new AtomicLong();
  @AutoClose private final WcnClient client = network.builder().clock(new OwnClock()).connect();
  @AutoClose private final WcnClient rival = network.connect();

  private final class OwnClock implements WallClock, Ticker {
    @Override
    public long unixMicros() {
      return nanos() / 1_000 + aheadSeconds.get() * 1_000_000;
    }

    @Override
    public long nanos() {
      return network.now().toEpochMilli() * 1_000_000;
    }
  }

  private static boolean tryLock(WcnClient owner, String name) {
    return owner
        .records()
        .key(name)
        .update(key -> {
          boolean isFree = !key.single().exists();
          if (isFree) {
            key.single().set(Bytes.utf8("held"), Duration.ofSeconds(30));
          }
          return isFree;
        });
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "0, 40", "0, -40", "40, 0"})
  void aLockIsHeldAfterTheClockWasSet(long aheadSecondsBefore, long aheadSecondsAfter) {
    aheadSeconds.set(aheadSecondsBefore);
    assertTrue(tryLock(client, "earlier"));
    aheadSeconds.set(aheadSecondsAfter);
    network.advance(Duration.ofSeconds(45));

    assertTrue(tryLock(client, "lock"));

    assertFalse(tryLock(rival, "lock"));
  }
}
