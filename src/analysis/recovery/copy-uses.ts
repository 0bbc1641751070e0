/** Who comes back from which copy after a failure: the options that the targets count, grouped for results and runbooks. */
import type { Cluster } from '../../model/cluster';
import { dataOwnersOf } from '../../model/copies';
import type { TierHolder } from '../../model/tiers';
import { isOffByDesign } from '../../run/applications';
import { unrepairedIn } from '../../run/data-loss';
import type { Run } from '../../run/trace';
import { groupBy } from '../../util/arrays';
import { faultAction, possibleFaults } from '../failures/faults';
import type { FailureOutcome, FailureSimulator } from '../failures/simulator';
import { simulatorOf } from '../result/result';
import { scopeOf, strictestTargets } from '../targets/targets';
import type { Recovery } from './recovery';
import { failuresInEffect, keyOfAction } from './repairs';
import { later, rankOf, type RecoveryOption } from './option';
import { RecoveryOptions } from './options';

/** Applications, or virtual machines and roles, that come back together. */
export interface CopyUse {
  readonly members: readonly TierHolder[];
  /** That of the last one. It has no copy if none is left. */
  readonly option: RecoveryOption;
}

export function hasCopies({ replications, backups }: Cluster): boolean {
  return replications.all.length + backups.all.length > 0;
}

/** Equal for virtual machines and roles that differ only in the time that they need to start. */
function keyOfUse(member: TierHolder, { copy, cannotStart, parts, downtime, dataLoss }: RecoveryOption): string {
  const times = member.kind === 'application' ? downtime.ms : parts.map(({ kind, ms }) => kind !== 'start' && ms);
  return JSON.stringify([copy?.kind, copy?.key, cannotStart, times, downtime.missing?.kind, dataLoss.ms]);
}

/** Returns the uses of copies after an outcome and the steps of its recovery: applications first, then by time. */
export function copyUsesAfter(
  simulator: FailureSimulator,
  outcome: FailureOutcome,
  recovery: Recovery | undefined,
): readonly CopyUse[] {
  const { cluster } = simulator;
  const scope = outcome.faults.some((fault) => scopeOf(cluster, fault) === 'disaster') ? 'disaster' : 'component';
  const targets = strictestTargets(cluster, scope);
  const options = new RecoveryOptions(simulator, outcome, recovery, {
    scope,
    targetsOf: (owner) => targets.get(owner),
  });
  const isListed = (member: TierHolder): boolean =>
    options.of(member).method === 'unrecoverable'
      ? member.kind !== 'application' && !options.of(member).waitsFor
      : options.of(member).copy !== undefined && !isOffByDesign(cluster, member);
  return [cluster.applications.all, dataOwnersOf(cluster)].flatMap((all: readonly TierHolder[]) =>
    [...groupBy(all.filter(isListed), (member) => keyOfUse(member, options.of(member))).values()]
      .map((members) => ({ members, option: members.map((member) => options.of(member)).reduce(later) }))
      .toSorted((left, right) => rankOf(left.option, 'downtime') - rankOf(right.option, 'downtime')),
  );
}

/** The same for the elements that a run fails and does not repair. */
export function copyUsesIn(cluster: Cluster, run: Run, recovery: Recovery | undefined): readonly CopyUse[] {
  if (!hasCopies(cluster)) return [];
  const inEffect = new Set(failuresInEffect(run).map(keyOfAction));
  const withoutData = possibleFaults(cluster, ['switch', 'adapter', 'witness', 'link']);
  const faults = [
    ...unrepairedIn(run),
    ...withoutData.filter((fault) => inEffect.has(keyOfAction(faultAction(fault, 0)))),
  ];
  const simulator = simulatorOf(cluster);
  return faults.length > 0 ? copyUsesAfter(simulator, simulator.evaluate(run, faults), recovery) : [];
}
