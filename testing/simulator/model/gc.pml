/*
 * Only a tombstone deletes, and GC waits for every replica: docs/internals/consistency.md#deletes-and-tombstone-gc.
 *
 * Either three replicas hold an old value and a majority acknowledges its delete, or a majority acknowledges the value.
 * The third replica may miss that for any length of time. One disk is emptied or restored from an old backup.
 * There is no clock: every step can happen at any time.
 *
 * It assumes that a read or a rebuild sees its replicas at one instant.
 * Each WEAK_ name takes one rule away; "check" expects a counterexample then.
 */
#define REPLICAS 3
#include "sets.pml"

byte values;              /* Replicas that hold the value. */
byte tombstones;          /* Replicas that hold its tombstone. */
byte purged;              /* Replicas that have purged it. */
byte confirmed[REPLICAS]; /* The peers that each replica knows to have had the tombstone. */
byte lost;                /* The replica that waits for its rebuild. */
bool wasLost, isDeleted;

/* RepairHistory.tombstoneSeconds */
#ifdef WEAK_GC_GIVES_UP_A_REPLICA
#define MAY_PURGE IS_MAJORITY(ONLY(self) | confirmed[self])
#else
#define MAY_PURGE ((ONLY(self) | confirmed[self]) == ALL)
#endif

/* Replica */
#ifdef WEAK_A_REPLICA_ANSWERS_AFTER_A_LOSS
#define ANSWERS(quorum) true
#else
#define ANSWERS(quorum) ((quorum & lost) == 0)
#endif

/* MergingRead: the highest copy wins. */
#define IS_RIGHT(quorum) (!ANSWERS(quorum) || ((values & quorum) != 0 && (tombstones & quorum) == 0) != isDeleted)

/* Merges the copies of "sources" into that of the replica "self". */
inline fetch(sources) {
  tombstones = tombstones | ((tombstones & (sources)) != 0 -> ONLY(self) : 0);
  values = (values | ((values & (sources)) != 0 -> ONLY(self) : 0)) & ~tombstones
}

inline loseDisk() {
  lost = ONLY(self); wasLost = true; confirmed[self] = 0;
  tombstones = tombstones & ~lost; purged = purged & ~lost;
  if :: values = values & ~lost :: values = values | lost fi
}

/* ShardCopy. With three replicas, a complete majority is both others. */
inline rebuild() {
  fetch(ALL & ~lost);
#ifndef WEAK_A_REBUILD_KEEPS_WHAT_NO_SOURCE_HAS
  if :: values == lost -> values = 0; tombstones = tombstones | lost :: else fi;
#endif
  lost = 0
}

active proctype network() {
  byte self, peer;
  atomic {
    chooseSubset(values, ALL);
    isDeleted = !IS_MAJORITY(values);
    tombstones = (isDeleted -> ALL & ~values : 0)
  }
  do
  :: atomic {
       select(self : 0 .. REPLICAS - 1);
       select(peer : 0 .. REPLICAS - 1);
       if
       :: !HAS(lost, self) && !HAS(lost, peer) -> fetch(ONLY(peer)) /* RepairSession */
       :: !HAS(lost, self) && HAS(tombstones | purged, peer) && !HAS(values, peer) -> confirmed[self] = confirmed[self] | ONLY(peer)
       :: HAS(tombstones, self) && MAY_PURGE -> tombstones = tombstones & ~ONLY(self); purged = purged | ONLY(self)
       :: !wasLost -> loseDisk()
       :: HAS(lost, self) -> rebuild()
       :: else
       fi;
       assert(IS_RIGHT(3) && IS_RIGHT(5) && IS_RIGHT(6));
       self = 0; peer = 0
     }
  od
}
