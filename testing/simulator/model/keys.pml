/*
 * Two clients each add one to a counter: docs/internals/atomic-keys.md.
 *
 * Three replicas. Each has the counter and the key's log. A coordinator may stop anywhere,
 * and its messages arrive at any later time. Before the clients begin, a plain write may have set the
 * counter on a majority. Lost disks are in conditional.pml; clocks are in expiry.pml.
 *
 * Ballots are even. With DROPS_WRITES, a committed log is replaced by one without its write, at the next number.
 *
 * The counter is a set with one bit for each writer, so a write that has overlooked another lacks its bit.
 */
#define PLAIN 4
#define IS_QUORUM(set) (set == 3 || set >= 5)
#define HAS(set, r) ((set & (1 << r)) != 0)
#define INCLUDES(a, b) ((a & b) == b)

#ifdef WEAK_A_PROMISE_MAY_PREDATE_THE_COMMIT
#define DROPS_WRITES
#endif

byte promised[3], acceptedAt[3], accepted[3];
byte counter[3];
byte newest; /* The latest value that any replica has stored. */

inline nextReplica() {
  if :: !HAS(heard, 0) -> r = 0 :: !HAS(heard, 1) -> r = 1 :: !HAS(heard, 2) -> r = 2 fi;
  heard = heard | (1 << r)
}

/* A plain read can return whatever one replica has, so all stored values must form one chain. */
inline store() {
  assert(INCLUDES(value, newest) || INCLUDES(newest, value));
  newest = newest | value; counter[r] = counter[r] | value;
  if :: ballot > acceptedAt[r] ->
       acceptedAt[r] = ballot; accepted[r] = value;
       promised[r] = (ballot > promised[r] -> ballot : promised[r])
  :: else fi
}

inline prepare() {
  do
  :: atomic { !IS_QUORUM(heard) ->
       nextReplica();
       if :: promised[r] >= ballot -> goto stop :: else fi;
       promised[r] = ballot;
#ifdef DROPS_WRITES
       haveDifferentLogs = IS_QUORUM(heard) && acceptedAt[r] != highest;
#endif
       if :: acceptedAt[r] > highest -> highest = acceptedAt[r]; value = accepted[r] :: else fi;
       seen = seen | counter[r];
       everywhere = (IS_QUORUM(heard) -> everywhere & counter[r] : counter[r]);
       r = 0 }
  :: atomic { IS_QUORUM(heard) ->
#ifdef DROPS_WRITES
       mayPredateCommit = haveDifferentLogs && value == 0 && highest != knownBefore;
       knownBefore = highest; haveDifferentLogs = false;
#endif
       heard = 0; highest = 0; break }
  od
}

/* The accept that completes a quorum may also commit: ThreeReplicaCommit. */
inline acceptAndCommit() {
  do
  :: atomic { !IS_QUORUM(heard) ->
       nextReplica();
#ifdef WEAK_AN_OUTBID_REPLICA_COMMITS
       if :: IS_QUORUM(heard) -> store() :: else fi;
#endif
       if :: promised[r] > ballot -> goto stop :: else fi;
       promised[r] = ballot; acceptedAt[r] = ballot; accepted[r] = value;
       if
#ifdef WEAK_EVERY_ACCEPT_COMMITS
       :: store()
#endif
       :: IS_QUORUM(heard) -> store(); holders = 1 << r
       :: true
       fi;
       r = 0 }
  :: atomic { IS_QUORUM(heard) -> heard = holders; holders = 0; break }
  od;
  do
  :: atomic { !IS_QUORUM(heard) -> nextReplica(); store(); r = 0 }
#ifdef WEAK_THE_ANSWER_PRECEDES_THE_COMMIT
  :: INCLUDES(value, client) -> break /* As in Cassandra's Paxos v2. */
#endif
  :: atomic { IS_QUORUM(heard) -> heard = 0; break }
  od
}

inline startOver() {
  atomic { ballot = ballot + 4; value = 0; seen = 0; everywhere = 0;
    if :: ballot > 12 -> goto stop :: else -> goto again fi }
}

proctype coordinator(byte client; byte ballot) {
  byte r, heard, holders, highest, value, seen, everywhere, knownBefore;
  bool haveDifferentLogs, mayPredateCommit;

#ifdef WEAK_A_KEPT_PROMISE_REPLACES_THE_PREPARE
  /* As in CASPaxos: the lowest ballot was promised earlier, and the coordinator has cached the key. */
  if :: ballot == 2 -> goto decide :: else fi;
#endif
again:
  prepare();
#ifndef WEAK_AN_UNCOMMITTED_UPDATE_IS_DROPPED
  if :: !INCLUDES(everywhere, value) -> acceptAndCommit(); startOver() :: else fi;
#endif
#ifndef WEAK_A_PROMISE_MAY_PREDATE_THE_COMMIT
  if :: mayPredateCommit -> startOver() :: else fi;
#endif
decide:
  atomic { value = seen | client; seen = 0; everywhere = 0 };
  acceptAndCommit();
  /* The answer: every majority shows the update to a plain read. */
  assert(INCLUDES(counter[0], value) + INCLUDES(counter[1], value) + INCLUDES(counter[2], value) >= 2);
#ifdef DROPS_WRITES
  do
  :: atomic { heard != 7 -> nextReplica();
       if :: acceptedAt[r] <= ballot ->
            acceptedAt[r] = ballot + 1; accepted[r] = 0;
            promised[r] = (ballot >= promised[r] -> ballot + 1 : promised[r])
       :: else fi;
       r = 0 }
  :: break
  od;
#endif
stop:
}

init {
  atomic {
    if :: counter[1] = PLAIN; counter[2] = PLAIN; newest = PLAIN :: true fi;
    run coordinator(1, 2);
    run coordinator(2, 4)
  }
}
