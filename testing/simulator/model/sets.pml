/* Sets of replicas, as bits of a byte. */
#define ONLY(r) (1 << (r))
#define HAS(set, r) (((set) >> (r)) & 1)
#define SIZE(set) (HAS(set, 0) + HAS(set, 1) + HAS(set, 2) + HAS(set, 3) + HAS(set, 4) + HAS(set, 5) + HAS(set, 6) + HAS(set, 7))

/* The replicas of a shard, from 0 on. */
#ifndef REPLICAS
#define REPLICAS 5
#endif
#define ALL (ONLY(REPLICAS) - 1)
#define MAJORITY (REPLICAS / 2 + 1)
#define IS_MAJORITY(set) (SIZE(set) >= MAJORITY)

/* Sets "chosen" to any subset of "set", which is one of ALL. */
inline chooseSubset(chosen, set) {
  select(chosen : 0 .. ALL);
  chosen = chosen & (set)
}

/* How far a write or a deletion has come. One that has failed is never acknowledged. */
mtype:progress = { notBegun, running, acknowledged, failed }
