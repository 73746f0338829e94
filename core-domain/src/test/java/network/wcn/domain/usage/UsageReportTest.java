package network.wcn.domain.usage;

import static network.wcn.domain.usage.Examples.namespace;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import network.wcn.domain.identity.Namespace;
import network.wcn.domain.keyspace.ShardId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UsageReportTest {
  private static final UsageReport HALF =
      new UsageReport(
          ShardId.COUNT / 2, 0, Map.of(namespace(1), new NamespaceUsage(5, 500, 1, 0, 0, 0)));

  @ParameterizedTest
  @ValueSource(ints = {1, 4, 6})
  void sizesDoNotDependOnHowManyOperatorsReport(int operators) {
    assertEquals(
        new NamespaceUsage(10, 1000, operators, 0, 0, 0),
        UsageReport.ofNetwork(Collections.nCopies(operators, List.of(HALF))).of(namespace(1)));
  }

  @Test
  void theDatabaseOfSeveralNodesCountsOnce() {
    UsageReport emptyHalf = new UsageReport(ShardId.COUNT / 2, 0, Map.of());
    assertEquals(
        new NamespaceUsage(5, 500, 2, 0, 0, 0),
        UsageReport.ofNetwork(List.of(List.of(UsageReport.EMPTY, HALF, HALF), List.of(emptyHalf)))
            .of(namespace(1)));
  }

  @Test
  void allButTheLargestTheBusiestAndTheNamedAreSummedUp() {
    Map<Namespace, NamespaceUsage> all = new HashMap<>();
    IntStream.rangeClosed(1, 10)
        .forEach(i -> all.put(namespace(i), new NamespaceUsage(1, i, 10 - i, 0, 0, 0)));

    UsageReport top = new UsageReport(1, 0, all).top(1, namespace(5)::equals);

    assertThat(top.namespaces())
        .containsOnlyKeys(namespace(10), namespace(5), namespace(1), UsageReport.OTHER);
    assertEquals(7, top.of(UsageReport.OTHER).records());
  }
}
