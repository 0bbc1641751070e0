/** What makes a plan impossible, in words. */
import type { PlannedOutage } from '../../analysis/maintenance/interruptions';
import { preventsPlan } from '../../analysis/maintenance/obstacles';
import type { PlanObstacles } from '../../analysis/maintenance/plan';
import { distinct } from '../../util/arrays';
import { formatSome } from '../../util/text';

export interface Obstacle {
  readonly kind:
    | 'cut_off'
    | 'at_rest'
    | 'refused'
    | 'breakdown'
    | 'stays_down'
    | 'partial'
    | 'off'
    | 'unmoved'
    | 'preempted'
    | 'guest_quorum';
  /** A sentence without a period. */
  readonly text: string;
}

function about(kind: Obstacle['kind'], all: readonly string[], singular: string, plural = singular): Obstacle[] {
  const names = distinct(all);
  return names.length === 0 ? [] : [{ kind, text: `${formatSome(names)} ${names.length === 1 ? singular : plural}` }];
}

export function losesGuestQuorum({ quorumLostDuring }: PlannedOutage): boolean {
  return quorumLostDuring.length > 0;
}

function breakdownObstacles({ breakdowns }: PlanObstacles): readonly Obstacle[] {
  return (['quorum', 'storage'] as const).flatMap((broken) => {
    const hosts = distinct(breakdowns.filter(({ kind }) => kind === broken).map(({ host }) => host));
    const what = broken === 'quorum' ? 'The cluster loses quorum' : 'Shared storage goes offline';
    return hosts.length === 0
      ? []
      : { kind: 'breakdown', text: `${what} during the maintenance of ${formatSome(hosts)}` };
  });
}

/** The gravest is first. */
export function obstaclesOf(plan: PlanObstacles): readonly Obstacle[] {
  const { isPossible, downAtRest, refusedDrains, interrupted, steps, isCutOff } = plan;
  const atRest = new Set(downAtRest.map(({ service }) => service));
  const namesWith = (test: (outage: PlannedOutage) => boolean): readonly string[] =>
    interrupted
      .filter(
        (outage) => test(outage) && !outage.isSpareController && !outage.isRequested && !atRest.has(outage.service),
      )
      .map(({ service }) => service.name);
  const staying = new Set(steps.flatMap((step) => step.off));
  const movedAtShutdown = steps
    .flatMap(({ stuck, stuckRoles }) => [...stuck, ...stuckRoles])
    .filter((name) => !staying.has(name));
  const isOffMeanwhile = ({ why, service, waitsForHost }: PlannedOutage): boolean =>
    why === 'stuck' ? staying.has(service.name) : waitsForHost && !['quorum', 'storage', 'preempted'].includes(why);
  const meanwhile = plan.isPatchNight ? 'while a node restarts' : 'during the work';
  const failingOutages = interrupted.filter(preventsPlan);
  const offServices = namesWith(isOffMeanwhile);
  // An application can be off while all services run, for example without a server.
  const off = failingOutages.length > 0 ? offServices : plan.applicationsOff;
  const [refused, ...otherRefused] = refusedDrains;
  return [
    ...(isCutOff
      ? [{ kind: 'cut_off', text: 'The plan has too many events to be simulated to its end' } as const]
      : []),
    ...about(
      'at_rest',
      Array.from(atRest, ({ name }) => name),
      'does not run even without maintenance',
      'do not run even without maintenance',
    ),
    ...(refused ? [{ kind: 'refused', text: refused.text } as const] : []),
    ...about(
      'refused',
      otherRefused.map(({ host }) => host),
      'cannot be drained either',
    ),
    ...breakdownObstacles(plan),
    ...about(
      'stays_down',
      namesWith(({ staysDown, isPartial }) => staysDown !== undefined && !isPartial),
      'does not come back',
      'do not come back',
    ),
    ...about(
      'partial',
      namesWith(({ isPartial }) => isPartial),
      'is only partially online afterwards',
      'are only partially online afterwards',
    ),
    ...about('off', off, `is off ${meanwhile}`, `are off ${meanwhile}`),
    ...about('unmoved', movedAtShutdown, 'cannot be moved by a drain'),
    ...about(
      'preempted',
      namesWith(({ why }) => why === 'preempted'),
      'is stopped to free memory',
      'are stopped to free memory',
    ),
    ...about(
      'guest_quorum',
      namesWith((outage) => !isPossible && losesGuestQuorum(outage) && !preventsPlan(outage)),
      'loses quorum',
      'lose quorum',
    ),
  ];
}
