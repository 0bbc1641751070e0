/** The roles that have changed their owners in a run. */

import type { Cluster } from '../../model/cluster';
import type { Group } from '../../model/elements';
import { allGroups } from '../../model/guest-clusters';
import { historyOf } from '../../run/history';
import { subjectOf, type Run } from '../../run/trace';

export interface MovedRole {
  readonly role: Group;
  /** Its owner at the end of the run. */
  readonly owner: string;
  /** Whether that is the node that it had left. */
  readonly hasReturned: boolean;
}

/** Returns the roles that got another owner after the first action, and have one at the end. */
export function movedRoles(cluster: Cluster, run: Run): readonly MovedRole[] {
  const history = historyOf(run);
  const start = (run.events.find(({ kind }) => kind === 'action')?.id ?? 1) - 1;
  return allGroups(cluster).flatMap((role) => {
    const steps = history.changesOf(subjectOf('group', role.name), 'owner').filter((step) => step > start);
    if (steps.length === 0) return [];
    const [first, ...later] = [start, ...steps].map((step) => history.at(step).get('group', role.name, 'owner'));
    const owner = later.at(-1);
    const hasMoved = first !== null && later.some((one) => one !== null && one !== first);
    return hasMoved && typeof owner === 'string' ? { role, owner, hasReturned: owner === first } : [];
  });
}
