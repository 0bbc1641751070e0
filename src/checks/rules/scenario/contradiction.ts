/** The rule `scenario/contradiction`, explained in docs/rules/scenario/contradiction.md. */

import type { Fix, Place } from '../../../language/declaration';
import { durationUnits } from '../../../language/schema/units';
import { writeName } from '../../../language/tokens';
import type { ExpectTerm, Word } from '../../../language/tree';
import type { Cluster } from '../../../model/cluster';
import type { ClusterNode } from '../../../model/elements';
import { possibleOwners } from '../../../model/owners';
import { expectedSiteOf, siteOf } from '../../../model/sites';
import { replaceValue } from '../../edits/value-fixes';
import { formatSomeNames, ruleThresholds } from '../../phrases';
import type { DeclarationRule, Found } from '../../rule';
import {
  expectsService,
  kindOfSubject,
  powerLossOf,
  roleFailingOver,
  roleOfTerm,
  rolesNeededBy,
  timedScenariosIn,
} from './steps';
import type { Expectation, Step, TimedScenario } from './steps';

/** Finds statements that contradict themselves, the design, or another statement of their scenario. */
export const scenarioContradiction: DeclarationRule = {
  code: 'scenario/contradiction',
  severity: 'warning',
  about: ['scenario'],
  check: (bound, { cluster }) =>
    timedScenariosIn(bound).flatMap((timed) => [
      ...timed.steps.flatMap((step) => repeatedInPartition(cluster, step)),
      ...timed.expectations.flatMap(
        (expectation) =>
          onWrongNode(cluster, timed, expectation) ??
          inWrongSite(cluster, timed, expectation) ??
          withoutNodes(cluster, timed, expectation) ??
          despitePowerLoss(cluster, timed, expectation) ??
          againstEarlier(cluster, timed, expectation) ??
          [],
      ),
    ]),
};

function changeTo(place: Place, nodes: readonly ClusterNode[]): readonly Fix[] {
  return nodes.slice(0, ruleThresholds.namesInSentence).map(({ name }) => replaceValue(place, writeName(name)));
}

function repeatedInPartition(cluster: Cluster, { action, place: { declaration } }: Step): readonly Found[] {
  if (action.form !== 'partition') return [];
  const words = action.arguments.flatMap((side) => side.words);
  const keys = words.map(({ text }) => text.toLowerCase());
  const leftOut = cluster.nodes.all.filter(({ key }) => !keys.includes(key));
  return words
    .filter(({ text }, index) => keys.indexOf(text.toLowerCase()) < index)
    .map(({ text, span }) => ({
      message: `${text} is named twice in this partition, but a node is on one side only.`,
      place: { declaration, span },
      fixes: changeTo({ declaration, span }, leftOut),
    }));
}

function nodeNameOf(term: ExpectTerm): Word | undefined {
  if (term.kind === 'owned') return term.by;
  return term.kind === 'state' && term.on?.kind !== 'site' ? term.on?.name : undefined;
}

/** For a while, the cluster still reports what was on a failed node. */
const reportedMs = 10 * durationUnits.m;

function lossDuring(
  cluster: Cluster,
  steps: readonly Step[],
  node: ClusterNode,
  { time, fromMs, toMs }: Expectation,
): Step | undefined {
  return powerLossOf(cluster, steps, node, time?.kind === 'at' ? fromMs - reportedMs : fromMs, toMs);
}

function onWrongNode(cluster: Cluster, { steps }: TimedScenario, expectation: Expectation): Found | undefined {
  const { term } = expectation;
  const word = nodeNameOf(term);
  const node = cluster.nodes.get(word?.text.toLowerCase());
  const role = node && roleOfTerm(cluster, term);
  if (!word || !role || !(term.kind === 'owned' || expectsService(term))) return undefined;
  const owners = possibleOwners(cluster, role);
  const others = owners.filter((owner) => !lossDuring(cluster, steps, owner, expectation));
  const place = { ...expectation.place, span: word.span };
  const fixes = changeTo(place, others);
  if (!owners.some(({ key }) => key === node.key))
    return { message: `${role.name} is expected on ${node.name}, which is not a possible owner.`, place, fixes };
  const loss = lossDuring(cluster, steps, node, expectation);
  // A role that no other node takes keeps its owner.
  if (!loss || (term.kind === 'owned' && others.length === 0)) return undefined;
  return {
    message: `${role.name} is expected on ${node.name}, which is without power after '${loss.text}'.`,
    severity: term.kind === 'owned' ? 'hint' : 'warning',
    place,
    related: [{ place: loss.place, message: `${node.name} fails here.` }],
    fixes,
  };
}

function inWrongSite(cluster: Cluster, { steps }: TimedScenario, expectation: Expectation): Found | undefined {
  const { term, place } = expectation;
  const site = expectedSiteOf(cluster, term);
  const role = site && roleOfTerm(cluster, term);
  if (!role || !expectsService(term)) return undefined;
  const owners = possibleOwners(cluster, role).filter((owner) => siteOf(cluster, owner) === site.key);
  if (owners.some((owner) => !lossDuring(cluster, steps, owner, expectation))) return undefined;
  const obstacle = owners.length === 0 ? 'it has no possible owner' : 'its possible owners are without power';
  return { message: `${role.name} is expected in ${site.name}, where ${obstacle}.`, place };
}

function withoutNodes(cluster: Cluster, { steps }: TimedScenario, expectation: Expectation): Found | undefined {
  const { term, place } = expectation;
  const [role] = expectsService(term) ? rolesNeededBy(cluster, term) : [];
  const needsNode = term.kind === 'all_services' || (term.kind === 'cluster' && term.state.text === 'running');
  const nodes = role ? possibleOwners(cluster, role) : needsNode ? cluster.nodes.all : [];
  if (nodes.length === 0 || !nodes.every((node) => lossDuring(cluster, steps, node, expectation))) return undefined;
  return {
    message: `This cannot be met while ${formatSomeNames(nodes)} ${nodes.length > 1 ? 'are' : 'is'} without power.`,
    detail: 'A scenario does not start replicas or restore backups outside the cluster. Recovery targets check these.',
    place,
  };
}

/** Reports a failed node that should be up in the end, and a virtual machine that should not notice the failure of its node. */
function despitePowerLoss(
  cluster: Cluster,
  { steps }: TimedScenario,
  { term, time, fromMs, place }: Expectation,
): Found | undefined {
  const [first] = steps;
  if (!first || !('subject' in term)) return undefined;
  const name = term.subject.name.text;
  if (!time && term.kind === 'state' && term.state.text === 'up' && kindOfSubject(cluster, term.subject) === 'node') {
    const node = cluster.nodes.get(name.toLowerCase());
    const loss = node && powerLossOf(cluster, steps, node, Infinity);
    return loss && { message: `${name} is expected to be up, but is not repaired after '${loss.text}'.`, place };
  }
  const isAlwaysServing =
    time?.kind === 'always' && term.kind === 'state' && term.state.text === 'serving' && fromMs <= first.timeMs;
  const role =
    (term.kind === 'no_outage' && !time) || isAlwaysServing ? roleFailingOver(cluster, steps, term) : undefined;
  return (
    role && {
      message: `${role.name} starts on ${role.values.owner?.name ?? ''}, so '${first.text}' causes an outage of ${name}.`,
      detail: "A failover restarts a virtual machine. Write 'expect outage of … below', or drain the node.",
      place,
      related: [{ place: first.place, message: 'The node fails here.' }],
    }
  );
}

const opposites = ['online offline', 'serving offline', 'serving down', 'up down', 'running stopped'];

function subjectKeyOf(term: ExpectTerm): string {
  return 'subject' in term ? `${term.subject.kind?.text ?? ''} ${term.subject.name.text.toLowerCase()}` : term.kind;
}

/** Returns the key of the site that an expectation names, or that of the site of its node. */
function siteKeyOf(cluster: Cluster, term: ExpectTerm): string | undefined {
  const node = cluster.nodes.get(nodeNameOf(term)?.text.toLowerCase());
  return node ? siteOf(cluster, node) : expectedSiteOf(cluster, term)?.key;
}

function areExclusive(cluster: Cluster, one: ExpectTerm, other: ExpectTerm): boolean {
  if (subjectKeyOf(one) !== subjectKeyOf(other)) return false;
  const [node, otherNode] = [one, other].map((term) => cluster.nodes.get(nodeNameOf(term)?.text.toLowerCase()));
  if (node && otherNode && node.key !== otherNode.key) return true;
  const site = siteKeyOf(cluster, one);
  const otherSite = siteKeyOf(cluster, other);
  if (site !== undefined && otherSite !== undefined && site !== otherSite) return true;
  const states = [one, other].map((term) => ('state' in term ? term.state.text : ''));
  return opposites.includes(states.join(' ')) || opposites.includes(states.toReversed().join(' '));
}

function againstEarlier(cluster: Cluster, { expectations }: TimedScenario, own: Expectation): Found | undefined {
  const earlier = expectations
    .slice(0, own.fromMs === own.toMs ? expectations.indexOf(own) : 0)
    .find(
      ({ term, fromMs, toMs }) => fromMs === own.fromMs && toMs === own.toMs && areExclusive(cluster, term, own.term),
    );
  return (
    earlier && {
      message: 'This expectation and an earlier one cannot both be met at the same time.',
      detail: "Without 'at', 'within' or 'always', an expectation is checked at the end, wherever it is written.",
      place: own.place,
      related: [{ place: earlier.place, message: 'The other expectation is here.' }],
    }
  );
}
