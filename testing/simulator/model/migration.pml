/*
 * A migration loses no acknowledged write.
 *
 * One shard moves while one write runs. The old replicas are 0 to 4. The first JOINERS of them leave, and joiner 5 + n
 * replaces leaver n. Any message may be late or lost, and the owner may abort. A read's write-back is such a write, too.
 *
 * The model assumes that clocks differ by no more than the contract says: that is what makes the phases follow each other.
 * Each WEAK_ name takes one rule away; "check" expects a counterexample then.
 */
#include "sets.pml"

#ifndef JOINERS
#define JOINERS 2
#endif
#define LEAVERS (ONLY(JOINERS) - 1)
#define ALL_JOINERS (LEAVERS << 5)
#define OLD_SET ALL
#define NEW_SET ((ALL & ~LEAVERS) | ALL_JOINERS)

/*
 * before     replicas accept only the old keyspace version
 * switching  they accept both
 * copying    they accept only the new one
 * complete   the new replicas decide alone, but some coordinators have not heard of it
 * aborted    the old replicas decide alone, but some coordinators have not heard of it
 */
mtype:phases = { before, switching, copying, complete, aborted }
mtype:quorums = { oldQuorum, jointQuorum, newQuorum }

mtype:phases phase = before;
mtype:progress write = notBegun;
mtype:quorums quorum; /* What the write's coordinator waits for. */
byte holders;         /* Replicas that have the write on disk. */
byte acks;            /* Replicas that have acknowledged it. */
byte filled;          /* Joiners that have reported their copy. */

#define HAS_OLD_MAJORITY(set) IS_MAJORITY((set) & OLD_SET)
#define HAS_NEW_MAJORITY(set) IS_MAJORITY((set) & NEW_SET)

#ifdef WEAK_WRITES_NEED_ONLY_THE_OLD_SET
#define IS_JOINT_QUORUM(set) HAS_OLD_MAJORITY(set)
#elif defined(WEAK_WRITES_NEED_ONLY_THE_NEW_SET)
#define IS_JOINT_QUORUM(set) HAS_NEW_MAJORITY(set)
#else
#define IS_JOINT_QUORUM(set) (HAS_OLD_MAJORITY(set) && HAS_NEW_MAJORITY(set))
#endif

#define IS_QUORUM(set) (quorum == oldQuorum -> HAS_OLD_MAJORITY(set) : (quorum == newQuorum -> HAS_NEW_MAJORITY(set) : IS_JOINT_QUORUM(set)))
#define ASKED (quorum == oldQuorum -> OLD_SET : (quorum == newQuorum -> NEW_SET : OLD_SET | NEW_SET))

/* KeyspaceSchedule.acceptsOperation. Joint quorums and new ones carry the new version. */
#define IS_ACCEPTED (quorum == oldQuorum -> phase != copying && phase != complete : phase != before)

active proctype contract() {
  phase = switching;
  if
  :: phase = copying;
     if
     :: atomic { filled == ALL_JOINERS -> phase = complete }
     :: phase = aborted
     fi
  :: phase = aborted
  fi
}

/* Quorum.of, WriteCoordination */
active proctype coordinator() {
  atomic {
    if
    :: phase != copying && phase != complete -> quorum = oldQuorum
    :: phase != before -> quorum = jointQuorum
    :: phase == complete -> quorum = newQuorum
    fi;
    write = running
  }
  /* A write that fails is promised nothing, so it just stays running. */
  atomic { IS_QUORUM(acks) -> write = acknowledged; acks = 0 }
}

/* Delivers the write to any replica, at any time, twice or never. */
active proctype network() {
  byte replica;
  write != notBegun;
  do
  :: atomic {
       select(replica : 0 .. 7);
       if
       :: IS_ACCEPTED && HAS(ASKED, replica) ->
          holders = holders | ONLY(replica);
          acks = (write == running -> acks | ONLY(replica) : 0)
       :: else
       fi;
       replica = 0
     }
  od
}

/* KeyspaceSchedule.acceptsMigrationCopy */
#ifdef WEAK_COPY_WHILE_OLD_VERSION_IS_ACCEPTED
#define MAY_COPY (phase == switching || phase == copying)
#else
#define MAY_COPY (phase == copying)
#endif

/* MigrationDriver.DELAY_AFTER_CLEANING */
#ifdef WEAK_NO_DELAY_AFTER_CLEANING
#define HAS_WAITED true
#else
#define HAS_WAITED (!mayHaveErased || write != running)
#endif

/* ShardTransfer.ofLateJoiner */
#ifdef WEAK_LATE_JOINER_COPIES_ONE_LEAVER
#define MAY_COPY_ONE_LEAVER true
#else
#define MAY_COPY_ONE_LEAVER (!isLate || JOINERS == 1)
#endif

/* MigrationDriver */
proctype joiner(byte self) {
  bool isLate, mayHaveErased, isCopied;
  byte sources;

  /* CLEANING removes stale data, and with it a write that has come already. */
  atomic {
    isLate = phase != before;
    mayHaveErased = write == running;
    holders = holders & ~ONLY(self)
  }

  /* WAITING, and COPYING: from the leaver, or from any majority of the old replicas. */
  atomic {
    MAY_COPY && HAS_WAITED ->
    if
    :: MAY_COPY_ONE_LEAVER -> sources = ONLY(self - 5)
    :: chooseSubset(sources, OLD_SET);
       sources = (IS_MAJORITY(sources) -> sources : OLD_SET)
    fi;
    isCopied = (holders & sources) != 0;
    sources = 0; isLate = false; mayHaveErased = false /* Fewer states. */
  }

  /* The copy arrives, and REPORTING follows. */
  atomic {
    holders = holders | (isCopied << self);
    filled = filled | ONLY(self);
    isCopied = false
  }
}

/* Every read meets the write, whichever quorum its coordinator believes in. */
active proctype guarantee() {
  atomic {
    write == acknowledged ->
    assert((phase == complete -> HAS_NEW_MAJORITY(holders) : HAS_OLD_MAJORITY(holders)))
  }
}

init {
  byte replica;
  atomic {
    for (replica : 5 .. 4 + JOINERS) { run joiner(replica) }
  }
}
