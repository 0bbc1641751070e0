/** The rule `affinity/rule-without-effect`, explained in docs/rules/affinity/rule-without-effect.md. */

import { blockHeaderOf } from '../../../language/declaration';
import type { AffinityRule, Group } from '../../../model/elements';
import { groupBy } from '../../../util/arrays';
import { countOf, formatList } from '../../../util/text';
import { antiAffinityClassesOf, classKeysOf, writtenClassOf } from '../../edits/anti-affinity';
import { removeKeepingComments } from '../../edits/text';
import { setValueOf } from '../../edits/value-fixes';
import type { Checked } from '../../facts/types';
import { formatSomeNames } from '../../phrases';
import { affinityPhrases, type AffinityKind } from '../../queries/affinity';
import { elementsIn, groupsIn } from '../../queries/elements';
import { writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/** For each kind of rule, the kinds with the opposite effect. */
const opposites: Readonly<Record<AffinityKind, readonly AffinityKind[]>> = {
  same_node: ['different_node', 'different_fault_domain'],
  different_node: ['same_node'],
  same_fault_domain: ['different_fault_domain'],
  different_fault_domain: ['same_node', 'same_fault_domain'],
};

/** Finds affinity rules that can never be met, and rules that have no effect. */
export const ruleWithoutEffect: DeclarationRule = {
  code: 'affinity/rule-without-effect',
  severity: 'warning',
  about: ['affinity_rule', 'anti_affinity_class_names='],
  check: (declaration, design) => [
    ...elementsIn(declaration, 'affinity_rule').flatMap((rule) => {
      const { kind, groups } = rule.values;
      if (!kind || !groups) return [];
      const keys = new Set(groups.map(({ key }) => key));
      return (
        tooFewGroups(rule, keys) ??
        tooFewPlaces(rule, kind, keys, design) ??
        contradictsClass(rule, kind, keys, design) ??
        contradiction(rule, kind, keys, design)
      );
    }),
    ...groupsIn(declaration).flatMap((group) => rolesAsClasses(group, design)),
  ],
};

/** Reports a class that only this group has and that is the name of another group, which was probably meant. */
function rolesAsClasses(group: Group, { cluster, facts }: Checked): readonly Found[] {
  return classKeysOf(group).flatMap((key) => {
    const other = key === group.key || facts.classMembers(key).length > 1 ? undefined : cluster.groups.get(key);
    const written = other && writtenClassOf(group, key);
    if (!other || !written) return [];
    const message = `This does not keep ${group.name} apart from ${other.name}: ${written.text} is read as a class that no other role has.`;
    const detail = 'Give both roles the same class.';
    return [{ message, detail, place: written.place }];
  });
}

type Keys = ReadonlySet<string>;

function tooFewGroups(rule: AffinityRule, { size }: Keys): Found | undefined {
  if (size > 1) return undefined;
  const message = `${rule.name} has only ${countOf(size, 'role')}, but an affinity rule needs at least two.`;
  return { message, place: writtenValueOf(rule, 'groups') };
}

/** Reports rules with more groups than places to separate them, or with only one place to keep them together. */
function tooFewPlaces(rule: AffinityRule, kind: AffinityKind, { size }: Keys, { cluster }: Checked): Found | undefined {
  const { nodes, sites, racks } = cluster;
  const isAboutNodes = kind === 'same_node' || kind === 'different_node';
  const domains = sites.all.length === 0 && racks.all.length > 0 ? 'rack' : 'site';
  const count = (isAboutNodes ? nodes : domains === 'rack' ? racks : sites).all.length;
  const needed = kind.startsWith('different') ? size : 2;
  if (count >= needed) return undefined;
  const message = `${rule.name} needs ${countOf(needed, isAboutNodes ? 'node' : domains)}, but the design has ${count}.`;
  return { message, place: writtenValueOf(rule, 'kind') };
}

/** Reports a rule that wants roles on one node, although an anti-affinity class keeps them apart. */
function contradictsClass(rule: AffinityRule, kind: AffinityKind, keys: Keys, { cluster }: Checked): Found | undefined {
  if (kind !== 'same_node') return undefined;
  const memberships = [...keys]
    .flatMap((key) => cluster.groups.get(key) ?? [])
    .flatMap((group) => classKeysOf(group).map((key) => ({ group, key })));
  const shared = [...groupBy(memberships, ({ key }) => key).values()].find(({ length }) => length > 1);
  if (!shared) return undefined;
  const [{ group: first, key }] = shared;
  const name = antiAffinityClassesOf(first).find((one) => one.toLowerCase() === key) ?? key;
  return {
    message: `${rule.name} wants ${formatSomeNames(shared.map(({ group }) => group))} on the same node, but their anti-affinity class ${name} keeps them apart.`,
    detail: 'Change the rule, or take the roles out of the class.',
    place: writtenValueOf(rule, 'kind'),
    related: shared.map(({ group }) => ({
      place: writtenClassOf(group, key)?.place ?? blockHeaderOf(group),
      message: `${group.name} is in class ${name}.`,
    })),
    fixes: [setValueOf(rule, 'kind', 'different_node')],
  };
}

/** Reports contradicting rules once, at the second one. */
function contradiction(
  rule: AffinityRule,
  kind: AffinityKind,
  keys: Keys,
  { cluster, facts }: Checked,
): readonly Found[] {
  const rulesAbove = (key: string): readonly string[] => {
    const all = facts.affinityRules(key);
    return all.slice(0, all.indexOf(rule.key));
  };
  return [...new Set([...keys].flatMap(rulesAbove))].flatMap((key) => {
    const other = cluster.affinityRules.get(key);
    if (!other?.values.kind || !opposites[kind].includes(other.values.kind)) return [];
    const both = new Map(other.values.groups?.filter((ref) => keys.has(ref.key)).map((ref) => [ref.key, ref.name]));
    if (both.size < 2) return [];
    return [
      {
        message: `${rule.name} wants ${formatList([...both.values()])} ${affinityPhrases[kind]}, but ${other.name} wants them ${affinityPhrases[other.values.kind]}.`,
        detail: 'Remove one of the rules.',
        place: writtenValueOf(rule, 'kind'),
        related: [{ place: blockHeaderOf(other), message: `${other.name} is here.` }],
        fixes: [rule, other].map(({ name, declaration, block }) => ({
          title: `Remove rule ${name}`,
          preferred: false,
          edits: [removeKeepingComments(declaration, block.span)],
        })),
      },
    ];
  });
}
