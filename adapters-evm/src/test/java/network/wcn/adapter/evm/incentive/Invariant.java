package network.wcn.adapter.evm.incentive;

/** The promises of {@code docs/staking/open-network.md}, which no sequence of calls may break. */
enum Invariant {
  /** Without a vote, an account can call only the functions that {@link Rights} gives it. */
  ONLY_A_VOTE_GOVERNS,
  /** Only the staker can take tokens out of its lock, and the contract holds all locked tokens. */
  STAKE_IS_NEVER_SLASHED,
  /** Rewards leave only by claims: at most the maximum reward for each claimed epoch. */
  REWARDS_ARE_LIMITED,
  /** The network has five members, and as many as its settings demand. */
  MINIMUM_SIZE,
  /** Exactly the members and candidates are registered, each with its own staking account. */
  REGISTRY_MATCHES_ROSTER,
  /** In each epoch, an account's weight counts for one operator at most. */
  WEIGHT_COUNTS_ONCE,
  /** If all due reviews are made, the network grows only while every member has its stake. */
  GROWTH_NEEDS_STAKE,
  /** A newcomer is the earliest that has passed its probation, and has the minimum weight. */
  ADMISSION_IN_ORDER,
  /** The limits on newcomers per epoch and on unproven members hold. */
  NEWCOMERS_ARE_LIMITED,
  /** A member is removed only for a reason that is recorded and still true. */
  REMOVAL_HAS_A_REASON,
  /** Only its owner makes an operator leave, and only a vote expels one or lets it stay. */
  FINAL_EXITS_ARE_AUTHORIZED,
  /** A member has a grace period, and a backer that it finds in that time counts before the end. */
  GRACE_IS_USABLE,
  /** Short spells with stake do not give a member more than a probation and a week without it. */
  GRACE_IS_BOUNDED,
  /** After its probation, a candidate has a week without a pause in which to pass. */
  CANDIDATES_HAVE_A_WEEK,
  /** Only {@code advance} starts or aborts a migration, and it does what the Java rules predict. */
  CALLER_HAS_NO_INFLUENCE,
  /** After any change of a vote's outcome, half a voting period remains. */
  OUTCOME_CAN_BE_ANSWERED,
  /** Each account votes once, with its weight at the start of the vote. */
  VOTES_COUNT_ONCE,
  /** A proposal is executed only with quorum and majority, after the delay, before it expires. */
  EXECUTION_NEEDS_A_VOTE,
  /** Nobody but its proposer cancels a proposal. */
  ONLY_PROPOSERS_CANCEL;

  /** Collects the invariants that a sequence breaks. */
  @FunctionalInterface
  interface Checker {
    void check(Invariant invariant, boolean holds);
  }
}
