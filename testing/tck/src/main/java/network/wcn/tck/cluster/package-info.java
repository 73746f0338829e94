/**
 * Tests for every implementation of {@link network.wcn.port.cluster.ClusterContract}, and a fake
 * smart contract for other tests. Extend {@link network.wcn.tck.cluster.ClusterContractSuite} to
 * prove an adapter; use {@link network.wcn.tck.cluster.FakeCluster} where a test needs a contract
 * that obeys.
 */
@NullMarked
package network.wcn.tck.cluster;

import org.jspecify.annotations.NullMarked;
