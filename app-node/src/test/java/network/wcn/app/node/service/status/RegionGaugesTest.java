package network.wcn.app.node.service.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.OptionalInt;
import network.wcn.app.base.metrics.PrometheusMetrics;
import network.wcn.app.base.metrics.PrometheusText;
import network.wcn.app.node.service.TestNetwork;
import network.wcn.port.time.Ticker;
import org.junit.jupiter.api.Test;

class RegionGaugesTest {
  private final TestNetwork network = new TestNetwork();
  private final PrometheusMetrics metrics = new PrometheusMetrics(Ticker.system());
  private final RegionGauges watch =
      new RegionGauges(network::view, _ -> OptionalInt.of(1), slot -> slot != 0, metrics);

  private double value(String name, String region) {
    return new PrometheusText(metrics.text())
        .values(name, "region", region)
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aNetworkWithoutRegionsHasNoSeriesOfThem() {
    watch.addNewRegions();

    assertFalse(metrics.text().contains("region"), metrics::text);
  }

  @Test
  void eachRegionSaysHowManyOfItsOperatorsAreReached() {
    network.setRegions("eu", "us", "ap", "eu", "us");
    watch.addNewRegions();

    assertEquals(2, value("wcn_node_region_operators", "eu"));
    assertEquals(1, value("wcn_node_region_reachable_operators", "eu"));
    assertEquals(0, value("wcn_node_region", "eu"));
    assertEquals(1, value("wcn_node_region", "us"));
  }

  @Test
  void aRegionThatEverybodyHasLeftCountsNobody() {
    network.setRegions("eu", "us");
    watch.addNewRegions();
    network.setRegions("us");

    assertEquals(0, value("wcn_node_region_operators", "eu"));
    assertEquals(2, value("wcn_node_region_operators", "us"));
  }
}
