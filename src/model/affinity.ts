/** Which roles the affinity rules and anti-affinity classes of a design keep apart, and how strictly. */

import type { Cluster } from './cluster';
import type { AffinityRule, Group } from './elements';
import { hasFaultDomains } from './sites';

const none: readonly never[] = [];

/** Returns a function for the affinity rules that name a group, by its key. */
export function affinityRulesOf({ affinityRules }: Cluster): (key: string) => readonly AffinityRule[] {
  const rules = new Map<string, AffinityRule[]>();
  for (const rule of affinityRules.all) {
    for (const key of new Set(rule.values.groups?.map((group) => group.key))) {
      const own = rules.get(key) ?? [];
      own.push(rule);
      rules.set(key, own);
    }
  }
  return (key) => rules.get(key) ?? none;
}

/** Checks whether a rule keeps roles apart even if one must stay offline. */
export function isStrictRule(cluster: Cluster, { values: { kind, soft } }: AffinityRule): boolean {
  return !soft && (kind === 'different_node' || (kind === 'different_fault_domain' && hasFaultDomains(cluster)));
}

/** A class or rule that keeps its roles on different nodes. */
export interface AntiAffinity {
  /** In lower case. That of a rule begins with a line break, so that it differs from every declared class. */
  readonly name: string;
  /** A role stays offline rather than break it. */
  readonly isEnforced: boolean;
  readonly separates: 'nodes' | 'fault domains';
  /** Undefined for a class. */
  readonly rule: AffinityRule | undefined;
}

/** Returns a function for the classes and rules that keep a group apart from others. A soft rule about fault domains only ranks nodes. */
export function antiAffinitiesOf(cluster: Cluster): (group: Group) => readonly AntiAffinity[] {
  const rulesOf = affinityRulesOf(cluster);
  const isEnforced = cluster.settings?.values.cluster_enforced_anti_affinity === true;
  const ofClass = (name: string): AntiAffinity => ({
    name: name.toLowerCase(),
    isEnforced,
    separates: 'nodes',
    rule: undefined,
  });
  const ofRule = (rule: AffinityRule): readonly AntiAffinity[] => {
    const name = `\n${rule.key}`;
    const isStrict = isStrictRule(cluster, rule);
    if (rule.values.kind === 'different_node')
      return [{ name, isEnforced: isEnforced || isStrict, separates: 'nodes', rule }];
    return isStrict ? [{ name, isEnforced: true, separates: 'fault domains', rule }] : none;
  };
  return ({ key, values }) => {
    const classes = values.anti_affinity_class_names?.map(ofClass) ?? none;
    const rules = rulesOf(key);
    return rules.length === 0 ? classes : [...classes, ...rules.flatMap(ofRule)];
  };
}

/** Returns a function for the names of the classes and rules that keep a group apart from others. */
export function antiAffinityClassesOf(cluster: Cluster): (group: Group) => readonly string[] {
  const of = antiAffinitiesOf(cluster);
  return (group) => of(group).map(({ name }) => name);
}

/** The same for those that are enforced: groups with a common name never meet on a node. */
export function enforcedClasses(cluster: Cluster): (group: Group) => readonly string[] {
  const of = antiAffinitiesOf(cluster);
  return (group) => of(group).flatMap(({ name, isEnforced }) => (isEnforced ? name : none));
}
