package network.wcn.domain.replication.admission;

import static org.assertj.core.api.Assertions.assertThat;

import network.wcn.domain.Bytes;
import network.wcn.domain.draft.LegacyTtl;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.ListedKey;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.operation.Refusal;
import network.wcn.domain.operation.UpdateId;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.release.NetworkReleases;
import network.wcn.domain.release.Release;
import org.junit.jupiter.api.Test;

class FormatSwitchTest {
  private static final MapKey MAP = new MapKey(Namespace.SHARED, Bytes.utf8("hash"));
  private static final NetworkReleases BEFORE =
      NetworkReleases.NONE.finalizing(new Release(0, 7, 0));
  private static final NetworkReleases AFTER = BEFORE.finalizing(new Release(0, 8, 0));

  private static Operation update(boolean hasHeaderTtls) {
    return Operation.UpdateKey.settling(
        MAP, new UpdateId(1, FormatSwitch.sequenceOf(5, hasHeaderTtls), new RecordVersion(1)));
  }

  @Test
  void aNodeThatIsBehindItsClientRefusesButOneThatIsAheadServes() {
    assertThat(FormatSwitch.refusalOf(update(true), BEFORE).orElseThrow().isInvalid()).isFalse();
    assertThat(FormatSwitch.refusalOf(update(true), AFTER)).isEmpty();
    assertThat(FormatSwitch.refusalOf(update(false), AFTER)).isEmpty();
  }

  @Test
  void notesCanBeConvertedButNotUsedAfterFinalizing() {
    Operation use = new Operation.GetExp(LegacyTtl.noteOf(MAP));

    assertThat(FormatSwitch.refusalOf(use, BEFORE)).isEmpty();
    assertThat(FormatSwitch.refusalOf(use, AFTER))
        .contains(Refusal.Kind.TTL_NOTES_RETIRED.refusal());
    assertThat(LegacyTtl.readOf(MAP).parts())
        .allMatch(part -> FormatSwitch.refusalOf(part, AFTER).isEmpty());
  }

  @Test
  void aCommandThatHasReadItsNoteMayStillWriteIt() {
    Operation write =
        new Operation.Set(
            LegacyTtl.noteOf(MAP), Bytes.empty(), new Expiration(60), new RecordVersion(1));

    assertThat(FormatSwitch.refusalOf(write, AFTER)).isEmpty();
  }

  @Test
  void aListingLeavesOutANoteThatItsClientCouldNotCheck() {
    ListedKey note = new ListedKey(LegacyTtl.noteOf(MAP).key(), false, ListedKey.UNSURE);
    ListedKey other = new ListedKey(MAP.key(), false, ListedKey.UNSURE);

    assertThat(FormatSwitch.mayList(note, MAP.namespace(), BEFORE)).isTrue();
    assertThat(FormatSwitch.mayList(note, MAP.namespace(), AFTER)).isFalse();
    assertThat(FormatSwitch.mayList(other, MAP.namespace(), AFTER)).isTrue();
  }
}
