/** How old the data of an outdated replica is. */
import { formatRounded } from '../../model/duration';
import type { ForcedFailover } from '../../simulation/cluster/interventions';

/** Returns `became outdated 10 s into the run, 5 h before the primary was lost`. */
export function describeOutdated({ of, outdatedSince_ms = 0, primaryLost_ms = 0 }: ForcedFailover): string {
  if (outdatedSince_ms === 0) return 'became outdated before the run began';
  const since = `became outdated ${formatRounded(outdatedSince_ms)} into the run`;
  const gap_ms = primaryLost_ms - outdatedSince_ms;
  return gap_ms > 0
    ? `${since}, ${formatRounded(gap_ms)} before the ${of === 'disk' ? 'source' : 'primary'} was lost`
    : since;
}
