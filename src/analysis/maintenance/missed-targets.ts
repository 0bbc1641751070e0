/** Holds the outages of a maintenance plan to the RTO for the failure of a component. */
import type { Cluster } from '../../model/cluster';
import { tierHoldersOf, type TierHolder } from '../../model/tiers';
import { applicationsOffByDesign } from '../../run/applications';
import { longestOutage } from '../../run/joined-outages';
import type { Run } from '../../run/trace';
import { causedOutagesIn } from '../failures/caused-outages';
import { missedRtoOf } from '../failures/scope';

export interface MissedRto extends Pick<TierHolder, 'kind' | 'name'> {
  /** Its longest outage; Infinity if it stays down. */
  readonly ms: number;
  readonly rto_ms: number;
}

/** Returns what one outage of a plan keeps down for longer than its RTO, applications first. */
export function missedRtosIn(cluster: Cluster, run: Run, atRest: Run): readonly MissedRto[] {
  const outagesOf = causedOutagesIn(cluster, run, atRest);
  return [...tierHoldersOf(cluster).keys()].flatMap((holder) => {
    if (holder.kind === 'application' && applicationsOffByDesign(cluster).has(holder.name)) return [];
    const ms = longestOutage(outagesOf(holder));
    const rto_ms = missedRtoOf(cluster, holder, 'component', ms);
    return rto_ms === undefined ? [] : { kind: holder.kind, name: holder.name, ms, rto_ms };
  });
}
