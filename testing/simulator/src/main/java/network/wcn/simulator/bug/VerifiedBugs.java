package network.wcn.simulator.bug;

import java.util.List;
import network.wcn.simulator.VerifiedSimulation;
import network.wcn.simulator.world.World;

/**
 * Lists the {@link SeededBugs} of verified namespaces, which only show with a Byzantine operator.
 */
final class VerifiedBugs {
  static final List<SeededBug> ALL =
      List.of(
          bug("threeAreAQuorumBesideALiar", 3, "ReplicaTally", "QUORUM = 4;", "QUORUM = 3;"),
          bug(
              "clientsCheckNoSignature",
              1,
              "NamespaceOwner",
              "replicaRecord.value(), signatures)",
              "replicaRecord.value(), (_, _, _) -> true)"),
          bug("databasesCheckNoSignature", 0, "SignatureCheck", "!appliesTo(key)", "true"),
          bug(
              "anyKeyMaySign",
              0,
              "SignedRecord",
              "Namespace.verifiedOfKey(publicKey).equals(key.namespace())",
              "true"),
          bug("versionsAreNotSigned", 0, "SignedRecord", ".putLong(version.micros())", ""),
          bug(
              "verifiedReadsWriteNothingBack",
              20,
              "VerifiedCoordination",
              "writes.add(next.get());",
              ""),
          bug(
              "signedRecordsGoWhenTheyExpire",
              2,
              "SignedRecord",
              "envelope, keptUntil(version), version)",
              "envelope, new Expiration(Math.max(content.expiration().unixSeconds(), version.unixSeconds() + 86_400)), version)"),
          bug(
              "oneReplicaEndsAMap",
              0,
              "QuorumRead",
              "replicas.isQuorum(replicasThatReached(candidate))",
              "replicas.isQuorum(listedUntil.keySet())"),
          bug(
              "theNewReplicasHaveNoSay",
              3,
              "ReplicaTally",
              "operation.key(), nowUnixNanos);",
              "operation.key(), nowUnixNanos).primary();"),
          bug(
              "aJoinerBelievesOneSource",
              189,
              "ShardTransfer",
              "purpose, majority() - 1,",
              "purpose, 0,"),
          bug("oneNodeTellsTheView", 0, "ViewVote", "Math.max(MIN_VOTES, voters / 2 + 1)", "1"),
          bug("oneNodeTellsTheTime", 2, "AgreedClock", "MIN_OPERATORS = 3;", "MIN_OPERATORS = 1;"),
          bug(
              "outsidersTellTheTime",
              3,
              "AgreedClock",
              "view.primary().members()::contains",
              "_ -> true"),
          bug(
              "aRebuildingReplicaCountsAsEmpty",
              5,
              "QuorumRead",
              "pageOf(ReplicaReply reply) {",
              "pageOf(ReplicaReply reply) { if (reply.isRefused(network.wcn.domain.operation.Refusal.Kind.REFILLING)) { return Optional.of(new MapPage(java.util.List.of(), false)); }"),
          bug(
              "anyPageFits",
              0,
              "QuorumRead",
              ".filter(sent -> isValidPage(sent, from, count))",
              ""),
          bug(
              "bytesOrderBeforeVersion",
              0,
              "SignedRecord",
              "return order == 0 ?",
              "return order != 0 ?"),
          bug(
              "everyoneHasListed",
              0,
              "QuorumRead",
              "position.isAfter(listedUntil.getOrDefault(replica, position))",
              "false"),
          bug(
              "twoVotesTellTheView",
              4,
              "ViewVote",
              "Math.max(MIN_VOTES, voters / 2 + 1)",
              "MIN_VOTES"),
          bug(
              "aMigrationToThreeReplicasIsServed",
              1,
              "VerifiedCoordination",
              "running.target().layout().replicas() == ReplicaSet.MAX_SIZE",
              "true"),
          bug(
              "pagesHaveNoSizeLimit",
              10,
              "ReadResult",
              "pageBytes > PageLimits.DEFAULT.maxBytes()",
              "false"),
          bug(
              "noWriteBackTimer",
              8,
              "VerifiedCoordination",
              "replicas.emit(new CoordinatorEffect.WakeAfter(0, WRITE_BACK_DELAY));",
              ""));

  private VerifiedBugs() {}

  private static SeededBug bug(String name, int seed, String file, String line, String broken) {
    return new SeededBug(
        name, seed, file, line, broken, VerifiedSimulation.SETTINGS, World.Kind.WITH_LIAR);
  }
}
