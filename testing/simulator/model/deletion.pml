/*
 * Deleted stays deleted, and the vote that ensures it loses no acknowledged write.
 *
 * One value is written to the replicas and may be deleted. Replicas forget the tombstone after a day. Reads repair,
 * and any message may be late or lost. Any number of disks are emptied, copied or restored, and then refilled. Replicas that
 * were off have forgotten nothing since.
 *
 * The model assumes that no message is under way for an hour, that a read sees its replicas at one instant, and that no
 * refill overlaps the write or the deletion. Each WEAK_ name takes one rule away; "check" expects a counterexample then.
 */
/* Outages have too many states with five replicas, so those variants have three. With five, one disk is lost at a time. */
#if defined(WEAK_PAUSED_REPLICAS_FORGET) || defined(WEAK_INCOMPLETE_REPLICAS_ARE_NOT_READ) || defined(WEAK_SILENT_REPLICAS_ARE_NOT_AWAITED)
#define OUTAGES
#endif
#ifdef OUTAGES
#define REPLICAS 3
#define MAY_LOSE_DISK true
#define MAY_PAUSE (ALL & ~lost)
#else
#define MAY_LOSE_DISK (lost == 0)
#define MAY_PAUSE 0
#endif
#include "sets.pml"

mtype:progress write = running;
mtype:progress deletion = notBegun;
bool isOld;          /* The value is 23 hours old: OldValues.isOldValue. */
bool isForgettable;  /* The tombstone is 24 hours old: Retention.verdictOn. */

byte values;         /* Replicas that hold the value. */
byte tombstones;     /* Replicas that hold a tombstone. It beats the value. */
byte lost;           /* Replicas that may lack what they acknowledged, and may still hold something. */
byte paused;         /* Replicas that were off since before the value was old: GcClock. */
bool isGone;         /* At some time no disk held the value. */
bool mayComeBack;    /* A refill has found no complete majority, and has kept everything. */
byte missed;         /* Replicas that had no tombstone when the deletion was acknowledged. */
bool isValueSent = true, isTombstoneSent; /* Then it may reach any replica, any number of times. */

#define IS_DELETED (deletion == acknowledged && !mayComeBack)
#define IS_STORED (write == acknowledged && deletion == notBegun && !isGone)
#define IS_QUIET (write != running && deletion != running)

#ifdef WEAK_EMPTY_REPLICA_VOTES
#define VOTERS ALL
#else
#define VOTERS (ALL & ~lost)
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
#define MIN_HOLDERS (SIZE(some) - MAJORITY + 1)
#endif

/* PausedReplicas.forgottenByMajority */
#define IS_STILL_YOUNG (!isOld || IS_MAJORITY(some & (values | paused)))

#ifdef WEAK_PAUSED_REPLICAS_FORGET
#define MAY_FORGET(replica) isForgettable
#else
#define MAY_FORGET(replica) (isForgettable && !HAS(paused, replica))
#endif

/* TransferTask.unread: whom a refill reads that finds no complete majority. */
#ifdef WEAK_INCOMPLETE_REPLICAS_ARE_NOT_READ
#define ALL_READ ((ALL & ~lost) | self)
#elif defined(WEAK_SILENT_REPLICAS_ARE_NOT_AWAITED)
#define ALL_READ (some | lost)
#else
#define ALL_READ ALL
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
  :: (some & tombstones) == 0 && (some & values) != 0 && (IS_STILL_YOUNG || WINS_THE_VOTE) ->
     assert(!IS_DELETED);
     isValueSent = true
  :: (some & tombstones) == 0 && IS_MAJORITY(some & ~values) && (!IS_STILL_YOUNG || (some & values) == 0) ->
     assert(!IS_STORED);
     isTombstoneSent = isTombstoneSent || (some & values) != 0 /* OldValues.removal */
  :: else /* Too few have answered to decide: the read fails. */
  fi
}

/* ShardCopy.toStore in the replica "self", for what the complete replicas "some" send. */
inline refill() {
  if
  :: (some & tombstones) != 0 -> storeTombstone(self)
  :: (some & tombstones) == 0 && SIZE(some & values) >= (isOld -> MIN_HOLDERS : 1) -> storeValue(self)
#ifdef WEAK_REFILL_WITHOUT_A_SWEEP
  :: else
#else
  :: else -> values = (isOld -> values & ~self : values)
#endif
  fi;
  lost = lost & ~self
}

/* The same for partial copies of all replicas: no vote, and nothing is removed. */
inline refillFromAll() {
  if
  :: (ALL_READ & tombstones) != 0 -> storeTombstone(self)
  :: (ALL_READ & tombstones) == 0 && (ALL_READ & values) != 0 -> storeValue(self)
  :: else
  fi;
  mayComeBack = true;
  lost = lost & ~self
}

/* A disk is copied, emptied, or restored from a backup that has the value. */
inline loseDisk(replica) {
  if
  :: skip
  :: values = values & ~replica; tombstones = tombstones & ~replica
  :: values = values | replica; tombstones = tombstones & ~replica
  fi;
  lost = lost | replica;
  paused = paused & ~replica;
  isGone = isGone || values == 0
}

/* The limit of the guarantee: no majority has kept the value, lost its data or is silent during a copy. */
#define IS_WITHIN_LIMIT (!isForgettable || !IS_MAJORITY(missed | (ALL & ~some)))

active proctype network() {
  byte some, one, self;
  do
  :: atomic {
       select(one : 0 .. REPLICAS - 1);
       if
       :: isValueSent -> storeValue(ONLY(one))
       :: isTombstoneSent -> storeTombstone(ONLY(one))
       :: MAY_FORGET(one) -> tombstones = tombstones & ~ONLY(one)
       :: MAY_LOSE_DISK && IS_QUIET -> loseDisk(ONLY(one))
       :: paused = paused & ~ONLY(one)
       :: else
       fi;
       one = 0
     }
  :: atomic {
       chooseSubset(some, VOTERS);
       self = lost & -lost; /* The replicas are alike, so the first that is lost stands for any. */
       if
       :: IS_MAJORITY(some) -> read()
       :: IS_MAJORITY(some) && (some & lost) == 0 && lost != 0 && IS_QUIET && IS_WITHIN_LIMIT -> refill()
       :: lost != 0 && IS_QUIET -> refillFromAll()
       :: else
       fi;
       some = 0; self = 0
     }
  :: atomic { write == running && IS_MAJORITY(values) -> write = acknowledged }
  :: atomic { write == running -> write = failed }
  :: atomic { write != running && deletion == notBegun -> deletion = running; isTombstoneSent = true }
  :: atomic { deletion == running && IS_MAJORITY(tombstones) -> deletion = acknowledged; missed = ALL & ~tombstones }
  :: atomic { deletion == running -> deletion = failed }
  :: atomic { write != running && !isOld -> isOld = true; chooseSubset(paused, MAY_PAUSE) }
  :: atomic {
       isOld && !isForgettable && deletion != notBegun && IS_QUIET ->
#ifndef WEAK_NO_HOUR_BETWEEN_OLD_AND_FORGOTTEN
       isValueSent = false;
#endif
       isForgettable = true
     }
  od
}
