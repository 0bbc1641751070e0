/** Finds the elements whose menu offers *Repair* although they work: a resource that has failed over keeps its fault. */

import { findGroup } from '../../model/guest-clusters';
import { resourcesWithLastingFault } from '../../run/input';
import { present } from '../../util/arrays';
import { ids, resourceId } from '../ids';
import type { ViewInput } from './input';

/** Returns the ids of the resources with a fault that is not repaired yet, and those of their roles. */
export function repairableElements({ cluster, source }: ViewInput): ReadonlySet<string> {
  const keys = resourcesWithLastingFault(source.run?.actions.map(({ phrase }) => phrase) ?? []);
  const resources = [...keys].flatMap((key) => present(cluster.resources.get(key)));
  const roles = resources.flatMap(({ group }) => present(findGroup(cluster, group)));
  return new Set([...resources.map(resourceId), ...roles.map(({ name }) => ids.group(name))]);
}
