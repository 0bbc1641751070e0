/** The rule `affinity/family-together`, explained in docs/rules/affinity/family-together.md. */

import type { Fix } from '../../../language/declaration';
import type { Group, VirtualMachine } from '../../../model/elements';
import { possibleOwners } from '../../../model/owners';
import { putInOneClass } from '../../edits/anti-affinity';
import type { Checked } from '../../facts/types';
import { formatSomeNames } from '../../phrases';
import { areKeptApart } from '../../queries/affinity';
import { elementsIn } from '../../queries/elements';
import { declaredNodeOf } from '../../queries/load';
import { hasSyntaxErrors, blockLabelOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds virtual machines that seem to back each other up, but all start on one node without an anti-affinity class. */
export const familyTogether: DeclarationRule = {
  code: 'affinity/family-together',
  severity: 'hint',
  about: ['node'],
  check: (declaration, design) =>
    elementsIn(declaration, 'node').flatMap((declared) => {
      const node = declaredNodeOf(design.cluster, declared);
      if (!node) return [];
      const families = design.facts.familiesOn(node.key);
      return [...countsOf(families)].flatMap(([family, count]) => {
        const isAll = count > 1 && design.facts.families(family).length === count;
        return isAll ? together(design, node.name, family) : [];
      });
    }),
};

function countsOf(families: readonly string[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const family of families) counts.set(family, (counts.get(family) ?? 0) + 1);
  return counts;
}

function together(design: Checked, node: string, family: string): readonly Found[] {
  const { cluster, facts } = design;
  const machines = facts
    .families(family)
    .map((key) => cluster.virtualMachines.get(key))
    .filter((machine) => machine !== undefined);
  const groups = [...new Set(machines.map(({ group }) => cluster.groups.get(group)))].filter(
    (one) => one !== undefined,
  );
  const [first] = machines;
  if (!first || !machines.every((machine) => isLike(first, machine))) return [];
  if (machines.some(({ key }) => facts.guestClusterOf(key).length + facts.nlbClusterOf(key).length > 0)) return [];
  if (!mayBeApart(design, groups)) return [];
  return [
    {
      message: `${formatSomeNames(machines)} seem to back each other up, but all start on ${node}: if it fails, all are down. Put their groups into one anti-affinity class.`,
      place: blockLabelOf(first),
      related: machines
        .slice(1)
        .map((machine) => ({ place: blockLabelOf(machine), message: `${machine.name} is here.` })),
      fixes: keepApart(groups, family),
    },
  ];
}

/** Redundant servers usually have the same configuration. */
function isLike({ values: one }: VirtualMachine, { values: other }: VirtualMachine): boolean {
  return one.memory === other.memory && one.processors === other.processors && one.guest_os === other.guest_os;
}

/** Checks whether an anti-affinity class could separate the groups, and nothing separates them yet. */
function mayBeApart(design: Checked, groups: readonly Group[]): boolean {
  const isKept = groups.some((group, index) =>
    groups.slice(index + 1).some((other) => areKeptApart(design, group, other)),
  );
  const nodes = new Set(groups.flatMap((group) => possibleOwners(design.cluster, group)));
  return groups.length > 1 && !isKept && nodes.size > 1;
}

function keepApart(groups: readonly Group[], family: string): readonly Fix[] {
  return groups.some(({ declaration }) => hasSyntaxErrors(declaration)) ? [] : [putInOneClass(groups, family, false)];
}
