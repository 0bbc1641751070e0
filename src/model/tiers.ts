/** Tiers: who has one, and the targets that it sets. */
import { clusterBlocks } from '../language/schema/cluster';
import { present } from '../util/arrays';
import { membersBehind } from './applications';
import type { Cluster } from './cluster';
import { type DataOwner, dataOwnersOf, roleOfOwner } from './copies';
import type { Application, Tier } from './elements';
import { isAssumed } from './stated';

/** The two classes of failures, each with its own targets. */
export const scopes = ['component', 'disaster'] as const;
export type Scope = (typeof scopes)[number];

/** What can be held to targets. A role with virtual machines passes its tier on to them. */
export type TierHolder = Application | DataOwner;

/** The longest downtime, and the longest period whose data may be lost. */
export interface Targets {
  readonly rto_ms: number;
  readonly rpo_ms: number;
}

export function tierOf(cluster: Cluster, holder: TierHolder): Tier | undefined {
  const role = holder.kind === 'application' ? undefined : roleOfOwner(cluster, holder);
  return cluster.tiers.get((holder.values.tier ?? role?.values.tier)?.key);
}

/** Returns everything that has a tier, applications first. */
export function tierHoldersOf(cluster: Cluster): ReadonlyMap<TierHolder, Tier> {
  const all = cluster.tiers.all.length === 0 ? [] : [...cluster.applications.all, ...dataOwnersOf(cluster)];
  return new Map(all.flatMap((holder) => present(tierOf(cluster, holder)).map((tier) => [holder, tier] as const)));
}

/** Returns what no target covers: it has no tier, and nothing with a tier needs it. */
export function ownersWithoutTarget(cluster: Cluster): readonly DataOwner[] {
  const covered = new Set([...tierHoldersOf(cluster).keys()].flatMap((holder) => [...membersBehind(cluster, holder)]));
  return dataOwnersOf(cluster).filter((owner) => !covered.has(owner));
}

/** Returns the attribute that sets a target: those of a disaster default to the others. */
export function targetAttribute({ values }: Tier, scope: Scope, target: 'rto' | 'rpo') {
  const own = `disaster_${target}` as const;
  return scope === 'disaster' && values[own] !== undefined ? own : target;
}

/** Targets that an import has made up are not extended to disasters, because they would demand backups that nobody has asked for. */
export function hasTargets(tier: Tier, scope: Scope): boolean {
  return scope === 'component' || statesDisasterTarget(tier) || !isAssumed(tier, 'rto');
}

export function statesDisasterTarget({ values }: Tier): boolean {
  return (values.disaster_rto ?? values.disaster_rpo) !== undefined;
}

/** A target that the tier does not have is endless. */
export function targetsOf(tier: Tier, scope: Scope): Targets {
  const valueOf = (target: 'rto' | 'rpo'): number =>
    hasTargets(tier, scope) ? (tier.values[targetAttribute(tier, scope, target)] ?? 0) : Infinity;
  return { rto_ms: valueOf('rto'), rpo_ms: valueOf('rpo') };
}

/** Returns the time from a failure until an administrator acts, in ms. */
export function reactionTimeOf({ settings }: Cluster): number {
  return settings?.values.reaction_time ?? clusterBlocks.cluster.attributes.reaction_time.default;
}
