/** Finds the requirements that a change has lowered or removed, or has added without a way to test them. This needs no simulation. */
import { type Member, membersBehind } from '../../model/applications';
import type { Tier } from '../../model/elements';
import { requiredKinds } from '../../model/must-survive';
import type { AnyElement } from '../../model/stated';
import { isAssumed } from '../../model/stated';
import {
  ownersWithoutTarget,
  scopes,
  targetAttribute,
  targetsOf,
  type TierHolder,
  tierHoldersOf,
  tierOf,
} from '../../model/tiers';
import { groupBy } from '../../util/arrays';
import { undeclaredKinds } from '../tolerance/required';
import type { Counterparts } from './counterparts';
import type { LoweredRequirement, WorseEffect } from './effect';
import { droppedExpectations } from './expectations';

function loweredTolerance({ before, after }: Counterparts): readonly LoweredRequirement[] {
  const found: LoweredRequirement[] = [];
  if (after.tolerates < before.tolerates)
    found.push({ type: 'tolerates', before: before.tolerates, after: after.tolerates });
  const kinds = requiredKinds(before)?.filter((kind) => !requiredKinds(after)?.includes(kind)) ?? [];
  if (kinds.length > 0) found.push({ type: 'must_survive', kinds });
  return found;
}

/** Finds the failures that have become required, but cannot be tested because the design declares nothing of their kind. */
export function untestedRequirements({ before, after }: Counterparts): readonly WorseEffect[] {
  const kinds = undeclaredKinds(after).filter((kind) => !requiredKinds(before)?.includes(kind));
  return kinds.length > 0 ? [{ type: 'untested_requirement', kinds }] : [];
}

function looserTargets(services: readonly TierHolder[], old: Tier, current: Tier): readonly LoweredRequirement[] {
  const found: LoweredRequirement[] = [];
  for (const scope of scopes)
    for (const target of ['rto', 'rpo'] as const) {
      const isInherited =
        scope === 'disaster' && [old, current].every((tier) => targetAttribute(tier, scope, target) === target);
      const before_ms = targetsOf(old, scope)[`${target}_ms`];
      const after_ms = targetsOf(current, scope)[`${target}_ms`];
      const wasMadeUp = isAssumed(old, targetAttribute(old, scope, target)) && after_ms === Infinity;
      if (after_ms > before_ms && !isInherited && !wasMadeUp)
        found.push({ type: 'looser_target', services, scope, target, before_ms, after_ms });
    }
  return found;
}

/** Finds the services that are left without a target, because an application with a tier no longer needs them. */
export function targetsLostWithNeeds(counterparts: Counterparts): readonly LoweredRequirement[] {
  const { before, after } = counterparts;
  const uncovered = new Set<Member>(ownersWithoutTarget(after));
  return before.applications.all.flatMap((old) => {
    const tier = tierOf(before, old);
    const current = counterparts.of(old);
    if (!tier || !current || !tierOf(after, current)) return [];
    const services = [...membersBehind(before, old)]
      .flatMap((member) => counterparts.of(member) ?? [])
      .filter((service) => uncovered.has(service));
    return services.length > 0 ? ({ type: 'no_tier', services, tier: tier.name } as const) : [];
  });
}

/** `isReadable`: whether the values of an old element are known, despite the errors of its design. */
export function loweredRequirements(
  counterparts: Counterparts,
  isReadable: (element: AnyElement) => boolean = () => true,
): readonly LoweredRequirement[] {
  const { before, after } = counterparts;
  const tiered = [...tierHoldersOf(before)].flatMap(([holder, old]) => {
    const service = counterparts.of(holder);
    return service && isReadable(holder) && isReadable(old) ? { service, old, current: tierOf(after, service) } : [];
  });
  const byTiers = groupBy(tiered, ({ old, current }) => JSON.stringify([old.key, current?.key]));
  const targets = [...byTiers.values()].flatMap((alike): readonly LoweredRequirement[] => {
    const [{ old, current }] = alike;
    const services = alike.map(({ service }) => service);
    return current ? looserTargets(services, old, current) : [{ type: 'no_tier', services, tier: old.name }];
  });
  const scenarios = before.scenarios.all.filter(isReadable).flatMap((old): readonly LoweredRequirement[] => {
    const expectations = droppedExpectations(old, counterparts);
    const current = counterparts.of(old);
    if (expectations.length === 0) return [];
    return [{ type: 'expectation', scenario: current ?? old, isScenarioGone: !current, expectations }];
  });
  const tolerance = before.settings && isReadable(before.settings) ? loweredTolerance(counterparts) : [];
  return [...tolerance, ...targets, ...scenarios];
}
