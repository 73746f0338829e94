package network.wcn.domain.replication.coordination;

import static network.wcn.domain.replication.coordination.ReplicaGroup.field;
import static network.wcn.domain.replication.coordination.ReplicaGroup.value;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import network.wcn.domain.operation.Operation;
import network.wcn.domain.record.MapKey;
import network.wcn.domain.replication.RepairBudget;
import network.wcn.domain.replication.quorum.MajorityQuorum;
import org.junit.jupiter.api.Test;

class DelayedMapRepairTest {
  private static final class CountedBudget implements RepairBudget {
    int running;

    @Override
    public boolean tryBegin() {
      running++;
      return true;
    }

    @Override
    public void end() {
      running--;
    }
  }

  @Test
  void aWriteThatWasOnlyLateCostsOneComparisonAndReturnsTheBudget() {
    ReplicaGroup group = new ReplicaGroup(3);
    CountedBudget budget = new CountedBudget();
    group.store(field("a"), value("1", 1), 0, 1);
    group.begin(
        new Operation.HCard(new MapKey(ReplicaGroup.NAMESPACE, ReplicaGroup.KEY)),
        new MajorityQuorum(List.of(0, 1, 2)),
        budget);
    group.deliver(0, 1, 2);
    assertEquals(1, budget.running);

    group.store(field("a"), value("1", 1), 2);
    group.settle();

    assertEquals(0, budget.running);
    assertEquals(6, group.sent().size());
  }
}
