/** The virtual machines and roles that should not share a node, because one is needed when another fails. */

import { unitOfMember } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import type { Application, ClusterNode, Group, GuestCluster, VirtualMachine } from '../../model/elements';
import { membersOf } from '../../model/guest-clusters';
import { findMember } from '../../model/member-names';
import { domainControllersOf } from '../../model/needs/needs';
import { providersOfWitness } from '../../model/needs/storage';
import { possibleOwners } from '../../model/owners';
import type { Dependency } from '../../model/values';
import { distinct, present, unique } from '../../util/arrays';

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
  const unit = member && unitOfMember(cluster, member);
  if (!member || (unit?.kind !== 'virtual_machine' && unit?.kind !== 'group')) return [];
  return [{ ...hostedOf(cluster, unit), name: member.name }];
}

/** Every pair is compared, and more alternatives than this do not end up on one node. */
const maxMembers = 200;

/** Returns the members of each alternative. One that all of them need is not an alternative, wherever it runs. */
function alternativesOf(cluster: Cluster, { operands }: Choice): readonly (readonly Hosted[])[] {
  const all = operands.map((operand) => unique(essentialMembers(cluster, operand, new Set()), ({ name }) => name));
  if (all.flat().length > maxMembers) return [];
  const isInAll = ({ name }: Hosted): boolean => all.every((members) => members.some((member) => member.name === name));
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

/** Returns the alternatives of a need, with those of each `or` and NLB cluster that is an alternative itself. */
function nestedAlternatives(
  cluster: Cluster,
  need: Dependency | undefined,
  seen: Set<Application>,
): RedundantSet['alternatives'] {
  if (need?.kind === 'or') return need.operands.flatMap((operand) => nestedAlternatives(cluster, operand, seen));
  const member = need?.kind === 'resource' ? findMember(cluster, need.ref.key) : undefined;
  if (member?.kind === 'nlb_cluster' || member?.kind === 'guest_cluster')
    return redundantSetOf(cluster, member.name, membersOf(cluster, member)).alternatives;
  if (member?.kind !== 'application') return [essentialMembers(cluster, need, new Set())];
  return seen.has(member) || seen.size > maxMembers
    ? []
    : nestedAlternatives(cluster, member.values.needs, seen.add(member));
}

function setsOfApplication(cluster: Cluster, application: Application): readonly RedundantSet[] {
  return choicesIn(application.values.needs).map((choice, index) => {
    const set = setOfChoice(cluster, application, choice, index);
    const alternatives = nestedAlternatives(cluster, choice, new Set());
    const isNested = alternatives.length > choice.operands.length && alternatives.length <= maxMembers;
    return isNested ? { ...set, alternatives } : set;
  });
}

/** The failover of a guest cluster also needs the host of its witness, and the domain. */
function setsOfGuest(
  cluster: Cluster,
  guest: GuestCluster,
  domain: readonly VirtualMachine[],
): readonly RedundantSet[] {
  const members = membersOf(cluster, guest);
  const hosts = providersOfWitness(cluster, guest.quorum).filter((host) => host.kind === 'virtual_machine');
  const needed = distinct([...hosts, ...domain]).filter((machine) => !members.includes(machine));
  return [members, ...needed.map((machine) => [...members, machine])].map((units) =>
    redundantSetOf(cluster, guest.name, units),
  );
}

/** Returns the sets that the only domain controller forms with each role whose network name needs it in a failover. */
function setsWithController(cluster: Cluster, controller: VirtualMachine): readonly RedundantSet[] {
  return cluster.groups.all
    .filter(({ key, resources }) => key !== controller.group && resources.some(({ kind }) => kind === 'network_name'))
    .map((role) => redundantSetOf(cluster, `${controller.name}-${role.name}`, [controller, role]));
}

/** Returns the sets of the domain, of each guest or NLB cluster, and of each `or` of the applications. */
export function redundantSetsOf(cluster: Cluster, controllers = domainControllersOf(cluster)): readonly RedundantSet[] {
  const { guestClusters, nlbClusters, applications } = cluster;
  const machines = controllers.filter((controller) => controller.kind === 'virtual_machine');
  const onlyController = controllers.length === 1 ? machines : [];
  return [
    redundantSetOf(cluster, 'DC', machines),
    ...onlyController.flatMap((controller) => setsWithController(cluster, controller)),
    ...guestClusters.all.flatMap((guest) => setsOfGuest(cluster, guest, onlyController)),
    ...nlbClusters.all.map((nlb) => redundantSetOf(cluster, nlb.name, membersOf(cluster, nlb))),
    ...applications.all.flatMap((application) => setsOfApplication(cluster, application)),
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
