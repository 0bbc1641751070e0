/** The rule `affinity/unsatisfiable`, explained in docs/rules/affinity/unsatisfiable.md. */

import { blockHeaderOf, type Place } from '../../../language/declaration';
import type { Cluster } from '../../../model/cluster';
import type { Group } from '../../../model/elements';
import { possibleOwners, shouldRun } from '../../../model/owners';
import { ofEach, present } from '../../../util/arrays';
import { countOf } from '../../../util/text';
import { antiAffinityClassesOf } from '../../edits/anti-affinity';
import { attributeIn, setAttribute } from '../../edits/text';
import type { Checked } from '../../facts/types';
import { groupsIn } from '../../queries/elements';
import type { DeclarationRule, Found } from '../../rule';

/** Finds enforced anti-affinity classes with more groups than nodes. */
export const unsatisfiable: DeclarationRule = {
  code: 'affinity/unsatisfiable',
  severity: 'error',
  about: ['anti_affinity_class_names='],
  check: (declaration, design) => {
    if (design.cluster.settings?.values.cluster_enforced_anti_affinity !== true) return [];
    return ofEach(
      groupsIn(declaration).filter((group) => shouldRun(group)),
      (group) => ofEach(antiAffinityClassesOf(group), (name) => oneTooMany(design, group, name)),
    );
  },
};

/** Reports a class once, at the first group without a node of its own. */
function oneTooMany(design: Checked, group: Group, name: string): readonly Found[] {
  const { cluster } = design;
  const members = design.facts.runningInClass(name.toLowerCase());
  const position = members.indexOf(group.key);
  if (members.length < 2 || position > cluster.nodes.all.length) return [];
  const { isNever, placeableCount } = placeableGroups(cluster, members);
  if (position !== placeableCount) return [];
  const place = classNamePlace(group, name);
  const fixes = present(cluster.settings).map((settings) => ({
    title: 'Do not enforce anti-affinity',
    preferred: false,
    edits: [setAttribute(settings, 'cluster_enforced_anti_affinity', 'false')],
  }));
  if (isNever) {
    const message = `${group.name} cannot run: the enforced anti-affinity class ${name} has ${members.length} roles, but only ${countOf(placeableCount, 'node')} can own them.`;
    return [{ message, place, fixes }];
  }
  const message = `After ${countOf(cluster.tolerates, 'node failure')}, only ${placeableCount} of the ${members.length} roles in the enforced anti-affinity class ${name} can run.`;
  return [{ severity: 'warning', message, place, fixes }];
}

/**
 * Returns for how many groups of a class there are enough nodes: all nodes or, if these are enough, the nodes that
 * remain after the number of failures in `tolerates`.
 */
export function placeableGroups(
  cluster: Cluster,
  keys: readonly string[],
): { readonly isNever: boolean; readonly placeableCount: number } {
  const groups = keys.map((key) => cluster.groups.get(key)).filter((group) => group !== undefined);
  const nodes = new Set(groups.flatMap((group) => possibleOwners(cluster, group))).size;
  const isNever = keys.length > nodes;
  return { isNever, placeableCount: isNever ? nodes : Math.max(nodes - cluster.tolerates, 0) };
}

/** Returns the place of the class name in the group, or the header of the group if it inherits the list from `defaults`. */
export function classNamePlace(group: Group, name: string): Place {
  const value = attributeIn(group.block, 'anti_affinity_class_names')?.value;
  const items = value?.kind === 'list' ? value.items : [];
  const item = items.find((one) => one.kind === 'string' && one.text === name);
  return item ? { declaration: group.declaration, span: item.span } : blockHeaderOf(group);
}
