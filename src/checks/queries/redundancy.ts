/** The virtual machines and roles that stand in for each other, and so should not share a node. */

import { machineOfWorkload } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import type { Application, ClusterNode, Group, VirtualMachine } from '../../model/elements';
import { membersOf } from '../../model/guest-clusters';
import { domainControllersOf } from '../../model/needs/needs';
import { possibleOwners } from '../../model/owners';
import type { Dependency } from '../../model/values';
import { distinct, present, unique } from '../../util/arrays';
import { findMember } from './applications';

export type Choice = Exclude<Dependency, { readonly kind: 'resource' }>;

export function choicesIn(expression: Dependency | undefined): readonly Choice[] {
  if (!expression || expression.kind === 'resource') return [];
  return [...(expression.kind === 'or' ? [expression] : []), ...expression.operands.flatMap(choicesIn)];
}

/** A member that runs on a node. A virtual machine without a role stays on its host. */
export interface Hosted {
  readonly name: string;
  readonly role: Group | undefined;
  readonly nodes: readonly ClusterNode[];
}

function hostedOf(cluster: Cluster, unit: VirtualMachine | Group): Hosted {
  const role = cluster.groups.get(unit.kind === 'group' ? unit.key : unit.group);
  const host = unit.kind === 'group' ? undefined : cluster.nodes.get(unit.values.host?.key);
  return { name: unit.name, role, nodes: role ? possibleOwners(cluster, role) : present(host) };
}

/**
 * Returns the members without which an alternative is down, also those of the applications in it. An `or` in it has no
 * such member, and is checked by itself. `seen`: the applications that were expanded, so that a cycle ends.
 */
function essentialMembers(cluster: Cluster, need: Dependency | undefined, seen: Set<Application>): readonly Hosted[] {
  if (!need || need.kind === 'or') return [];
  if (need.kind !== 'resource') return need.operands.flatMap((operand) => essentialMembers(cluster, operand, seen));
  const member = findMember(cluster, need.ref.key);
  if (member?.kind === 'application') {
    if (seen.has(member) || seen.size > maxMembers) return [];
    return essentialMembers(cluster, member.values.needs, seen.add(member));
  }
  const unit = member?.kind === 'workload' ? machineOfWorkload(cluster, member) : member;
  if (!member || (unit?.kind !== 'virtual_machine' && unit?.kind !== 'group')) return [];
  return [{ ...hostedOf(cluster, unit), name: member.name }];
}

/** Every pair is compared, and more alternatives than this do not end up on one node. */
const maxMembers = 200;

/** Returns the members of each alternative. One that all of them need is not an alternative, wherever it runs. */
function alternativesOf(cluster: Cluster, { operands }: Choice): readonly (readonly Hosted[])[] {
  const all = operands.map((operand) => unique(essentialMembers(cluster, operand, new Set()), ({ name }) => name));
  if (all.flat().length > maxMembers) return [];
  const isInAll = ({ name }: Hosted): boolean => all.every((members) => members.some((one) => one.name === name));
  return all.map((members) => members.filter((member) => !isInAll(member)));
}

export function rolesOf(members: readonly Hosted[]): readonly Group[] {
  return distinct(members.flatMap(({ role }) => present(role)));
}

/** `name` is that of the anti-affinity class for it. Each alternative needs all of its members. */
export interface RedundantSet {
  readonly name: string;
  readonly alternatives: readonly (readonly Hosted[])[];
}

/** In `(A and B) or (C and D)`, A and B can share a node. With a member in several alternatives, no two can. */
export function hasSeparateParts({ alternatives }: RedundantSet): boolean {
  const { length } = unique(alternatives.flat(), ({ name }) => name);
  return length > alternatives.length && length === alternatives.flat().length;
}

/** Returns the set in which each of some virtual machines or roles is an alternative. */
export function redundantSetOf(
  cluster: Cluster,
  name: string,
  units: readonly (VirtualMachine | Group)[],
): RedundantSet {
  return { name, alternatives: units.map((unit) => [hostedOf(cluster, unit)]) };
}

/** `index`: the position of the `or` among those of the application. */
export function setOfChoice(cluster: Cluster, { name }: Application, choice: Choice, index: number): RedundantSet {
  return { name: index === 0 ? name : `${name} ${index + 1}`, alternatives: alternativesOf(cluster, choice) };
}

/** Returns the domain controllers, the members of each guest or NLB cluster, and each `or` of the applications. */
export function redundantSetsOf(cluster: Cluster): readonly RedundantSet[] {
  const { guestClusters, nlbClusters, applications } = cluster;
  const controllers = domainControllersOf(cluster).filter((controller) => controller.kind === 'virtual_machine');
  return [
    redundantSetOf(cluster, 'DC', controllers),
    ...[...guestClusters.all, ...nlbClusters.all].map((team) =>
      redundantSetOf(cluster, team.name, membersOf(cluster, team)),
    ),
    ...applications.all.flatMap((application) =>
      choicesIn(application.values.needs).map((choice, index) => setOfChoice(cluster, application, choice, index)),
    ),
  ].filter(({ alternatives }) => alternatives.length > 1);
}

/** Returns the sets that have roles, and only roles with these names. */
export function setsOfRoles(cluster: Cluster, names: readonly string[]): readonly RedundantSet[] {
  const named = new Set(names);
  return redundantSetsOf(cluster).filter(({ alternatives }) => {
    const roles = rolesOf(alternatives.flat());
    return roles.length > 0 && roles.every(({ name }) => named.has(name));
  });
}
