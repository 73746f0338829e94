package network.wcn.domain.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ApiTest {
  @ParameterizedTest
  @EnumSource
  void anIdFindsItsMethodAndNoOtherIdFindsAny(Api api) {
    for (RpcMethod method : api.methods()) {
      assertEquals(Optional.of(method), api.method(method.id()));
    }
    assertEquals(Optional.empty(), api.method(-1));
    assertEquals(Optional.empty(), api.method(api.methods().getLast().id() + 1));
  }

  @Test
  void theNamesOnTheWireAreThoseOfTheProtocol() {
    assertEquals(
        List.of("Coordinator", "Replica", "Database", "Cluster2", "Auth1", "Metrics", "Direct1"),
        Stream.of(Api.values()).map(Api::wireName).toList());
  }

  @Test
  void onlyTheOwnDatabaseCanBeToldToForget() {
    assertEquals(
        List.of(Api.DATABASE),
        Stream.of(Api.values())
            .filter(api -> api.methods().contains(StorageMethod.FORGET))
            .toList());
  }
}
