/** The rule `application/alternatives-together`, explained in docs/rules/application/alternatives-together.md. */

import { blockHeaderOf } from '../../../language/declaration';
import { machineOfWorkload } from '../../../model/applications';
import type { Cluster } from '../../../model/cluster';
import type { AffinityRule, Application, ClusterNode, Group } from '../../../model/elements';
import { possibleOwners } from '../../../model/owners';
import type { Dependency } from '../../../model/values';
import { distinct, present, unique } from '../../../util/arrays';
import { keepSetsApart, putInOneClass } from '../../edits/anti-affinity';
import { setValueOf } from '../../edits/value-fixes';
import type { Checked } from '../../facts/types';
import { formatSomeNames } from '../../phrases';
import { areKeptApart } from '../../queries/affinity';
import { findMember } from '../../queries/applications';
import { hasSyntaxErrors } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** Finds an `or` of which no two alternatives are kept on different nodes. */
export const alternativesTogether: DeclarationRule = {
  code: 'application/alternatives-together',
  severity: 'warning',
  about: ['application'],
  check: ({ parts }, design) =>
    parts.applications.flatMap((application) =>
      choicesIn(application.values.needs).flatMap((choice, index) => together(design, application, choice, index)),
    ),
};

type Choice = Exclude<Dependency, { readonly kind: 'resource' }>;

function choicesIn(expression: Dependency | undefined): readonly Choice[] {
  if (!expression || expression.kind === 'resource') return [];
  return [...(expression.kind === 'or' ? [expression] : []), ...expression.operands.flatMap(choicesIn)];
}

/** A member that runs on a node. A virtual machine without a role stays on its host. */
interface Hosted {
  readonly name: string;
  readonly role: Group | undefined;
  readonly nodes: readonly ClusterNode[];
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
  const role = cluster.groups.get(unit.kind === 'group' ? unit.key : unit.group);
  const host = unit.kind === 'group' ? undefined : cluster.nodes.get(unit.values.host?.key);
  return [{ name: member.name, role, nodes: role ? possibleOwners(cluster, role) : present(host) }];
}

function mayMeet(design: Checked, { name, role, nodes }: Hosted, other: Hosted): boolean {
  const areApart = role && other.role && role !== other.role && areKeptApart(design, role, other.role);
  return name !== other.name && !areApart && nodes.some((node) => other.nodes.includes(node));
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

function together(design: Checked, { name }: Application, choice: Choice, index: number): readonly Found[] {
  const { cluster } = design;
  if (cluster.nodes.all.length < 2) return [];
  const alternatives = alternativesOf(cluster, choice);
  const mayAllMeet = alternatives.every((own, at) =>
    alternatives
      .slice(at + 1)
      .every((others) => own.some((member) => others.some((other) => mayMeet(design, member, other)))),
  );
  const [first, second] = alternatives;
  if (!mayAllMeet || !first || !second) return [];
  const members = unique(alternatives.flat(), (member) => member.name);
  const roles = rolesOf(members);
  // In `(A and B) or (C and D)`, A and B can share a node. With a member in several alternatives, no two can.
  const areSets = members.length > alternatives.length && members.length === alternatives.flat().length;
  const problem = areSets
    ? `Nothing keeps ${formatSomeNames(first)} apart from ${formatSomeNames(second)}`
    : `Nothing keeps ${formatSomeNames(members)} on different nodes`;
  const found = { message: `${problem}, so ${name} can lose these alternatives at once.`, place: choice.place };
  if (roles.length < members.length || roles.some(({ declaration }) => hasSyntaxErrors(declaration)))
    return [{ ...found, detail: 'Give each a role of its own, and keep these apart with anti-affinity.' }];
  const rule = ruleKeepingTogether(design, roles);
  if (rule) {
    const related = [{ place: blockHeaderOf(rule), message: `${rule.name} is here.` }];
    const fixes = [setValueOf(rule, 'kind', 'different_node')];
    return [{ ...found, detail: `Affinity rule ${rule.name} keeps them on the same node.`, related, fixes }];
  }
  if (areSets) {
    const detail = 'Give each role of one alternative an anti-affinity class with each role of the other.';
    return [{ ...found, detail, fixes: [keepSetsApart(rolesOf(first), rolesOf(second))] }];
  }
  const fixes = [putInOneClass(roles, index === 0 ? name : `${name} ${index + 1}`)];
  return [{ ...found, detail: 'Put their roles into one anti-affinity class.', fixes }];
}

function rolesOf(members: readonly Hosted[]): readonly Group[] {
  return distinct(members.flatMap(({ role }) => present(role)));
}

/** Returns an affinity rule that wants all the roles on one node. An anti-affinity class would contradict it. */
function ruleKeepingTogether({ cluster, facts }: Checked, roles: readonly Group[]): AffinityRule | undefined {
  return roles
    .flatMap(({ key }) => facts.affinityRules(key))
    .flatMap((key) => cluster.affinityRules.get(key) ?? [])
    .find(
      ({ key, values }) =>
        values.kind === 'same_node' && roles.every((role) => facts.affinityRules(role.key).includes(key)),
    );
}
