package network.wcn.bench.counts;

import java.util.List;
import network.wcn.app.base.metrics.PrometheusText;
import network.wcn.domain.api.Api;
import network.wcn.domain.api.StorageMethod;

/**
 * The reads and writes that machines have received from each other between two readings of their
 * metrics. The first machine has the gateway.
 *
 * @param rounds for a single operation: the calls to a remote coordinator, plus those to the remote
 *     replica that got the most. A round calls a replica at most once
 */
record RemoteCalls(double total, double rounds) {
  static RemoteCalls between(List<PrometheusText> before, List<PrometheusText> after) {
    double toCoordinators = 0;
    double toReplicas = 0;
    double maxToReplica = 0;
    for (int machine = 0; machine < before.size(); machine++) {
      PrometheusText first = before.get(machine);
      PrometheusText last = after.get(machine);
      // A coordinator calls its own database without the replica API.
      double toReplica = received(last, Api.REPLICA) - received(first, Api.REPLICA);
      toReplicas += toReplica;
      maxToReplica = Math.max(maxToReplica, toReplica);
      if (machine > 0) {
        toCoordinators += received(last, Api.COORDINATOR) - received(first, Api.COORDINATOR);
      }
    }
    return new RemoteCalls(toCoordinators + toReplicas, toCoordinators + maxToReplica);
  }

  private static double received(PrometheusText page, Api api) {
    return StorageMethod.OPERATIONS.stream()
        .flatMapToDouble(method ->
            page.values(
                "futures_started_count",
                "future_name",
                "wcn_rpc_server_inbound_rpc",
                "api",
                api.wireName(),
                "rpc",
                method.name()))
        .sum();
  }
}
