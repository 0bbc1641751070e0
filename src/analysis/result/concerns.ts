/** What can go wrong in a run beside a lasting outage (docs/simulation.md#marks). */

/** The most serious first. */
export const allConcerns = [
  'data_loss',
  'refused',
  'administrator',
  'untested',
  'failed_move',
  'beside_machines',
  'down_at_start',
  'cut_short',
  'failed_expectation',
  'lucky_vote',
  'exceeded_rto',
] as const;

export type Concern = (typeof allConcerns)[number];
