/*
 * Two clients each add one to a counter: docs/internals/atomic-keys.md.
 *
 * Three replicas. Each has the counter, the key's log and the record's log. An update is stored in the
 * key's log, and a compare-and-set (with BESIDE_RECORD) in the record's. A coordinator may stop anywhere,
 * and its messages arrive at any later time. Before the clients begin, a plain write may have set the
 * counter on a majority. Lost disks are in conditional.pml; clocks and retries are left to the simulator.
 *
 * Ballots are even. With DROPS_WRITES, a committed log is replaced by one without its write, at the next number.
 *
 * The counter is a set with one bit for each writer, so a write that has overlooked another lacks its bit.
 */
#define KEY 0
#define RECORD 3
#define PLAIN 4
#define IS_QUORUM(set) (set == 3 || set >= 5)
#define HAS(set, r) ((set & (1 << r)) != 0)
#define INCLUDES(a, b) ((a & b) == b)

#if defined(WEAK_THE_OTHER_LOG_IS_IGNORED) || defined(WEAK_AN_OPEN_BALLOT_COUNTS_AS_SETTLED)
#define BESIDE_RECORD
#endif
#ifdef WEAK_A_PROMISE_MAY_PREDATE_THE_COMMIT
#define DROPS_WRITES
#endif

byte promised[6], acceptedAt[6], accepted[6]; /* By log and replica. */
byte counter[3];
byte newest; /* The latest value that any replica has stored. */

#ifdef WEAK_AN_OPEN_BALLOT_COUNTS_AS_SETTLED
#define IS_OPEN(at) false
#else
#define IS_OPEN(at) (promised[at] > acceptedAt[at])
#endif

inline nextReplica() {
  if :: !HAS(heard, 0) -> r = 0 :: !HAS(heard, 1) -> r = 1 :: !HAS(heard, 2) -> r = 2 fi;
  heard = heard | (1 << r)
}

/* A plain read can return whatever one replica has, so all stored values must form one chain. */
inline store(log) {
  assert(INCLUDES(value, newest) || INCLUDES(newest, value));
  newest = newest | value; counter[r] = counter[r] | value;
  if :: log == KEY && ballot > acceptedAt[r] ->
       acceptedAt[r] = ballot; accepted[r] = value;
       promised[r] = (ballot > promised[r] -> ballot : promised[r])
  :: else fi
}

inline prepare(log) {
  do
  :: atomic { !IS_QUORUM(heard) ->
       nextReplica();
       if :: promised[log + r] >= ballot -> goto stop :: else fi;
       promised[log + r] = ballot;
#ifdef DROPS_WRITES
       haveDifferentLogs = IS_QUORUM(heard) && acceptedAt[log + r] != highest;
#endif
       if :: acceptedAt[log + r] > highest -> highest = acceptedAt[log + r]; value = accepted[log + r] :: else fi;
       seen = seen | counter[r];
       everywhere = (IS_QUORUM(heard) -> everywhere & counter[r] : counter[r]);
       at = RECORD - log + r;
       isOtherOpen = isOtherOpen || IS_OPEN(at) || !INCLUDES(counter[r], accepted[at]);
       r = 0; at = 0 }
  :: atomic { IS_QUORUM(heard) ->
#ifdef DROPS_WRITES
       mayPredateCommit = haveDifferentLogs && value == 0 && highest != knownBefore;
       knownBefore = highest; haveDifferentLogs = false;
#endif
       heard = 0; highest = 0; break }
  od
}

/* The accept that completes a quorum may also commit: ThreeReplicaCommit. */
inline acceptAndCommit(log) {
  do
  :: atomic { !IS_QUORUM(heard) ->
       nextReplica();
#ifdef WEAK_AN_OUTBID_REPLICA_COMMITS
       if :: IS_QUORUM(heard) -> store(log) :: else fi;
#endif
       if :: promised[log + r] > ballot -> goto stop :: else fi;
       promised[log + r] = ballot; acceptedAt[log + r] = ballot; accepted[log + r] = value;
       if
#ifdef WEAK_EVERY_ACCEPT_COMMITS
       :: store(log)
#endif
       :: log == KEY && IS_QUORUM(heard) -> store(log); holders = 1 << r
       :: true
       fi;
       r = 0 }
  :: atomic { IS_QUORUM(heard) -> heard = holders; holders = 0; break }
  od;
  do
  :: atomic { !IS_QUORUM(heard) -> nextReplica(); store(log); r = 0 }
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

proctype coordinator(byte client; byte own; byte ballot) {
  byte r, at, heard, holders, highest, value, seen, everywhere, knownBefore;
  bool isOtherOpen, haveDifferentLogs, mayPredateCommit;

#ifdef WEAK_A_KEPT_PROMISE_REPLACES_THE_PREPARE
  /* As in CASPaxos: the lowest ballot was promised earlier, and the coordinator has cached the key. */
  if :: ballot == 2 -> goto decide :: else fi;
#endif
again:
  prepare(own);
#ifndef WEAK_AN_UNCOMMITTED_UPDATE_IS_DROPPED
  if :: !INCLUDES(everywhere, value) -> acceptAndCommit(own); startOver() :: else fi;
#endif
#ifndef WEAK_A_PROMISE_MAY_PREDATE_THE_COMMIT
  if :: mayPredateCommit -> startOver() :: else fi;
#endif
#if defined(BESIDE_RECORD) && !defined(WEAK_THE_OTHER_LOG_IS_IGNORED)
  if :: atomic { isOtherOpen -> ballot = ballot + 16; value = 0 }; /* Settle the other log. */
       prepare(RECORD - own);
       acceptAndCommit(RECORD - own);
       atomic { ballot = ballot - 16; seen = seen | value }
  :: else fi;
#endif
decide:
  atomic { value = seen | client; seen = 0; everywhere = 0; isOtherOpen = false };
  acceptAndCommit(own);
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
    run coordinator(1, KEY, 2);
#ifdef BESIDE_RECORD
    run coordinator(2, RECORD, 4)
#else
    run coordinator(2, KEY, 4)
#endif
  }
}
