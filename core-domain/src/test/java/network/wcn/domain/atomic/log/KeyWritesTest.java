package network.wcn.domain.atomic.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.map.DeadFields;
import network.wcn.domain.map.HeaderTtl;
import network.wcn.domain.map.MapHeader;
import network.wcn.domain.map.MapState;
import network.wcn.domain.operation.KeySelection;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.replication.KeyView;
import org.junit.jupiter.api.Test;

class KeyWritesTest {
  private static final long END = 1_800_000_000;
  private static final MapKey KEY = new MapKey(Namespace.SHARED, Bytes.utf8("map"));
  private static final RecordVersion WRITTEN = new RecordVersion((END - 60) * 1_000_000);
  private static final MapState WITH_TTL =
      new MapState(
          MapHeader.NONE,
          Optional.of(HeaderTtl.of(new Expiration(END), WRITTEN)),
          MapState.Purge.DONE);

  /** Returns the log of a step that edits nothing. */
  private static KeyLog logAt(long unixSeconds) {
    KeyView view =
        new KeyView(
            Optional.of(WITH_TTL.toRecord(WRITTEN)),
            List.of(Optional.empty()),
            List.of(),
            KeyView.End.END_OF_MAP,
            DeadFields.NONE,
            /* hasExpiredFields= */ false,
            /* lastExpiredMillis= */ 0);
    KeyTime time = new KeyTime(unixSeconds * 1_000, unixSeconds * 1_000);
    KeyState state =
        KeyState.of(KeyLog.EMPTY, view, time, RecordVersion.NONE, /* isNative= */ true);
    return new KeyWrites(KeySelection.of(KEY), state).toLog();
  }

  @Test
  void theHeaderOfALiveMapIsLeftAlone() {
    assertThat(logAt(END - 1).writes()).isEmpty();
  }

  @Test
  void anyStepStoresThatAMapHasExpired() {
    KeyLog log = logAt(END + 1);

    assertThat(MapState.of(Optional.ofNullable(log.writes().get(MapHeader.keyOf(KEY)))))
        .isEqualTo(WITH_TTL.expired());
  }
}
