package network.wcn.wire.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.keyspace.ShardId;
import network.wcn.domain.record.RecordKey;
import network.wcn.domain.replication.comparison.ShardPage;
import network.wcn.wire.MalformedMessageException;
import org.junit.jupiter.api.Test;

class ShardPageCodecTest {
  private static final Namespace NAMESPACE = new Namespace(OperatorId.ZERO, 3);
  private static final RecordKey SINGLE = new RecordKey.Single(NAMESPACE, Bytes.utf8("key"));
  private static final RecordKey FIELD =
      new RecordKey.Field(NAMESPACE, Bytes.utf8("map"), Bytes.empty());

  @Test
  void requestsAndPagesCrossTheWireUnchanged() {
    for (Optional<RecordKey> key :
        List.of(Optional.<RecordKey>empty(), Optional.of(SINGLE), Optional.of(FIELD))) {
      ShardPage.Request request =
          new ShardPage.Request(new ShardId(65_535), key, 1_000, true, 1_800_000_000L);
      assertEquals(request, ShardPageCodec.decodeRequest(ShardPageCodec.encodeRequest(request)));

      List<ShardPage.Entry> records =
          List.of(new ShardPage.Entry(SINGLE, -1), new ShardPage.Entry(FIELD, 0));
      ShardPage page = new ShardPage(Long.MIN_VALUE, records, key);
      assertEquals(page, ShardPageCodec.decodePage(ShardPageCodec.encodePage(page)));
    }
  }

  @Test
  void whatIsCutCannotBeRead() {
    Bytes page =
        ShardPageCodec.encodePage(
            new ShardPage(5, List.of(new ShardPage.Entry(SINGLE, 7)), Optional.of(FIELD)));
    for (int size = 0; size < page.size(); size++) {
      Bytes cut = page.slice(0, size);
      assertThrows(MalformedMessageException.class, () -> ShardPageCodec.decodePage(cut));
    }
  }
}
