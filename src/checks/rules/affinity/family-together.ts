/** The rule `affinity/family-together`, explained in docs/rules/affinity/family-together.md. */

import type { Fix } from '../../../language/declaration';
import type { ClusterNode, Group, VirtualMachine } from '../../../model/elements';
import { possibleOwners, startingNode } from '../../../model/owners';
import { distinct, groupBy } from '../../../util/arrays';
import { keepApartFix } from '../../edits/keep-apart';
import type { Checked } from '../../facts/types';
import { formatSomeNames } from '../../phrases';
import { areKeptApart } from '../../queries/affinity';
import { elementsIn } from '../../queries/elements';
import { declaredNodeOf } from '../../queries/load';
import { redundantSetOf } from '../../queries/redundancy';
import { hasSyntaxErrors, blockLabelOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds virtual machines that seem to back each other up, of which several start on one node without an anti-affinity class. */
export const familyTogether: DeclarationRule = {
  code: 'affinity/family-together',
  severity: 'hint',
  about: ['node'],
  check: (declaration, design) =>
    elementsIn(declaration, 'node').flatMap((declared) => {
      const node = declaredNodeOf(design.cluster, declared);
      if (!node) return [];
      const families = design.facts.familiesOn(node.key);
      return [
        ...domainControllersTogether(design, node),
        ...[...countsOf(families)].flatMap(([family, count]) =>
          count > 1 && isAvoidable(design, family, count) ? together(design, node, family) : [],
        ),
      ];
    }),
};

/** Returns the listed domain controllers, if all of them are virtual machines that start on a node. */
function domainControllersOn({ cluster }: Checked, node: ClusterNode): readonly VirtualMachine[] {
  const listed = distinct((cluster.settings?.values.domain_controllers ?? []).map(({ key }) => key));
  const machines = listed.flatMap((key) => (cluster.servers.get(key) ? [] : (cluster.virtualMachines.get(key) ?? [])));
  const startsOnNode = (machine: VirtualMachine): boolean => {
    const group = cluster.groups.get(machine.group);
    return group !== undefined && startingNode(cluster, group)?.key === node.key;
  };
  return machines.length === listed.length && machines.every(startsOnNode) ? machines : [];
}

/** Domain controllers certainly back each other up, whatever their names and sizes are. */
function domainControllersTogether(design: Checked, node: ClusterNode): readonly Found[] {
  const machines = domainControllersOn(design, node);
  const groups = groupsOf(design, machines);
  const [own, ...others] = machines;
  if (!own || groups.length < 2 || !mayBeApart(design, groups, 2)) return [];
  return [
    {
      severity: 'warning',
      message: `All domain controllers, ${formatSomeNames(machines)}, start on ${node.name}.`,
      detail:
        'If it fails, there is no domain until they have failed over. Put their roles into one anti-affinity class.',
      place: blockLabelOf(own),
      related: others.map((machine) => ({ place: blockLabelOf(machine), message: `${machine.name} is here.` })),
      fixes: keepApart(design, groups, 'DC'),
    },
  ];
}

function groupsOf({ cluster }: Checked, machines: readonly VirtualMachine[]): readonly Group[] {
  return distinct(machines.flatMap(({ group }) => cluster.groups.get(group) ?? []));
}

function countsOf(families: readonly string[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const family of families) counts.set(family, (counts.get(family) ?? 0) + 1);
  return counts;
}

/** Some members of a family have to share a node if there are more of them than nodes, but never all. */
function isAvoidable({ cluster, facts }: Checked, family: string, countOnNode: number): boolean {
  const size = facts.families(family).length;
  return size === countOnNode || size <= cluster.nodes.all.length;
}

function together(design: Checked, node: ClusterNode, family: string): readonly Found[] {
  const { cluster, facts } = design;
  const machines = facts
    .families(family)
    .map((key) => cluster.virtualMachines.get(key))
    .filter((machine) => machine !== undefined);
  const groups = groupsOf(design, machines);
  const controllers = domainControllersOn(design, node);
  if (machines.every((machine) => controllers.includes(machine))) return [];
  const [first] = machines;
  if (!first || !machines.every((machine) => isLike(first, machine))) return [];
  if (machines.some(({ key }) => facts.guestClusterOf(key).length + facts.nlbClusterOf(key).length > 0)) return [];
  const [sharing] = sharingNodes(design, machines);
  // A family is reported once, with the first node that has several of its groups.
  if (sharing?.node.key !== node.key) return [];
  const isAll = sharing.machines.length === machines.length;
  if (!mayBeApart(design, groups, isAll ? 2 : groups.length)) return [];
  const [own = first, ...others] = sharing.machines;
  const who = isAll ? 'all' : formatSomeNames(sharing.machines);
  return [
    {
      message: `${formatSomeNames(machines)} seem to back each other up, but ${who} start on ${node.name}.`,
      detail: `If it fails, ${sharing.machines.length} of ${machines.length} are down. Put their roles into one anti-affinity class.`,
      place: blockLabelOf(own),
      related: others.map((machine) => ({ place: blockLabelOf(machine), message: `${machine.name} is here.` })),
      fixes: keepApart(design, groups, family),
    },
  ];
}

/** Returns the nodes on which machines of several groups start, each with these machines. */
function sharingNodes(
  { cluster }: Checked,
  machines: readonly VirtualMachine[],
): readonly { readonly node: ClusterNode; readonly machines: readonly VirtualMachine[] }[] {
  const byNode = groupBy(machines, (machine) => {
    const group = cluster.groups.get(machine.group);
    return group && startingNode(cluster, group)?.key;
  });
  return [...byNode].flatMap(([key, own]) => {
    const node = cluster.nodes.get(key);
    return node && own.some(({ group }) => group !== own[0].group) ? [{ node, machines: own }] : [];
  });
}

/** Redundant servers usually have the same configuration. */
function isLike({ values: one }: VirtualMachine, { values: other }: VirtualMachine): boolean {
  return one.memory === other.memory && one.processors === other.processors && one.guest_os === other.guest_os;
}

/** Checks whether an anti-affinity class could spread the groups over this many nodes, and nothing separates them yet. */
function mayBeApart(design: Checked, groups: readonly Group[], nodeCount: number): boolean {
  const isKept = groups.some((group, index) =>
    groups.slice(index + 1).some((other) => areKeptApart(design, group, other)),
  );
  const nodes = new Set(groups.flatMap((group) => possibleOwners(design.cluster, group)));
  return !isKept && nodes.size >= nodeCount;
}

function keepApart({ cluster }: Checked, groups: readonly Group[], family: string): readonly Fix[] {
  return groups.some(({ declaration }) => hasSyntaxErrors(declaration))
    ? []
    : [keepApartFix(cluster, redundantSetOf(cluster, family, groups))];
}
