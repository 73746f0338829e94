package network.wcn.app.oracle.service;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import network.wcn.domain.identity.OperatorId;
import network.wcn.domain.incentive.IncentiveCall;
import network.wcn.domain.incentive.IncentiveError;
import network.wcn.domain.incentive.OpenCall;
import network.wcn.domain.incentive.OperatorRegistry;
import network.wcn.domain.membership.ClusterOperator;
import network.wcn.domain.membership.ContractDataReader;
import network.wcn.domain.membership.NodeEndpoint;
import network.wcn.domain.open.Probation;
import network.wcn.domain.open.Roster;
import network.wcn.domain.open.Standing;
import network.wcn.port.cluster.CallReceipt;
import network.wcn.port.incentive.IncentiveRefusedException;
import network.wcn.port.metrics.Metrics;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Probes the candidates of an open network, and vouches for those that pass their {@link
 * Probation}. Its state is lost on a restart. Not thread-safe.
 */
final class Examiner {
  private static final int MAX_CONCURRENT = 1_000;
  private static final Logger log = LoggerFactory.getLogger(Examiner.class);

  private final Function<IncentiveCall, CallReceipt> chain;
  private final ContractDataReader data;
  private final Probe probe;
  private final Metrics metrics;

  /** Keyed by registry ID, which is new for each application. */
  private final Map<Long, Probation> probations = new HashMap<>();

  private final Set<Long> vouched = new HashSet<>();

  /** The candidates for which an objection has already been logged. */
  private final Set<Long> reported = new HashSet<>();

  /**
   * Returns the cluster's owner according to a node's view, if the node answers under its listed
   * key.
   */
  @FunctionalInterface
  interface Probe {
    Optional<OperatorId> clusterOwner(NodeEndpoint node);
  }

  Examiner(
      Function<IncentiveCall, CallReceipt> chain,
      ContractDataReader data,
      Probe probe,
      Metrics metrics) {
    this.chain = chain;
    this.data = data;
    this.probe = probe;
    this.metrics = metrics;
  }

  /** Probes the nodes of all candidates once. */
  void examine(Roster roster, OperatorRegistry registry) {
    Set<Long> candidateIds =
        roster.candidates().stream().map(Standing::id).collect(Collectors.toSet());
    probations.keySet().retainAll(candidateIds);
    vouched.retainAll(candidateIds);
    reported.retainAll(candidateIds);
    List<ClusterOperator> members = roster.members().stream().map(this::read).toList();
    List<Standing> probed = candidatesToProbe(roster, registry, members);
    List<Boolean> answers =
        probed.stream()
            .gather(
                Gatherers.mapConcurrent(
                    MAX_CONCURRENT,
                    each -> !probeNodes(roster, read(each).nodes()).contains(false)))
            .toList();
    if (answers.contains(false) && reachesNoMember(roster, members)) {
      return;
    }
    for (int i = 0; i < probed.size(); i++) {
      recordRound(roster, probed.get(i), answers.get(i));
    }
  }

  private ClusterOperator read(Standing operator) {
    return data.operator(operator.operator());
  }

  private List<Standing> candidatesToProbe(
      Roster roster, OperatorRegistry registry, List<ClusterOperator> members) {
    List<Standing> probed = new ArrayList<>();
    List<ClusterOperator> earlierCandidates = new ArrayList<>();
    for (Standing candidate : roster.candidates()) {
      Optional<String> objection =
          registry
              .withId(candidate.id())
              .map(own ->
                  Probation.objection(read(candidate), own.key(), members, earlierCandidates))
              .orElse(Optional.of("it is not registered"));
      // A reorganisation can undo a vouch, so it is repeated until the chain shows the result.
      boolean isDone = vouched.contains(candidate.id()) && roster.hasPassed(candidate);
      if (objection.isEmpty() && !isDone) {
        probed.add(candidate);
      } else if (objection.isPresent() && reported.add(candidate.id())) {
        log.atWarn()
            .addKeyValue("operator", candidate.address())
            .addKeyValue("reason", objection.get())
            .log("A candidate cannot pass its probation");
      }
      earlierCandidates.add(read(candidate));
    }
    return probed;
  }

  /**
   * Returns for each node whether it answers as part of this network. A node of another network
   * reports a different owner.
   */
  private List<Boolean> probeNodes(Roster roster, List<NodeEndpoint> nodes) {
    Optional<OperatorId> owner = Optional.of(roster.cluster().owner());
    return nodes.stream()
        .gather(
            Gatherers.mapConcurrent(MAX_CONCURRENT, node -> probe.clusterOwner(node).equals(owner)))
        .toList();
  }

  /** Returns whether no member answers either, in which case the fault may be the oracle's. */
  private boolean reachesNoMember(Roster roster, List<ClusterOperator> members) {
    return !probeNodes(
            roster, members.stream().flatMap(each -> each.nodes().stream().limit(1)).toList())
        .contains(true);
  }

  private void recordRound(Roster roster, Standing candidate, boolean isReachable) {
    Probation probation =
        probations.getOrDefault(candidate.id(), Probation.BEGUN).after(isReachable);
    probations.put(candidate.id(), probation);
    metrics
        .counter("wcn_oracle_probation_rounds_total", "verdict", isReachable ? "up" : "down")
        .increment();
    if (isReachable
        && !roster.isPaused()
        && roster.now() >= roster.probationEnd(candidate)
        && probation.isPassed(roster.rules())) {
      vouch(candidate);
    }
  }

  private void vouch(Standing candidate) {
    try {
      CallReceipt receipt = chain.apply(new OpenCall.Vouch(candidate.address(), candidate.id()));
      metrics.counter("wcn_oracle_admission_calls_total", "call", "vouch").increment();
      log.atInfo()
          .addKeyValue("operator", candidate.address())
          .addKeyValue("transaction", receipt.transaction())
          .log("A candidate has passed its probation");
    } catch (IncentiveRefusedException refused) {
      // UNCHANGED_STATE means that this oracle has already vouched. Nothing was sent.
      if (refused.refusal().error() != IncentiveError.UNCHANGED_STATE) {
        throw refused;
      }
    }
    vouched.add(candidate.id());
  }
}
