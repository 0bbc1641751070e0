/** The mark of a run (docs/simulation.md#marks). Results, previews and the tables of failures all get it here. */

/** What keeps a run from being green, the most serious first. */
export const allConcerns = [
  'data_loss',
  'refused',
  'administrator',
  'untested',
  'failed_move',
  'beside_machines',
  'without_host',
  'down_at_start',
  'cut_short',
  'failed_expectation',
  'lucky_vote',
  'exceeded_rto',
  'ignored_value',
] as const;

export type Concern = (typeof allConcerns)[number];

export type Mark = 'green' | 'amber' | 'red';

/** `staysDown`: a service, an application or the cluster is down at the end. */
export function markOf(staysDown: boolean, concerns: readonly Concern[]): Mark {
  if (staysDown) return 'red';
  return concerns.length > 0 ? 'amber' : 'green';
}
