/*
 * Deleted stays deleted, and the vote that ensures it loses no acknowledged write.
 *
 * One value is written to five replicas and may be deleted. Replicas forget the tombstone after a day. Reads repair,
 * disks are lost and refilled, and any message may be late or lost.
 *
 * The model assumes that no message is under way for an hour, that a read sees its replicas at one instant, and that no
 * refill overlaps the write or the deletion. Each WEAK_ name takes one rule away; "check" expects a counterexample then.
 */
#include "sets.pml"

mtype:progress write = running;
mtype:progress deletion = notBegun;
bool isOld;          /* The value is 23 hours old: OldValues.isOldValue. */
bool isForgettable;  /* The tombstone is 24 hours old: Retention.verdictOn. */

byte values;         /* Replicas that hold the value. */
byte tombstones;     /* Replicas that hold a tombstone. It beats the value. */
byte lost;           /* The replica that has lost its disk, if any. */
byte missed;         /* Replicas that had no tombstone when the deletion was acknowledged. */
bool isValueSent = true, isTombstoneSent; /* Then it may reach any replica, any number of times. */

#define IS_DELETED (deletion == acknowledged)
#define IS_STORED (write == acknowledged && deletion == notBegun)
#define IS_QUIET (write != running && deletion != running)

#ifdef WEAK_EMPTY_REPLICA_VOTES
#define VOTERS FIVE
#else
#define VOTERS (FIVE & ~lost)
#endif

#ifdef WEAK_OLD_VALUES_ARE_REPAIRED_WITHOUT_A_VOTE
#define WINS_THE_VOTE true
#elif defined(WEAK_SILENT_REPLICAS_COUNT_AS_HOLDERS)
#define WINS_THE_VOTE (!IS_MAJORITY(some & ~values))
#else
#define WINS_THE_VOTE IS_MAJORITY(some & values)
#endif

/* ShardCopy.minHolders, for a refill from the replicas "some". */
#ifdef WEAK_REFILL_WITHOUT_A_VOTE
#define MIN_HOLDERS 1
#elif defined(WEAK_REFILL_NEEDS_THREE_HOLDERS)
#define MIN_HOLDERS 3
#else
#define MIN_HOLDERS (SIZE(some) - 2)
#endif

inline storeValue(replicas) { values = (values | replicas) & ~tombstones }

inline storeTombstone(replicas) {
  tombstones = tombstones | replicas;
  values = values & ~tombstones
}

/* ReplicaState.resolve, for the answers of the replicas "some". */
inline read() {
  if
  :: (some & tombstones) != 0 ->
     assert(!IS_STORED);
     isTombstoneSent = true
  :: (some & tombstones) == 0 && (some & values) != 0 && (!isOld || WINS_THE_VOTE) ->
     assert(!IS_DELETED);
     isValueSent = true
  :: (some & tombstones) == 0 && IS_MAJORITY(some & ~values) && (isOld || (some & values) == 0) ->
     assert(!IS_STORED);
     isTombstoneSent = isTombstoneSent || (some & values) != 0 /* OldValues.removal */
  :: else /* Too few have answered to decide: the read fails. */
  fi
}

/* ShardCopy.toStore, for what the replicas "some" send. */
inline refill() {
  if
  :: (some & tombstones) != 0 -> storeTombstone(lost)
  :: (some & tombstones) == 0 && SIZE(some & values) >= (isOld -> MIN_HOLDERS : 1) -> storeValue(lost)
#ifdef WEAK_REFILL_WITHOUT_A_SWEEP
  :: else
#else
  :: else -> values = (isOld -> values & ~lost : values)
#endif
  fi;
  lost = 0
}

/* The limit of the guarantee: no majority has kept the value, lost its data or is silent during a copy. */
#define IS_WITHIN_LIMIT (!isForgettable || !IS_MAJORITY(missed | (FIVE & ~some)))

active proctype network() {
  byte some, one;
  do
  :: atomic {
       select(one : 0 .. 4);
       if
       :: isValueSent -> storeValue(ONLY(one))
       :: isTombstoneSent -> storeTombstone(ONLY(one))
       :: isForgettable -> tombstones = tombstones & ~ONLY(one)
       :: lost == 0 && IS_QUIET -> lost = ONLY(one); values = values & ~lost; tombstones = tombstones & ~lost
       :: else
       fi;
       one = 0
     }
  :: atomic {
       chooseSubset(some, VOTERS);
       if
       :: IS_MAJORITY(some) -> read()
       :: IS_MAJORITY(some & ~lost) && (some & lost) == 0 && lost != 0 && IS_QUIET && IS_WITHIN_LIMIT -> refill()
       :: else
       fi;
       some = 0
     }
  :: atomic { write == running && IS_MAJORITY(values) -> write = acknowledged }
  :: atomic { write == running -> write = failed }
  :: atomic { write != running && deletion == notBegun -> deletion = running; isTombstoneSent = true }
  :: atomic { deletion == running && IS_MAJORITY(tombstones) -> deletion = acknowledged; missed = FIVE & ~tombstones }
  :: atomic { deletion == running -> deletion = failed }
  :: atomic { write != running -> isOld = true }
  :: atomic {
       isOld && !isForgettable && deletion != notBegun && IS_QUIET ->
#ifndef WEAK_NO_HOUR_BETWEEN_OLD_AND_FORGOTTEN
       isValueSent = false;
#endif
       isForgettable = true
     }
  od
}
