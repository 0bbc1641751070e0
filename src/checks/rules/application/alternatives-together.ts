/** The rule `application/alternatives-together`, explained in docs/rules/application/alternatives-together.md. */

import { blockHeaderOf, type Finding } from '../../../language/declaration';
import type { AffinityRule, Application, Group } from '../../../model/elements';
import { unique } from '../../../util/arrays';
import { keepApartFix } from '../../edits/keep-apart';
import { setValueOf } from '../../edits/value-fixes';
import type { Checked } from '../../facts/types';
import { formatSomeNames } from '../../phrases';
import { areKeptApart } from '../../queries/affinity';
import { type Choice, choicesIn, type Hosted, hasSeparateParts, rolesOf, setOfChoice } from '../../queries/redundancy';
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

/** Whether the fix of a finding adds anti-affinity classes. With a related affinity rule, it changes that instead. */
export function lacksAntiAffinityClass({ code, fixes, related }: Finding): boolean {
  return code === alternativesTogether.code && fixes.length > 0 && related.length === 0;
}

function mayMeet(design: Checked, { name, role, nodes }: Hosted, other: Hosted): boolean {
  const areApart = role && other.role && role !== other.role && areKeptApart(design, role, other.role);
  return name !== other.name && !areApart && nodes.some((node) => other.nodes.includes(node));
}

function together(design: Checked, application: Application, choice: Choice, index: number): readonly Found[] {
  const { cluster } = design;
  if (cluster.nodes.all.length < 2) return [];
  const set = setOfChoice(cluster, application, choice, index);
  const { alternatives } = set;
  const mayAllMeet = alternatives.every((own, at) =>
    alternatives
      .slice(at + 1)
      .every((others) => own.some((member) => others.some((other) => mayMeet(design, member, other)))),
  );
  const [first, second] = alternatives;
  if (!mayAllMeet || !first || !second) return [];
  const members = unique(alternatives.flat(), (member) => member.name);
  const roles = rolesOf(members);
  const areSets = hasSeparateParts(set);
  const problem = areSets
    ? `Nothing keeps ${formatSomeNames(first)} apart from ${formatSomeNames(second)}`
    : `Nothing keeps ${formatSomeNames(members)} on different nodes`;
  const found = {
    message: `${problem}, so ${application.name} can lose these alternatives at once.`,
    place: choice.place,
  };
  if (roles.length < members.length || roles.some(({ declaration }) => hasSyntaxErrors(declaration)))
    return [{ ...found, detail: 'Give each a role of its own, and keep these apart with anti-affinity.' }];
  const rule = ruleKeepingTogether(design, roles);
  if (rule) {
    const related = [{ place: blockHeaderOf(rule), message: `${rule.name} is here.` }];
    const fixes = [setValueOf(rule, 'kind', 'different_node')];
    return [{ ...found, detail: `Affinity rule ${rule.name} keeps them on the same node.`, related, fixes }];
  }
  const detail = areSets
    ? 'Give each role of one alternative an anti-affinity class with each role of the other.'
    : 'Put their roles into one anti-affinity class.';
  return [{ ...found, detail, fixes: [keepApartFix(cluster, set)] }];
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
