/** Why a failure in a table is not green, in a few words. The result of its run has the details. */
import type { Concern } from '../../analysis/result/concerns';

export const concernRemarks: Readonly<Record<Concern, string>> = {
  data_loss: 'may lose data',
  refused: 'action refused',
  administrator: 'manual steps',
  untested: 'not all tested',
  failed_move: 'move fails',
  beside_machines: 'service stops',
  down_at_start: 'late first start',
  cut_short: 'run incomplete',
  failed_expectation: 'not as expected',
  lucky_vote: 'only by chance',
  exceeded_rto: 'above RTO',
};
