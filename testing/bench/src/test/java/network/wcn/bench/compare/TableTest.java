package network.wcn.bench.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the table at the end of a comparison. */
class TableTest {
  private static Row row(Contender contender, Load load, long answered, long residentBytes) {
    Outcome outcome = new Outcome(10, answered, Map.of("get: Timeout", 70L), 1, 2);
    return new Row(
        contender, load, List.of(outcome), 100, 0, residentBytes, residentBytes - 100_000_000);
  }

  @Test
  void severalSamplesShowTheirMedianAndRangeAndHideNoError() {
    List<Outcome> samples =
        Stream.of(9_000, 1_000, 2_000)
            .map(answered -> new Outcome(1, answered, Map.of("timeout", 1L), 1, 2))
            .toList();
    Row row = new Row(Contender.VALKEY, Load.LOCKS_100, samples, 100, 0, 0, 0);

    assertEquals("2,000 (1,000–9,000)", row.rateText());
    assertEquals(3, row.outcome().failed());
  }

  @Test
  void onlyAnsweredOperationsCountAndALoadThatAStoreDoesNotTakeIsEmpty() {
    Table table =
        new Table(
            List.of(
                row(Contender.SERVER, Load.RECORDS_100, 123_450, 1_000_000_000),
                row(Contender.SERVER, Load.MAPS_16, 9_000, 1_500_000_000),
                row(Contender.ETCD, Load.RECORDS_100, 50_000, 540_000_000)));

    assertEquals(
        """
        | operations a second   |    server |      etcd |
        | ---                   |      ---: |      ---: |
        | records-100           |    12,345 |     5,000 |
        | maps-16               |       900 |           |
        | memory at the end, GB |      1.50 |      0.54 |
        | shared pages once, GB |      1.40 |      0.44 |\
        """,
        table.toString());
  }
}
