package network.wcn.wire.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.record.RecordVersion;
import network.wcn.domain.record.StoredRecord;
import network.wcn.domain.release.Release;
import network.wcn.domain.release.ServerReleases;
import network.wcn.domain.repair.DatabaseGc;
import network.wcn.domain.repair.GcClock;
import network.wcn.domain.repair.GcState;
import network.wcn.domain.repair.MissedShards;
import network.wcn.domain.repair.RepairHistory;
import network.wcn.domain.repair.RepairProgress;
import network.wcn.domain.repair.RepairRange;
import network.wcn.domain.repair.RepairReply;
import network.wcn.domain.repair.RepairRequest;
import network.wcn.domain.replica.Loss;
import network.wcn.domain.replica.Provenance;
import network.wcn.wire.MalformedMessageException;
import org.junit.jupiter.api.Test;

/** The vectors follow docs/internals/protocol.md#full-repair. */
class RepairCodecTest {
  private static final RecordKey KEY =
      new RecordKey.Field(new Namespace(OperatorId.ZERO, 7), Bytes.utf8("k"), Bytes.utf8("f"));
  private static final String KEY_HEX = "00".repeat(20) + "07" + "016b" + "010166";
  private static final RepairReply.Row ROW =
      new RepairReply.Row(
          KEY,
          StoredRecord.value(
              Bytes.utf8("v"), Expiration.ofUnixMillis(8_005), new RecordVersion(8)));
  private static final String EMPTY_TRAILER_HEX = "f757434e0107" + "0100" + "00" + "0000" + "0100";
  private static final String ROW_HEX = KEY_HEX + "01090800" + "05" + "0176";
  private static final RepairRange RANGE =
      new RepairRange(ShardSet.ALL, Optional.of(KEY), Optional.empty());
  private static final String RANGE_HEX = "ff".repeat(8_192) + "01" + KEY_HEX + "00";
  private static final RepairHistory HISTORY =
      new RepairHistory(
          1, true, new TreeMap<>(Map.of(2, new RepairHistory.Peer(3, 0, 4, 0, 5, false))), 6, 7, 8);
  private static final String HISTORY_HEX = "0101" + "010203040500" + "060708";
  private static final Bytes DIGEST = Bytes.fromHex("ab".repeat(32));
  private static final RepairProgress PROGRESS = new RepairProgress(300, 2);
  private static final Bytes FILE_OF_FORMAT_1 =
      Bytes.fromHex("01" + "0a0b0c0d0e" + "01" + HISTORY_HEX + "11f214d30774230b");

  @Test
  void requests() {
    Map.of(
            "00",
            new RepairRequest.GetStatus(),
            "00" + "f757434e010107",
            new RepairRequest.InheritLoss(7),
            "0105",
            new RepairRequest.Begin(5),
            "02" + RANGE_HEX + "020504",
            new RepairRequest.Hash(RANGE, 2, 5, 4),
            "03" + RANGE_HEX + "0200ff07",
            new RepairRequest.Read(RANGE, List.of(0, 1_023)),
            "03" + RANGE_HEX + "00" + "f757434e0120" + DIGEST.toHex(),
            new RepairRequest.Read(RANGE, List.of(), Optional.of(DIGEST)),
            "0401" + ROW_HEX,
            new RepairRequest.Store(List.of(ROW)),
            "0509010301" + HISTORY_HEX + "ac0202" + EMPTY_TRAILER_HEX,
            new RepairRequest.CheckIn(9, true, 3, Optional.of(HISTORY), PROGRESS),
            "06",
            new RepairRequest.RepairNow())
        .forEach((hex, request) -> {
          assertEquals(hex, RepairCodec.encodeRequest(request).toHex());
          assertEquals(request, RepairCodec.decodeRequest(Bytes.fromHex(hex)));
        });
  }

  @Test
  void replies() {
    Map.of(
            "fe000304" + HISTORY_HEX + "ac0202" + "0100" + "f757434e0108" + "0100000000010000",
            new RepairReply.Status(3, 4, HISTORY, PROGRESS, DatabaseGc.Health.DISK_FULL, false),
            "fe01010506" + "070801" + KEY_HEX + "f757434e010100",
            new RepairReply.Hashes(Map.of(5, 6L), 7, 8, Optional.of(KEY)),
            "fe0100070800" + "f757434e0122" + "01" + DIGEST.toHex() + "06",
            new RepairReply.Hashes(Map.of(), 7, 8, Optional.empty(), Map.of(DIGEST, 6L)),
            "fe0201" + ROW_HEX + "01",
            new RepairReply.Rows(List.of(ROW), true),
            "fe03026e6f",
            new RepairReply.Failed("no"),
            "fe04",
            new RepairReply.Unsupported())
        .forEach((hex, reply) -> {
          assertEquals(hex, RepairCodec.encodeReply(reply).toHex());
          assertEquals(reply, RepairCodec.decodeReply(Bytes.fromHex(hex)));
          assertEquals(
              hex, RepairCodec.encodeReply(RepairCodec.decodeReply(Bytes.fromHex(hex))).toHex());
        });
  }

  @Test
  void aTombstoneWithAValueIsMalformed() {
    Bytes reply = Bytes.fromHex("fe0201" + KEY_HEX + "02090800" + "00" + "0176" + "00");

    assertThrows(MalformedMessageException.class, () -> RepairCodec.decodeReply(reply));
  }

  @Test
  void theFetchTimesOfThePreviousReleaseAreReadFromItsTrailerAndItsFile() {
    RepairHistory history =
        HISTORY.withPeers(new TreeMap<>(Map.of(2, new RepairHistory.Peer(3, 9, 4, 0, 5, false))));
    Bytes checkIn =
        Bytes.fromHex("0509010301" + HISTORY_HEX + "ac0202" + "f757434e0105" + "0109000000");
    Bytes file =
        Bytes.fromHex("01" + "0a0b0c0d0e" + "01" + HISTORY_HEX + "09" + "d4d3fa511344390b");

    assertEquals(
        new RepairRequest.CheckIn(9, true, 3, Optional.of(history), PROGRESS),
        RepairCodec.decodeRequest(checkIn));
    assertEquals(
        new GcState(new GcClock(10, 11, 12), 13, /* gcHorizonSeconds= */ 0, Optional.of(history)),
        GcStateCodec.decode(file));
  }

  @Test
  void fetchedAndSettledTimesAreInTheTrailer() {
    RepairHistory history =
        HISTORY.withPeers(new TreeMap<>(Map.of(2, new RepairHistory.Peer(3, 9, 4, 1, 5, false))));
    RepairRequest checkIn = new RepairRequest.CheckIn(9, true, 3, Optional.of(history), PROGRESS);
    RepairReply status =
        new RepairReply.Status(3, 4, history, PROGRESS, DatabaseGc.Health.OK, true);
    String trailer = "f757434e0107" + "0109" + "00" + "0000" + "0101";
    Bytes request = Bytes.fromHex("0509010301" + HISTORY_HEX + "ac0202" + trailer);
    Bytes reply =
        Bytes.fromHex(
            "fe000304"
                + HISTORY_HEX
                + "ac0202"
                + "0001"
                + "f757434e0108"
                + "0109"
                + "00"
                + "0000"
                + "0101"
                + "00");

    assertEquals(request, RepairCodec.encodeRequest(checkIn));
    assertEquals(checkIn, RepairCodec.decodeRequest(request));
    assertEquals(reply, RepairCodec.encodeReply(status));
    assertEquals(status, RepairCodec.decodeReply(reply));
  }

  @Test
  void aStatusNamesTheInstalledAndTheFinalizedRelease() {
    RepairReply status =
        new RepairReply.Status(3, 4, HISTORY, PROGRESS, DatabaseGc.Health.OK, true)
            .withReleases(
                new ServerReleases(new Release(0, 7, 1), Optional.of(new Release(0, 7, 0))));
    Bytes reply =
        Bytes.fromHex(
            "fe000304"
                + HISTORY_HEX
                + "ac02020001"
                + "f757434e010d"
                + "0100"
                + "01bd05"
                + "01bc05"
                + "0000"
                + "0100"
                + "00");

    assertEquals(reply, RepairCodec.encodeReply(status));
    assertEquals(status, RepairCodec.decodeReply(reply));
  }

  @Test
  void anIncompleteDatabaseNamesItsLossAndOneOfRelease080CountsAsEmpty() {
    RepairReply.Status incomplete =
        new RepairReply.Status(3, 4, HISTORY, PROGRESS, DatabaseGc.Health.INCOMPLETE, false);
    RepairReply restored =
        incomplete.withOrigin(
            Optional.of(new Loss(Loss.Cause.RESTORED, 7)), new Provenance(8, 9, 10));
    String status = "fe000304" + HISTORY_HEX + "ac0202" + "0300";
    Bytes reply =
        Bytes.fromHex(
            status + "f757434e010d" + "0100" + "00" + "0000" + "0100" + "010107" + "08090a");
    Bytes oldReply = Bytes.fromHex(status + "f757434e0105" + "0100" + "00" + "0000");

    assertEquals(reply, RepairCodec.encodeReply(restored));
    assertEquals(restored, RepairCodec.decodeReply(reply));
    assertEquals(incomplete, RepairCodec.decodeReply(RepairCodec.encodeReply(incomplete)));
    assertEquals(
        incomplete.withOrigin(Optional.of(new Loss(Loss.Cause.EMPTY, 0)), Provenance.NONE),
        RepairCodec.decodeReply(oldReply));
  }

  @Test
  void theRunThatNodesAppendIsNotTakenForAFetchTime() {
    RepairRequest checkIn = new RepairRequest.CheckIn(9, true, 3, Optional.of(HISTORY), PROGRESS);

    Bytes sent = InstanceCodec.withRun(RepairCodec.encodeRequest(checkIn), 0x0102030405060708L);

    assertEquals(checkIn, RepairCodec.decodeRequest(sent));
  }

  @Test
  void aDamagedGcFileIsNotTakenForEvidence() {
    for (int i = 0; i < FILE_OF_FORMAT_1.size(); i++) {
      byte[] flipped = FILE_OF_FORMAT_1.toArray();
      flipped[i] ^= 1;
      for (Bytes damaged : List.of(Bytes.wrap(flipped), FILE_OF_FORMAT_1.slice(0, i))) {
        assertThrows(MalformedMessageException.class, () -> GcStateCodec.decode(damaged));
      }
    }
  }

  @Test
  void reportsOfMissedWritesSurviveTheWire() {
    MissedShards missed =
        new MissedShards(-5, ShardSet.ALL.filter(shard -> shard.index() % 9 == 0));
    List<RepairRequest> requests =
        List.of(
            new RepairRequest.GetMissed(7, 255, -5),
            new RepairRequest.CheckIn(
                9,
                true,
                3,
                Optional.empty(),
                PROGRESS,
                Optional.empty(),
                new RepairRequest.MissedUpdate(missed.shards(), 4)));
    List<RepairReply> replies =
        List.of(
            new RepairReply.Missed(missed, false, 0),
            new RepairReply.Missed(MissedShards.NONE, true, 300),
            new RepairReply.Status(
                3,
                4,
                HISTORY,
                PROGRESS,
                DatabaseGc.Health.OK,
                true,
                Optional.empty(),
                missed,
                Optional.empty(),
                Provenance.NONE));

    assertThat(requests.stream().map(RepairCodec::encodeRequest).map(RepairCodec::decodeRequest))
        .isEqualTo(requests);
    assertThat(replies.stream().map(RepairCodec::encodeReply).map(RepairCodec::decodeReply))
        .isEqualTo(replies);
  }

  @Test
  void olderNodesReadTheRequestForMissedWritesAsABegin() {
    assertThat(RepairCodec.encodeRequest(new RepairRequest.GetMissed(7, 2, 5)).toHex())
        .startsWith(RepairCodec.encodeRequest(new RepairRequest.Begin(7)).toHex());
  }
}
