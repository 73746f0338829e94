/*
 * Compare-and-set beside plain writes: docs/internals/compare-and-set.md#plain-writes.
 *
 * Two increments, a set or delete, and a TTL change race on three replicas. A plain write takes its
 * version first and reaches each replica at any later time, so its client may be near or distant.
 * conditional.pml shows that decisions form one chain, so a decision is one step here. With REFERENCE,
 * replica 2 keeps one version, casts no votes, and no plain write races with the increments.
 */
#define MAX(a, b) (a > b -> a : b)
#define LOG 3
#define SEEN 4
#define PLAIN 10 /* Values from here on descend from the set; a delete is a set of "absent". */

#ifdef WEAK_THE_REFERENCE_IS_IGNORED
#define REFERENCE
#endif

/* By replica; then the log's write, and the result of a read. */
byte value[5], valueAt[5], ttlAt[5];
byte clock = 10, applied, running = 3;
bool isAcknowledged;

inline merge(to, newValue, newValueAt, newTtlAt) {
  ttlAt[to] = MAX(ttlAt[to], newTtlAt);
  if :: newValueAt > valueAt[to] -> value[to] = newValue; valueAt[to] = newValueAt :: else fi;
#ifdef REFERENCE
  valueAt[2] = ttlAt[2]
#endif
}
#define COPY(to, from) merge(to, value[from], valueAt[from], ttlAt[from])

/* A quorum read, with read repair. */
inline read(a, b) {
  valueAt[SEEN] = 0; ttlAt[SEEN] = 0;
  COPY(SEEN, a); COPY(SEEN, b); COPY(a, SEEN); COPY(b, SEEN)
}

inline readAny() { if :: read(0, 1) :: read(0, 2) :: read(1, 2) fi }

proctype plain(bool setsValue) {
  byte version, r, sent, count;
  atomic { clock = clock + 10; version = clock };
  do
  :: atomic { count < 3 ->
       if :: !(sent & 1) -> r = 0 :: !(sent & 2) -> r = 1 :: !(sent & 4) -> r = 2 fi;
       merge(r, PLAIN, setsValue * version, version);
       sent = sent | (1 << r); count++; r = 0;
       isAcknowledged = isAcknowledged || (setsValue && count == 2) }
  :: else -> break
  od;
  running--
}

proctype increments() {
  byte token;
  do
  :: applied < 2 ->
     atomic {
#ifdef REFERENCE
       read(0, 1);
#else
       readAny();
#endif
       COPY(LOG, SEEN);
       assert(!isAcknowledged || value[LOG] >= PLAIN);
       value[LOG]++; valueAt[LOG]++;
#ifdef WEAK_ONLY_THE_VALUE_GETS_A_VERSION
       ttlAt[LOG] = MAX(ttlAt[LOG], valueAt[LOG]);
#else
       ttlAt[LOG]++;
#endif
#if defined(WEAK_THE_VALUE_FOLLOWS_THE_TTL) || (defined(REFERENCE) && !defined(WEAK_THE_REFERENCE_IS_IGNORED))
       valueAt[LOG] = ttlAt[LOG];
#endif
       assert(ttlAt[LOG] > token); token = ttlAt[LOG] };
     atomic { COPY(0, LOG) };
     atomic { if :: COPY(1, LOG) :: COPY(2, LOG) fi; applied++ }
  :: else -> break
  od;
  running--
}

init {
  atomic { merge(0, 0, 10, 10); merge(1, 0, 10, 10); merge(2, 0, 10, 10); run plain(false) };
#ifdef REFERENCE
  running == 2;
#else
  run plain(true);
#endif
  run increments();
  atomic { /* At any time, a read shows every acknowledged write. */
    readAny();
    assert(value[SEEN] >= (isAcknowledged -> PLAIN : applied)) }
}
