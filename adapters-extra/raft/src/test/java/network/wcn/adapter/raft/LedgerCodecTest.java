package network.wcn.adapter.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import network.wcn.domain.Bytes;
import network.wcn.domain.membership.ContractCall;
import network.wcn.domain.membership.KeyspaceSpec;
import network.wcn.domain.membership.SlotMask;
import network.wcn.wire.postcard.PostcardReader;
import network.wcn.wire.postcard.PostcardWriter;
import org.junit.jupiter.api.Test;

class LedgerCodecTest {

  @Test
  void aForcedMigrationIsAStartWithTheTag11() {
    var keyspace = new KeyspaceSpec(SlotMask.of(List.of(0, 1, 2)), 0);
    Bytes start =
        PostcardWriter.encode(
            out -> LedgerCodec.put(out, new ContractCall.StartMigration(keyspace)));
    Bytes forced = Bytes.of((byte) 11).concat(start.slice(1, start.size()));

    assertEquals(
        forced,
        PostcardWriter.encode(
            out -> LedgerCodec.put(out, new ContractCall.ForceMigration(keyspace))));
    assertEquals(
        new ContractCall.ForceMigration(keyspace), LedgerCodec.call(new PostcardReader(forced)));
  }
}
