/*
 * A hash's TTL is stored only in its header: a majority shows a field exactly when Redis would.
 *
 * The model follows one field. The key's log orders the updates, and each begins once a majority has the one before it.
 * Replicas store an update at any time or never, and repair copies the header and the field separately.
 * Another field, which is not modelled, keeps the hash from becoming empty.
 *
 * It assumes that the clocks agree, and stand still during an update.
 * Each WEAK_ name takes one rule away; "check" expects a counterexample then.
 */
#define REPLICAS 3
#include "sets.pml"

#define UPDATES 4
#define END_OF_TIME 2
#define NEVER 9

/* What each update has written, by its number, which is also its version. */
byte hashTtl[UPDATES + 1] = NEVER, covers[UPDATES + 1], clearedAt[UPDATES + 1];
byte valueVersion[UPDATES + 1], fieldTtl[UPDATES + 1]; /* A tombstone has the value version 0. */
byte latest, now;

byte header[REPLICAS], field[REPLICAS]; /* The update whose record each replica has. */
byte committed = ALL;                   /* The replicas that have stored the latest update. */
bool wasSwept;

/* Redis: when the hash and the field expire, and whether the field was there before the latest update. */
byte redisHashTtl = NEVER, redisFieldTtl;
bool wasLive;
#define REDIS_LIVE (redisFieldTtl > now && redisHashTtl > now)

/* MapState */
#define HIDDEN_UP_TO(h) (hashTtl[h] <= now -> covers[h] : clearedAt[h])
#define LIVE(h, f) (valueVersion[f] > HIDDEN_UP_TO(h) && fieldTtl[f] > now && !wasSwept)
#define MAX(a, b) (a > b -> a : b)
#define READ(a, b) LIVE(MAX(header[a], header[b]), MAX(field[a], field[b]))
#define IS_RIGHT(a, b) (READ(a, b) == REDIS_LIVE || (!IS_MAJORITY(committed) && READ(a, b) == wasLive))

/* Every update first turns an expiry into a delete: MapState.at */
inline begin() {
  wasLive = REDIS_LIVE;
  if
  :: redisHashTtl <= now -> redisHashTtl = NEVER; redisFieldTtl = 0
  :: else
  fi;
  latest++;
  committed = 0;
  hashTtl[latest] = (hashTtl[latest - 1] <= now -> NEVER : hashTtl[latest - 1]);
  covers[latest] = latest;
#ifdef WEAK_EXPIRY_IS_NOT_DECIDED
  clearedAt[latest] = clearedAt[latest - 1];
#else
  clearedAt[latest] = HIDDEN_UP_TO(latest - 1);
#endif
  valueVersion[latest] = valueVersion[latest - 1];
  fieldTtl[latest] = fieldTtl[latest - 1]
}

inline put(ttl) {
  valueVersion[latest] = latest;
  fieldTtl[latest] = ttl;
  redisFieldTtl = ttl
}

/* KeyWrites.setHeader: no field is rewritten. */
inline expire(ttl) {
  hashTtl[latest] = ttl;
  redisHashTtl = ttl
}

inline purge() {
  valueVersion[latest] = (valueVersion[latest] > clearedAt[latest] -> valueVersion[latest] : 0);
#ifdef WEAK_PURGE_ALSO_DELETES_THE_HEADER
  clearedAt[latest] = 0
#endif
}

active proctype coordinator() {
end:
  do
  :: atomic {
      IS_MAJORITY(committed) && latest < UPDATES ->
      begin();
      if
      :: put(NEVER)
      :: put(now + 1)
      :: expire(now + 1)
      :: expire(now + 2)
      :: expire(NEVER)
      :: clearedAt[latest] = latest; hashTtl[latest] = NEVER; redisHashTtl = NEVER; redisFieldTtl = 0
      :: purge()
      fi
    }
  :: d_step { IS_MAJORITY(committed) && now < END_OF_TIME -> now++ }
  :: assert(IS_RIGHT(0, 1) && IS_RIGHT(0, 2) && IS_RIGHT(1, 2))
  od
}

#define SELF (_pid - 1)
#define NEXT (_pid % REPLICAS)

active [REPLICAS] proctype replica() {
end:
  do
  :: d_step { header[SELF] = latest; field[SELF] = latest; committed = committed | ONLY(SELF) }
  :: d_step { header[NEXT] > header[SELF] -> header[SELF] = header[NEXT] }
  :: d_step { field[NEXT] > field[SELF] -> field[SELF] = field[NEXT] }
#ifdef WEAK_REPLICAS_DELETE_BY_THEIR_OWN_HEADER
  :: d_step { hashTtl[header[SELF]] <= now && valueVersion[latest] <= covers[header[SELF]] && latest == UPDATES -> wasSwept = true }
#endif
  od
}
