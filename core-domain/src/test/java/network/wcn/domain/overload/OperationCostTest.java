package network.wcn.domain.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;

import network.wcn.domain.Bytes;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.Expiration;
import network.wcn.domain.record.RecordVersion;
import org.junit.jupiter.api.Test;

class OperationCostTest {
  private static Operation writeOf(int sizeBytes) {
    return new Operation.Set(
        Namespace.SHARED,
        Bytes.empty(),
        Bytes.wrap(new byte[sizeBytes]),
        new Expiration(1),
        new RecordVersion(1));
  }

  @Test
  void readsOfMapsAndWritesOfMoreThan64KiBAreCostly() {
    assertEquals(OperationCost.CHEAP, OperationCost.of(writeOf(64 << 10)));
    assertEquals(OperationCost.COSTLY, OperationCost.of(writeOf((64 << 10) + 1)));
    assertEquals(
        OperationCost.COSTLY,
        OperationCost.of(new Operation.HCard(Namespace.SHARED, Bytes.empty())));
  }
}
