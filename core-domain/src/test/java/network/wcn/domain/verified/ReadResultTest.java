package network.wcn.domain.verified;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Optional;
import network.wcn.domain.Bytes;
import network.wcn.domain.operation.Answer;
import network.wcn.domain.operation.MapPage;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.record.RecordVersion;
import org.junit.jupiter.api.Test;

/** A page has at most 4 MiB of fields and values. Each field here has one byte. */
class ReadResultTest {
  private static final long NOW = 1_800_000_000;
  private static final int MAX_BYTES = 4 << 20;
  private static final MapKey MAP = new MapKey(Owners.OWNER.namespace(), Bytes.utf8("map"));

  /** Signs without hashing megabytes. */
  private static final NamespaceOwner OWNER =
      new NamespaceOwner(
          Bytes.wrap(new byte[32]), _ -> Bytes.wrap(new byte[64]), Owners.SIGNATURES);

  private static MapPage pageOfValues(int... sizesBytes) {
    ReadResult result = new ReadResult(new Operation.HScan(MAP, 100, Optional.empty()), NOW);
    for (int i = 0; i < sizesBytes.length && !result.isFull(); i++) {
      Bytes value = Bytes.wrap(new byte[sizesBytes[i]]);
      result.add(
          OWNER.sign(
              new Operation.Set(
                  MAP.field(Bytes.of((byte) i)),
                  value,
                  new Expiration(NOW + 60),
                  new RecordVersion(NOW * 1_000_000))));
    }
    return ((Answer.Page) result.answer()).page();
  }

  @Test
  void aPageEndsBeforeTheFirstFieldThatDoesNotFit() {
    MapPage page = pageOfValues(MAX_BYTES - 10, 8, 0);

    assertEquals(2, page.entries().size());
    assertTrue(page.hasNext());
  }

  @Test
  void theFirstFieldMayBeLargerThanAPage() {
    MapPage page = pageOfValues(MAX_BYTES + 1);

    assertEquals(1, page.entries().size());
    assertFalse(page.hasNext());
  }
}
