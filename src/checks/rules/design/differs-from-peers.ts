/** The rule `design/differs-from-peers`, explained in docs/rules/design/differs-from-peers.md. */

import { blockHeaderOf } from '../../../language/declaration';
import { writeName, writeString } from '../../../language/tokens';
import type { Cluster } from '../../../model/cluster';
import { namedCopiesOf } from '../../../model/copies';
import type { Backup, ClusterNode, Group, Storage } from '../../../model/elements';
import { machinesOf } from '../../../model/owners';
import { siteOf } from '../../../model/sites';
import { groupBy, ofEach, present } from '../../../util/arrays';
import { classKeysOf } from '../../edits/anti-affinity';
import { setValueOf } from '../../edits/value-fixes';
import { anyKey } from '../../facts/fact';
import type { Checked } from '../../facts/types';
import { formatSomeNames, ruleThresholds } from '../../phrases';
import { elementsIn, groupsIn } from '../../queries/elements';
import { nameFamilyOf } from '../../queries/owners';
import { redundantRolesOf } from '../../queries/peers';
import { isPlausible } from '../../queries/quantities';
import { hasSyntaxErrors, isUnreadable, writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds the only element that differs from others of its kind, which agree with each other. */
export const differsFromPeers: DeclarationRule = {
  code: 'design/differs-from-peers',
  severity: 'hint',
  about: ['cluster', 'storage', 'backup', 'anti_affinity_class_names='],
  oncePerPlace: true,
  check: (bound, design) => [
    ...ofEach(elementsIn(bound, 'cluster'), () => [...amongNodes(design.cluster), ...withoutTier(design.cluster)]),
    ...ofEach(elementsIn(bound, 'storage'), (storage) => slowerPath(design.cluster, storage)),
    ...ofEach(bound.parts.backups, (backup) => withoutBackup(design, backup)),
    ...ofEach(groupsIn(bound), (role) => amongRedundantRoles(design, role)),
  ],
};

/** Returns the only one of at least three elements with another value. */
function onlyDiffering<T>(elements: readonly T[], valueOf: (element: T) => unknown): T | undefined {
  const sets = [...groupBy(elements, valueOf).values()];
  return elements.length > 2 && sets.length === 2 ? sets.find(({ length }) => length === 1)?.[0] : undefined;
}

const nodeTraits: Readonly<Record<string, (node: ClusterNode) => unknown>> = {
  memory: ({ values }) => values.memory,
  memory_reserve: ({ values }) => values.memory_reserve,
  cores: ({ values }) => values.cores,
  processors: ({ values }) => values.processors,
};

/** The nodes of another site are often smaller, and a node that differs in several figures is another model. */
function amongNodes(cluster: Cluster): readonly Found[] {
  const { all } = cluster.nodes;
  if (all.some((node) => hasSyntaxErrors(node.declaration) || node.values.memory === undefined)) return [];
  const outside = onlyDiffering(all, ({ values }) => values.rack === undefined);
  const found: Found[] =
    outside && !outside.values.rack && !isUnreadable(outside, 'rack')
      ? [{ message: `${outside.name} is the only node without a rack.`, place: blockHeaderOf(outside) }]
      : [];
  for (const nodes of groupBy(all, (node) => siteOf(cluster, node)).values()) {
    const [first, second] = Object.entries(nodeTraits).flatMap(([attribute, valueOf]) =>
      present(onlyDiffering(nodes, valueOf)).map((node) => ({ attribute, node })),
    );
    if (!first || second || isUnreadable(first.node, first.attribute)) continue;
    const { attribute, node } = first;
    const others = formatSomeNames(nodes.filter((other) => other !== node));
    found.push({
      message: `${node.name} has another value for ${attribute} than ${others}.`,
      place: writtenValueOf(node, attribute),
    });
  }
  return found;
}

function withoutTier({ applications }: Cluster): readonly Found[] {
  const only = onlyDiffering(applications.all, ({ values }) => values.tier === undefined);
  if (!only || only.values.tier || hasSyntaxErrors(only.declaration) || isUnreadable(only, 'tier')) return [];
  return [{ message: `${only.name} is the only application without a tier.`, place: blockHeaderOf(only) }];
}

function slowerPath(cluster: Cluster, { name, values }: Storage): readonly Found[] {
  const networks = (values.networks ?? []).flatMap(({ key }) => present(cluster.networks.get(key)));
  const [slowest, next] = networks.toSorted((one, other) => one.values.speed - other.values.speed);
  if (!slowest || !next || slowest.values.speed === next.values.speed || isUnreadable(slowest, 'speed')) return [];
  return [
    {
      message: `${slowest.name} is slower than ${next.name}, which also leads to ${name}.`,
      place: writtenValueOf(slowest, 'speed'),
    },
  ];
}

/** With fewer virtual machines that have a backup, one without is nothing special. */
const minProtected = 3;

/** The first backup reports it. */
function withoutBackup({ cluster, facts }: Checked, { key }: Backup): readonly Found[] {
  const backups = cluster.backups.all;
  if (backups[0]?.key !== key) return [];
  const missing = facts.withoutBackup(anyKey);
  if (missing.length > backups.length + 1 || facts.withBackup(anyKey).length < minProtected) return [];
  const [only, second] = missing.filter((name) => !backups.some(({ values }) => values.destination?.key === name));
  const machine = second === undefined ? cluster.virtualMachines.get(only) : undefined;
  if (!machine || hasSyntaxErrors(machine.declaration)) return [];
  const role = cluster.groups.get(machine.group);
  const holder = machine.values.protected_by || !role ? machine : role;
  const copies = namedCopiesOf(cluster, machine);
  // An empty list says that it needs none. A list with an unknown name, or one that replaces that of the role, has its own finding.
  const listed = holder.values.protected_by;
  if (
    (listed && (listed.length === 0 || listed.length > copies.length)) ||
    (holder === machine && role?.values.protected_by)
  )
    return [];
  if ([machine, holder].some((one) => isUnreadable(one, 'protected_by'))) return [];
  return [
    {
      message: `${machine.name} is the only virtual machine without a backup.`,
      detail: 'If it needs no copy, write protected_by = [].',
      place: writtenValueOf(holder, 'protected_by'),
      fixes: backups.map((backup) => setValueOf(holder, 'protected_by', writeList([...copies, backup]))),
    },
  ];
}

function writeList(elements: readonly { readonly name: string }[]): string {
  return `[${elements.map(({ name }) => writeName(name)).join(', ')}]`;
}

/** The first role of a set reports for all. */
function amongRedundantRoles(design: Checked, role: Group): readonly Found[] {
  const roles = redundantRolesOf(design, role);
  if (roles[0] !== role || roles.length < 2 || roles.some(({ declaration }) => hasSyntaxErrors(declaration))) return [];
  return [
    ...roles.flatMap((own) => lacking(own, roles)),
    ...smallerMachine(roles),
    ...outsideOfClass(design, role, roles),
  ];
}

function lacking(role: Group, roles: readonly Group[]): readonly Found[] {
  const others = roles.filter((other) => other !== role);
  return (['protected_by', 'starts_after', 'tier'] as const).flatMap((attribute) => {
    const [own = [], first = [], ...rest] = [role, ...others].map(({ values }) => [values[attribute] ?? []].flat());
    // One of them can start after another, and each can have a copy of its own.
    const missing = first.filter(
      ({ key }) =>
        !roles.some((one) => one.key === key) &&
        !own.some((ref) => ref.key === key) &&
        rest.every((list) => list.some((ref) => ref.key === key)),
    );
    const isSetInside = attribute !== 'starts_after' && machinesOf(role).some(({ values }) => values[attribute]);
    if (!missing[0] || own.length >= first.length || isSetInside || isUnreadable(role, attribute)) return [];
    return {
      message: `Unlike ${formatSomeNames(others)}, ${role.name} does not have ${formatSomeNames(missing)} in ${attribute}.`,
      place: writtenValueOf(role, attribute),
      fixes: [
        setValueOf(
          role,
          attribute,
          attribute === 'tier' ? writeName(missing[0].name) : writeList([...own, ...missing]),
        ),
      ],
    };
  });
}

function smallerMachine(roles: readonly Group[]): readonly Found[] {
  const machines = roles.flatMap(machinesOf).filter((machine) => isPlausible(machine, 'memory'));
  const [small, next] = machines.toSorted((one, other) => (one.values.memory ?? 0) - (other.values.memory ?? 0));
  if (
    !small?.values.memory ||
    !next?.values.memory ||
    machines.length !== roles.length ||
    next.values.memory <= 2 * small.values.memory
  )
    return [];
  const related = [{ place: writtenValueOf(next, 'memory'), message: `The memory of ${next.name} is set here.` }];
  return [
    {
      message: `${small.name} has less than half the memory of ${next.name}.`,
      place: writtenValueOf(small, 'memory'),
      related,
    },
  ];
}

function outsideOfClass({ cluster, facts }: Checked, first: Group, roles: readonly Group[]): readonly Found[] {
  const family = facts.families(nameFamilyOf(first.key) ?? '');
  if (
    family.length !== roles.length + 1 ||
    family.length > Math.min(cluster.nodes.all.length, ruleThresholds.machinesOfferedEach)
  )
    return [];
  const name = first.values.anti_affinity_class_names?.[0] ?? '';
  return family
    .flatMap((key) => present(cluster.groups.get(cluster.virtualMachines.get(key)?.group)))
    .filter(
      (role) =>
        classKeysOf(role).length === 0 &&
        !hasSyntaxErrors(role.declaration) &&
        !isUnreadable(role, 'anti_affinity_class_names'),
    )
    .map((role) => ({
      message: `Unlike ${formatSomeNames(roles)}, ${role.name} is in no anti-affinity class.`,
      place: blockHeaderOf(role),
      fixes: [setValueOf(role, 'anti_affinity_class_names', `[${writeString(name)}]`)],
    }));
}
