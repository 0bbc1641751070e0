/** The failure of a resource on its node, and its repair, as the menus and the failure picker offer them. */

import { stateAfterStart } from '../../../analysis/placement/after-start';
import { stateViewOf } from '../../../diagram/state-view';
import { writeName } from '../../../language/tokens';
import type { ActionPhrase } from '../../../language/tree';
import type { Cluster } from '../../../model/cluster';
import type { Resource } from '../../../model/elements';
import { findGroup } from '../../../model/guest-clusters';
import { resourcesWithLastingFault } from '../../../run/input';
import type { ClusterState } from '../../../run/state';
import { memoize } from '../../../util/memoize';
import type { ActionChoice } from './actions';

const viewAtStart = memoize((cluster: Cluster) => stateViewOf(cluster, stateAfterStart(cluster)));

/** Returns the failure on the node that owns the role in `state`, or else at the start; undefined if no node does. */
export function failureOnOwner(
  cluster: Cluster,
  { name, group }: Resource,
  state: ClusterState | undefined,
): ActionChoice | undefined {
  const role = findGroup(cluster, group);
  const view = state ? stateViewOf(cluster, state) : viewAtStart(cluster);
  const owner = role && view.ownerOf(role);
  if (owner === undefined) return undefined;
  return {
    action: `fail resource ${writeName(name)} on node ${writeName(owner)}`,
    label: `Resource ${name} fails on ${owner}`,
  };
}

/** Returns the repair of a resource; undefined if the performed actions have left it without a lasting fault. */
export function resourceRepair({ name, key }: Resource, performed: readonly ActionPhrase[]): ActionChoice | undefined {
  if (!resourcesWithLastingFault(performed).has(key)) return undefined;
  return { action: `repair resource ${writeName(name)}`, label: `Resource ${name} is repaired` };
}
