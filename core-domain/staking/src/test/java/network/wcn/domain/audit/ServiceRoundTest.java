package network.wcn.domain.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import network.wcn.domain.audit.ServiceRound.Service;
import network.wcn.domain.audit.ServiceRound.Storage;
import network.wcn.domain.keyspace.ReplicaSet;
import org.junit.jupiter.api.Test;

class ServiceRoundTest {
  private static final List<ReplicaSet> ALL_FIVE = List.of(new ReplicaSet(0x04_03_02_01_00L, 5));
  private static final Service HONEST = new Service(Storage.SERVED, true, ALL_FIVE);
  private static final Service NO_CLIENTS = new Service(Storage.SERVED, false, ALL_FIVE);
  private static final Service NO_DATABASE = new Service(Storage.FAILED, true, ALL_FIVE);

  private static boolean isFirstUp(Service... services) {
    return new ServiceRound(
            IntStream.range(0, services.length)
                .boxed()
                .collect(Collectors.toMap(slot -> slot, slot -> services[slot])))
        .isUp(0);
  }

  @Test
  void anOperatorNeedsBothItsDatabaseAndACoordinator() {
    assertThat(isFirstUp(HONEST, NO_DATABASE, NO_CLIENTS, HONEST, HONEST)).isTrue();
    assertThat(isFirstUp(NO_DATABASE, HONEST, HONEST, HONEST, HONEST)).isFalse();
    assertThat(isFirstUp(NO_CLIENTS, NO_DATABASE, HONEST, HONEST, HONEST)).isFalse();
  }

  @Test
  void aCoordinatorIsExcusedIfOneReplicaCouldHaveDeniedItsQuorum() {
    assertThat(isFirstUp(NO_CLIENTS, NO_DATABASE, NO_DATABASE, HONEST, HONEST)).isTrue();
  }

  @Test
  void aCoordinatorIsExcusedIfMostFailed() {
    assertThat(isFirstUp(NO_CLIENTS, NO_CLIENTS, NO_CLIENTS, HONEST, HONEST)).isTrue();
  }

  @Test
  void anOperatorHasAnsweredIfItsDatabaseOrACoordinatorHas() {
    Service silent = new Service(Storage.FAILED, false, ALL_FIVE);

    assertThat(new ServiceRound(Map.of(0, NO_DATABASE, 1, silent)).answers()).isEqualTo(1);
    assertThat(new ServiceRound(Map.of(0, NO_CLIENTS, 1, NO_CLIENTS, 2, silent)).answers())
        .isEqualTo(2);
  }

  @Test
  void onlyDatabasesAreWitnessesAgainstADatabase() {
    Service notAsked = new Service(Storage.NOT_ASKED, true, ALL_FIVE);

    assertThat(new ServiceRound(Map.of(0, NO_DATABASE, 1, notAsked, 2, HONEST)).witnesses())
        .isEqualTo(1);
    assertThat(new ServiceRound(Map.of(0, notAsked, 1, notAsked)).witnesses()).isEqualTo(2);
  }

  @Test
  void aCoordinatorIsExcusedIfHalfOfAllHaveFailed() {
    assertThat(isFirstUp(NO_CLIENTS, NO_CLIENTS, NO_CLIENTS, HONEST, HONEST, HONEST)).isTrue();
  }

  @Test
  void aReplicaThatWasNotAskedIsASpareIfItCoordinates() {
    Service notAsked = new Service(Storage.NOT_ASKED, true, ALL_FIVE);

    assertThat(isFirstUp(NO_CLIENTS, NO_DATABASE, notAsked, HONEST, HONEST)).isFalse();
  }
}
