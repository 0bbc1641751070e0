/** The roles that have changed their owners in a run. */

import type { Cluster } from '../../model/cluster';
import type { Group } from '../../model/elements';
import { allGroups } from '../../model/guest-clusters';
import { machinesOf } from '../../model/owners';
import { historyOf } from '../../run/history';
import { endState } from '../../run/state';
import { firstStepOfOutage, outagesOfSubject } from '../../run/status/outage-steps';
import { originOf, eventOf, subjectOf, type Run, type TraceEvent } from '../../run/trace';
import type { RuleId } from '../../simulation/rules';
import { present } from '../../util/arrays';

export interface MovedRole {
  readonly role: Group;
  /** Its owner after the last of these moves. */
  readonly owner: string;
  /** Whether that is the node that it had left. */
  readonly hasReturned: boolean;
}

/** Whether an event follows from the regular check of the load balancer, and not from an action. */
export function isRebalancing({ events }: Pick<Run, 'events'>, event: TraceEvent): boolean {
  return originOf(events, event).details?.rule === ('load-balancing' satisfies RuleId);
}

/** Returns the step from which a role or one of its virtual machines stays down; Infinity if none does. */
function stepOfLoss(run: Run, role: Group): number {
  const outages = [role, ...machinesOf(role)].flatMap((subject) => outagesOfSubject(run, subject));
  return Math.min(...outages.filter(({ to_ms }) => to_ms === null).map((outage) => firstStepOfOutage(run, outage)));
}

/**
 * Returns the roles that got another owner after the first action, other than by the load balancer. The attempts to
 * start a role that stays down are not moves, and a move to a node that is down at the end has not lasted.
 */
export function movedRoles(cluster: Cluster, run: Run): readonly MovedRole[] {
  const history = historyOf(run);
  const final = endState(run);
  const start = (run.events.find(({ kind }) => kind === 'action')?.id ?? 1) - 1;
  return allGroups(cluster).flatMap((role) => {
    const end = stepOfLoss(run, role);
    const steps = history
      .changesOf(subjectOf('group', role.name), 'owner')
      .filter((step) => start < step && step < end)
      .filter((step) => !present(eventOf(run.events, step)).some((one) => isRebalancing(run, one)));
    if (steps[0] === undefined) return [];
    const [first, ...later] = [steps[0] - 1, ...steps].map((step) => history.at(step).get('group', role.name, 'owner'));
    const owner = later.at(-1);
    const hasMoved = first !== null && later.some((one) => one !== null && one !== first);
    if (!hasMoved || typeof owner !== 'string' || final.get('node', owner, 'state') === 'down') return [];
    return { role, owner, hasReturned: owner === first };
  });
}
