package network.wcn.domain.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import network.wcn.domain.keyspace.ShardSet;
import network.wcn.domain.membership.ContractView;
import network.wcn.domain.membership.ViewFixture;
import org.junit.jupiter.api.Test;

class NeighboursTest {
  @Test
  void theNeighboursOfAFalseKeyspaceAreNotKeptForTheTrueOneOfThatVersion() {
    ContractView real = ViewFixture.sixOperators();
    ContractView forged =
        new ContractView(
            real.owner(),
            real.settings(),
            real.operatorSlots(),
            List.of(ViewFixture.spec(List.of(0, 1, 2, 3, 5)), real.keyspaces().getLast()),
            real.keyspaceVersion(),
            real.migration(),
            real.maintenance(),
            real.version());

    Neighbours neighbours = Neighbours.of(ViewFixture.view(forged), 0, ShardSet.ALL);

    assertThat(neighbours.areCurrent(ViewFixture.view(forged), 0)).isTrue();
    assertThat(neighbours.areCurrent(ViewFixture.view(real), 0)).isFalse();
  }
}
