/** Short texts about tiers and copies, for their rows in the side bar and their hovers. */

import type { Copy } from '../../model/copies';
import { formatDuration } from '../../model/duration';
import type { Tier } from '../../model/elements';
import { statesDisasterTarget, targetsOf, type Scope } from '../../model/tiers';

/** For example `RTO 15 min, RPO 0 s`, and the targets for a disaster if they differ. */
export function describeTier(tier: Tier): readonly string[] {
  const { rto } = tier.values;
  const describe = (scope: Scope): string => {
    const { rto_ms, rpo_ms } = targetsOf(tier, scope);
    return `RTO ${formatDuration(rto_ms)}, RPO ${formatDuration(rpo_ms)}`;
  };
  if (rto === undefined) return [];
  return [describe('component'), ...(statesDisasterTarget(tier) ? [`in a disaster ${describe('disaster')}`] : [])];
}

/** For example `to NAS every 12 h`. */
export function describeCopy({ values: { destination, interval } }: Copy): string {
  return `${destination ? `to ${destination.name} ` : ''}every ${formatDuration(interval)}`;
}
