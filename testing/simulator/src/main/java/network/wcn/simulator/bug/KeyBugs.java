package network.wcn.simulator.bug;

import java.util.List;
import network.wcn.simulator.run.Hazard;
import network.wcn.simulator.run.SimulationSettings;
import network.wcn.simulator.world.World;

/** Lists the {@link SeededBugs} of atomic keys. */
final class KeyBugs {
  private static final SimulationSettings THREE_REPLICAS =
      SimulationSettings.DEFAULT.withOperators(3);

  static final List<SeededBug> ALL =
      List.of(
          bug(
              "aPromiseForAKeyIsNotKept",
              1,
              "KeyAcceptor",
              "Acceptor.isOutbid(",
              "request instanceof ReplicaRequest.PrepareKey && Acceptor.isOutbid("),
          bug(
              "anUncommittedUpdateIsDropped",
              0,
              "KeyCoordination",
              "!isCommitted(votes, promises)",
              "false"),
          bug("aRetriedUpdateIsDecidedAgain", 0, "KeyDecision", "earlier.isPresent()", "false"),
          bug(
              "anUpdateIgnoresAnOpenCompareAndSet",
              24,
              "KeyCoordination",
              "!LogStatus.areSettled(statuses)",
              "false"),
          bug(
              "aCompareAndSetIgnoresAnOpenUpdate",
              24,
              "CompareAndSetCoordination",
              "LogStatus.areSettled(keyLogStatuses)",
              "true"),
          bug("differingViewsAreNotRead", 0, "KeyViewMerge", "distinct.size() == 1", "true"),
          bug(
              "aWriteAfterAClearIsBackdated",
              2,
              "KeyWrites",
              "Math.max(currentMicros, recordFloor.micros())",
              "recordFloor.isNone() ? currentMicros : 0"),
          bug(
                  "aReadOvertakesALocalUpdate",
                  1819,
                  "SimulatedDatabase",
                  "pendingUpdates.contains(request.selection().key())",
                  "pendingUpdates.size() < 0")
              .in(SimulationSettings.DEFAULT.withOperators(1)),
          bug("aTtlNoteIsIgnored", 9, "TtlNotes", "belongsToMap ? ofMap", "false ? ofMap")
              .under(Hazard.OLDER_HASHES),
          bug(
              "anExpiryIsNotMadeFinal",
              0,
              "KeyWrites",
              "MapState.of(view.header()).at(nowUnixMillis)",
              "MapState.of(view.header())"),
          bug(
              "aNewFieldEscapesTheTtlOfItsHash",
              0,
              "HeaderTtl",
              "List.of(covers, field.version())",
              "List.of(covers)"),
          bug(
              "aDeleteIgnoresTheVersionsOfPlainWrites",
              3,
              "FieldScanner",
              "new RecordVersion(scanned.highestMicros()),",
              "RecordVersion.NONE,"),
          bug(
                  "aCopiedTtlIsTakenForAFieldsOwn",
                  18,
                  "FieldFilter",
                  "!ofField.isExact() || isCopy(ofField)",
                  "!ofField.isExact()")
              .under(Hazard.OLDER_HASHES),
          bug(
                  "aLateGatewayGoesOnUsingNotes",
                  20,
                  "ModeSwitch",
                  "mapOfNoteRead(operation).isPresent()",
                  "false")
              .under(Hazard.LATE_GATEWAYS),
          bug(
                  "theFirstAcceptCommits",
                  0,
                  "KeyAcceptor",
                  "accept.completesQuorum() && isComplete",
                  "isComplete")
              .in(THREE_REPLICAS),
          bug(
                  "aRejectedFirstAcceptCounts",
                  6,
                  "ThreeReplicaCommit",
                  "vote.outbidBy().isNone() &&",
                  "")
              .in(THREE_REPLICAS),
          bug(
                  "oneCommitAcknowledgesAnUpdate",
                  48,
                  "ThreeReplicaCommit",
                  "context.quorum().isReachedBy(holders)",
                  "isChosen")
              .in(THREE_REPLICAS),
          bug(
                  "aWrongClockShortensTtls",
                  0,
                  "ReplicaTime",
                  "clock > coordinatorUnixMillis - MAX_BEHIND_MILLIS",
                  "true")
              .under(Hazard.WRONG_DATABASE_CLOCK),
          bug(
              "aStaleReplicaDecidesThatNothingChanges",
              2,
              "KeyUpdater",
              "guesses.onNearestRead(isUsable);",
              "if (!isUsable && run.isPresent() && run.get().missing().isEmpty()) { state = IDLE; return new UpdateEffect.Finish(run.get().outcomes()); }"));

  private KeyBugs() {}

  private static SeededBug bug(String name, int seed, String file, String line, String broken) {
    return new SeededBug(
        name, seed, file, line, broken, SimulationSettings.DEFAULT, World.Kind.KEYS);
  }
}
