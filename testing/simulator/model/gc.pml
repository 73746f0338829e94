/*
 * Tombstone GC by evidence: a deleted value stays deleted and a written one stays, even if one replica has missed the
 * delete or the write for any length of time, and another one loses its disk.
 *
 * Either three replicas hold an old value and a majority acknowledges its deletion, or a majority acknowledges the value.
 * A replica may fail to store what it fetches. There is no clock: every step can happen at any time. Unlike deletion.pml,
 * which covers replicas that give no evidence, this model puts no limit on the rebuild.
 *
 * It assumes that one disk is lost. Each WEAK_ name takes one rule away; "check" expects a counterexample then.
 */
#define REPLICAS 3
#include "sets.pml"

byte values;              /* Replicas that hold the value. */
byte tombstones;          /* Replicas that hold its tombstone. */
byte purged;              /* Replicas that may have purged it: GcState.forgottenBySeconds. */
byte confirmed[REPLICAS]; /* The peers that each replica knows to have had the tombstone. */
byte fetched[REPLICAS];   /* The peers from which each replica has fetched everything. */
byte givenUp[REPLICAS];   /* The peers that each replica no longer waits for. */
byte lost;                /* The replica that is being rebuilt. */
bool wasLost, isDeleted;

/* RepairHistory.tombstoneSeconds */
#ifdef WEAK_GC_BY_TIMEOUT
#define MAY_PURGE true
#elif defined(WEAK_GC_WAITS_FOR_A_MAJORITY)
#define MAY_PURGE IS_MAJORITY(ONLY(self) | confirmed[self])
#else
#define MAY_PURGE ((ONLY(self) | confirmed[self] | givenUp[self]) == ALL)
#endif

/* RecordRepair.needOf */
#ifdef WEAK_REPAIR_COPIES_OLD_VALUES
#define MAY_COPY_VALUE true
#else
#define MAY_COPY_VALUE (!HAS(purged, self))
#endif

/* RepairHistory.with */
#ifdef WEAK_ROUNDS_NEED_NO_FETCH
#define IN_SYNC confirmed[self]
#else
#define IN_SYNC (confirmed[self] & fetched[self])
#endif

/* RepairReply.Status.vouchedSeconds, and ShardCopy */
#ifdef WEAK_REBUILD_TRUSTS_GIVEN_UP_REPLICAS
#define VOUCHES(replica) false
#elif defined(WEAK_REPLICAS_VOUCH_WITHOUT_A_FETCH)
#define VOUCHES(replica) HAS(purged & ~values & ~lost, replica)
#else
#define VOUCHES(replica) \
  (HAS(purged & ~values & ~lost, replica) && givenUp[replica] != 0 && IS_MAJORITY(ONLY(replica) | fetched[replica]))
#endif

inline storeTombstone() { tombstones = tombstones | ONLY(self); values = values & ~tombstones }
inline storeValue() { values = (values | ONLY(self)) & ~tombstones }

/* RepairSession, of the replica "self" with "peer". */
inline repair() {
  if
  :: HAS(tombstones, peer) -> storeTombstone()
  :: HAS(values, peer) && MAY_COPY_VALUE -> storeValue()
  :: (!HAS(tombstones, peer) || HAS(tombstones | purged, self)) && (!HAS(values, peer) || HAS(values | tombstones, self)) ->
     fetched[self] = fetched[self] | ONLY(peer)
  :: (HAS(tombstones, self) && HAS(tombstones | purged, peer) && !HAS(values, peer)) ||
     (!isDeleted && (HAS(values, peer) || !HAS(values, self))) ->
     confirmed[self] = confirmed[self] | ONLY(peer);
     givenUp[self] = givenUp[self] & ~ONLY(peer)
  :: else
  fi
}

inline loseDisk() {
  lost = ONLY(self); wasLost = true;
  values = values & ~lost; tombstones = tombstones & ~lost;
  confirmed[self] = 0; fetched[self] = 0; givenUp[self] = 0
}

/* With three replicas, a rebuild reads both others, and one holder of a value is enough. */
inline rebuild() {
  if
  :: tombstones != 0 -> storeTombstone()
  :: tombstones == 0 && values != 0 && !VOUCHES(0) && !VOUCHES(1) && !VOUCHES(2) -> storeValue()
  :: else
  fi;
  purged = purged | lost; lost = 0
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
       :: self != peer && !HAS(lost, self) && !HAS(lost, peer) -> repair()
       :: self != peer && IS_MAJORITY(ONLY(self) | IN_SYNC) && !HAS(confirmed[self], peer) ->
          givenUp[self] = givenUp[self] | ONLY(peer)
       :: (HAS(tombstones, self) || !isDeleted) && MAY_PURGE -> tombstones = tombstones & ~ONLY(self); purged = purged | ONLY(self)
       :: !wasLost -> loseDisk()
       :: HAS(lost, self) -> rebuild()
       :: else
       fi;
       /* A read returns an old value only if a majority holds it. */
       assert((isDeleted -> !IS_MAJORITY(values) : IS_MAJORITY(values | lost)));
       self = 0; peer = 0
     }
  od
}
