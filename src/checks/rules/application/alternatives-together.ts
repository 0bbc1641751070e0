/** The rule `application/alternatives-together`, explained in docs/rules/application/alternatives-together.md. */

import { machineOfWorkload } from '../../../model/applications';
import type { Cluster } from '../../../model/cluster';
import type { Application, ClusterNode, Group } from '../../../model/elements';
import { possibleOwners } from '../../../model/owners';
import type { Dependency, Ref } from '../../../model/values';
import { distinct, present, unique } from '../../../util/arrays';
import { putInOneClass } from '../../edits/anti-affinity';
import type { Checked } from '../../facts/types';
import { formatSomeNames } from '../../phrases';
import { areKeptApart } from '../../queries/affinity';
import { findMember } from '../../queries/applications';
import { dependencyTermsOf } from '../../queries/dependencies';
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

function hostedMember(cluster: Cluster, { key }: Ref): readonly Hosted[] {
  const member = findMember(cluster, key);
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

function together(design: Checked, { name }: Application, choice: Choice, index: number): readonly Found[] {
  const { cluster } = design;
  if (cluster.nodes.all.length < 2 || dependencyTermsOf(choice).length > maxMembers) return [];
  const alternatives = choice.operands.map((operand) =>
    dependencyTermsOf(operand).flatMap((term) => hostedMember(cluster, term)),
  );
  const mayAllMeet = alternatives.every((own, at) =>
    alternatives
      .slice(at + 1)
      .every((others) => own.some((member) => others.some((other) => mayMeet(design, member, other)))),
  );
  if (!mayAllMeet || alternatives.length < 2) return [];
  const members = unique(alternatives.flat(), (member) => member.name);
  const roles = distinct(members.flatMap(({ role }) => present(role)));
  const canSeparate = roles.length === members.length && !roles.some(({ declaration }) => hasSyntaxErrors(declaration));
  return [
    {
      message: `Nothing keeps ${formatSomeNames(members)} on different nodes, so ${name} can lose these alternatives at once.`,
      detail: canSeparate
        ? 'Put their roles into one anti-affinity class.'
        : 'Give each a role of its own, and put these into one anti-affinity class.',
      place: choice.place,
      fixes: canSeparate ? [putInOneClass(roles, index === 0 ? name : `${name} ${index + 1}`)] : [],
    },
  ];
}
