/** Counts the work of the simulation. Unlike time, the counts are the same on every computer, so tests can assert on them. */

/** The totals of this thread. No answer depends on them. */
export const work = {
  /** Starts of a cluster that were computed. All runs of a design share one. */
  starts: 0,
  runs: 0,
  events: 0,
};
