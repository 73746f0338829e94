package network.wcn.gateway.scheduler;

/** How much a script may use. It begins in the first lane, and starts over in a later one. */
enum Lane {
  /** Costs about as much as a plain command, and runs like one: at once, on the caller's thread. */
  INLINE,

  /** Needs at most one time slice on a script thread. */
  SHORT,

  /** Needs several time slices. Each user runs one such script at a time. */
  LONG,

  /**
   * Needs several time slices, and timed out in its last long run. Such scripts queue separately,
   * so that they do not delay other long scripts of the same user.
   */
  RUNAWAY,

  /** Needs much memory. The gateway runs one such script at a time. */
  LARGE
}
