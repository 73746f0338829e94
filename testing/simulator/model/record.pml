/*
 * A record travels whole: docs/internals/consistency.md#quorums.
 *
 * Two of three replicas have a value with a short TTL. A renewal races with a set or a delete, which may reach only one
 * replica, at any time. After the renewal the short TTL passes, GC drops expired payloads anywhere, and a client reads twice.
 *
 * It assumes that the clocks agree, and that the renewal ends before the short TTL does.
 * Each WEAK_ name takes one rule away; "check" expects a counterexample then.
 */
#define REPLICAS 3
#include "sets.pml"

/* Versions. Only a record whose TTL has the version RENEWAL outlives the short TTL. */
#define FIRST 1
#define WRITE 2
#define RENEWAL 3

/* The records of the replicas, and then those that the renewal and the client have read. */
#define RENEWED 3
#define READ 4
byte valueAt[5], ttlAt[5];
bool hasPayload[5];
bool isLate, isWriteAcknowledged, wasAbsent;

#define IS_LIVE(r) (hasPayload[r] && (!isLate || ttlAt[r] == RENEWAL))

/* StoredRecord.merge */
inline merge(to, newValueAt, newTtlAt, newHasPayload) {
  if
#ifdef WEAK_VALUE_AND_TTL_MERGE_SEPARATELY
  :: newValueAt > valueAt[to] -> valueAt[to] = newValueAt; hasPayload[to] = newHasPayload
#else
  :: newValueAt > valueAt[to] || (newValueAt == valueAt[to] && newTtlAt > ttlAt[to]) ->
     valueAt[to] = newValueAt; ttlAt[to] = newTtlAt; hasPayload[to] = newHasPayload
#endif
  :: else -> hasPayload[to] = hasPayload[to] || (newHasPayload && newValueAt == valueAt[to] && newTtlAt >= ttlAt[to])
  fi;
#ifdef WEAK_VALUE_AND_TTL_MERGE_SEPARATELY
  ttlAt[to] = (newTtlAt > ttlAt[to] -> newTtlAt : ttlAt[to])
#endif
}
#define COPY(to, from) merge(to, valueAt[from], ttlAt[from], hasPayload[from])

inline chooseMajority() {
  atomic { select(a : 0 .. 2); if :: b = (a + 1) % 3 :: b = (a + 2) % 3 fi }
}

/* MergingRead */
inline read(result) {
  chooseMajority();
  atomic { valueAt[result] = 0; ttlAt[result] = 0; hasPayload[result] = false; COPY(result, a) };
  atomic { COPY(result, b) };
  atomic { COPY(a, result) };
  atomic { COPY(b, result) }
}

/* Renewal: the replica has the value that was read, or gets the whole record. */
inline renew(r) {
#ifdef WEAK_A_RENEWAL_NEEDS_NO_VALUE
  merge(r, valueAt[RENEWED], RENEWAL, (hasPayload[r] && valueAt[r] == valueAt[RENEWED]))
#else
  merge(r, valueAt[RENEWED], RENEWAL, true)
#endif
}

proctype writer(bool isSet) {
  byte a, b;
  chooseMajority();
  atomic { merge(a, WRITE, WRITE, isSet) };
  atomic { merge(b, WRITE, WRITE, isSet); isWriteAcknowledged = true }
}

/* Retention: what is left of an expired value has the same rank. */
proctype gc() {
end:
  do
  :: d_step { !IS_LIVE(0) -> hasPayload[0] = false }
  :: d_step { !IS_LIVE(1) -> hasPayload[1] = false }
  :: d_step { !IS_LIVE(2) -> hasPayload[2] = false }
  od
}

inline readAndCheck() {
  followsWrite = isWriteAcknowledged;
  read(READ);
  atomic {
    assert(IS_LIVE(READ) || !hasPayload[RENEWED] || valueAt[READ] > valueAt[RENEWED]); /* A renewed value is not lost. */
    assert(!followsWrite || valueAt[READ] == WRITE);                                   /* A replaced one does not return. */
    assert(!wasAbsent || !IS_LIVE(READ));                                              /* Nor does an expired one. */
    wasAbsent = !IS_LIVE(READ)
  }
}

init {
  byte a, b;
  bool followsWrite;
  atomic {
    merge(0, FIRST, FIRST, true); merge(1, FIRST, FIRST, true);
    if :: run writer(true) :: run writer(false) fi;
    run gc()
  };
  read(RENEWED); /* SetExpCoordination */
  if
  :: IS_LIVE(RENEWED) -> chooseMajority(); atomic { renew(a) }; atomic { renew(b) }
  :: else
  fi;
  atomic { isLate = true; a = 0; b = 0 };
  readAndCheck();
  readAndCheck()
}
