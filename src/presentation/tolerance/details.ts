/** The explanation of one cell of the table of failure tolerance. Its faults are simulated again for that. */
import type { Fault } from '../../analysis/failures/faults';
import { describeReason, settingsBehind } from '../../analysis/failures/losses';
import { type Outcome, allDown, outageOf, worstEffectFirst, type Effect } from '../../analysis/failures/outcome';
import type { Service } from '../../analysis/failures/services';
import { FailureSimulator, type FailureOutcome } from '../../analysis/failures/simulator';
import {
  describeDown,
  afterSettling,
  describeEffect,
  describeStepsAndData,
  serviceNoun,
} from '../../analysis/failures/wording';
import { awaitedMembers } from '../../analysis/result/applications';
import { allEffectsOf, smallestSetsOf, type TableOutcome } from '../../analysis/tolerance/effects';
import { hasPlacement } from '../../analysis/tolerance/shortage';
import { writeWorkloads } from '../../analysis/result/scenario';
import { writeName, writeString } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import type { Application } from '../../model/elements';
import { formatMemory } from '../../model/memory';
import type { ToleranceDetails } from '../../protocol/tolerance';
import { candidatesOf } from '../../run/placements';
import { endState } from '../../run/state';
import { declaredSubjects } from '../../run/subjects';
import type { Outage, Run, Subject } from '../../run/trace';
import { unique } from '../../util/arrays';
import { formatSome, capitalised, formatCount, formatList } from '../../util/text';
import { linksTo, linksToSettings, type LineOf } from '../links';
import { outageSteps } from '../outage-steps';
import { describeWhyUntested } from '../assumptions';
import { faultLabel, faultName, formatAction } from '../verdict';
import type { ToleranceResults } from './verdict';

/** Maximum number of nodes whose free memory is listed, and of sets of faults. */
const maxShown = { nodes: 6, sets: 8 } as const;

/** How long a scenario waits for a service, in minutes, if its outage is not longer. */
const usualWait_min = 10;

/** Says how much memory a group needed and what the nodes had at that moment: the groups that follow it can take more. */
function describeMemory({ events }: Run, { group }: Service): readonly string[] {
  const placement = events.findLast(({ kind, subject }) => kind === 'placement' && subject.name === group?.name);
  const short = (placement ? candidatesOf(placement) : []).filter(({ rejected_by }) => rejected_by === 'memory');
  const needed = short.find(({ needed_mb }) => needed_mb !== undefined)?.needed_mb;
  if (needed === undefined) return [];
  const free = short
    .toSorted((one, other) => (other.free_mb ?? 0) - (one.free_mb ?? 0))
    .slice(0, maxShown.nodes)
    .map(({ node, free_mb }) => `${node} ${formatMemory(Math.max(0, free_mb ?? 0))}`);
  const isLast = events.findLast(({ kind }) => kind === 'placement') === placement;
  const later = isLast ? '' : ' Less can be free after the other roles are placed.';
  return [
    `It needs ${formatMemory(needed)}. Free memory when the cluster tried to place it: ${formatList(free)}.${later}`,
  ];
}

function describeOutcome(simulator: FailureSimulator, outcome: FailureOutcome, service: Service): readonly string[] {
  const { run, lossOf } = outcome;
  const others = allDown(outcome).filter((one) => one !== service);
  if (outageOf(outcome, service) < Infinity) {
    const owner = service.group && endState(run).get('group', service.group.name, 'owner');
    return typeof owner === 'string' ? [`It runs on ${owner} afterwards.`] : [];
  }
  const loss = lossOf(service);
  const { why } = loss;
  return [
    `Reason: ${describeReason([loss])}.`,
    ...(why === 'memory' ? describeMemory(run, service) : []),
    ...(why === 'memory' && hasPlacement(simulator, outcome) === true
      ? ['The remaining nodes have enough memory for all, but the placement policy of the cluster does not find it.']
      : []),
    ...(others.length > 0
      ? [
          `${formatCount(others.length, `other ${serviceNoun(others)}`)} ${others.length === 1 ? 'does' : 'do'} not run either.`,
        ]
      : []),
  ];
}

function describeMembers(cluster: Cluster, run: Run, outage: Outage | undefined): readonly string[] {
  if (!outage) return [];
  return [`It ${outage.to_ms === null ? 'lacks' : 'waits for'} ${formatSome(awaitedMembers(cluster, run, outage))}.`];
}

/** Returns a scenario that passes when the service survives the faults. */
function scenarioOf(
  { scenarios }: Cluster,
  { faults, run }: FailureOutcome,
  service: Service | Application,
  effect: Effect | undefined,
): string {
  const what = faults.length === 0 ? 'No failure' : `Loss of ${formatList(faults.map(faultName))}`;
  const title = `${what}: ${service.name}`;
  let name = title;
  for (let number = 2; scenarios.get(name.toLowerCase()); number += 1) name = `${title} (${number})`;
  const wait_min = Math.max(
    usualWait_min,
    effect?.level === 'interrupted' ? Math.ceil(effect.outage_ms / 60_000) + 1 : 0,
  );
  const subject = `${service.kind === 'virtual_machine' ? '' : `${service.kind} `}${writeName(service.name)}`;
  const expectations = [subject, ...(service.kind === 'application' ? [] : writeWorkloads(service))].map((written) =>
    effect ? `  expect outage of ${written} below ${wait_min}m\n` : `  expect no outage of ${written}\n`,
  );
  const actions = run.input.actions.map((action) => `  at ${formatAction(action)}\n`);
  return `scenario ${writeString(name)} {\n${actions.join('')}${expectations.join('')}}\n`;
}

function describeSets({ found }: ToleranceResults, position: number): readonly string[] {
  const sets = smallestSetsOf(found, position).map((faults) => faults.map(faultName).join(' + ') || 'no failure');
  const rest = sets.length - maxShown.sets;
  return rest > 0 ? [...sets.slice(0, maxShown.sets), `… and ${rest} more`] : sets;
}

function linksOf(
  cluster: Cluster,
  faults: readonly Fault[],
  service: Service | Application,
  lineOf: LineOf,
): ToleranceDetails['links'] {
  const own: Subject =
    service.kind !== 'application' && service.group ? { kind: 'group', name: service.group.name } : service;
  const elements = [...faults, own].flatMap(({ kind, name }) => {
    const element = kind === 'witness' ? undefined : declaredSubjects[kind](cluster).get(name.toLowerCase());
    return element ? [[`${kind === 'group' ? 'role' : kind} ${name}`, element] as const] : [];
  });
  return linksTo(lineOf, elements);
}

/** Explains what a failure does to the services of a column, by the example of the one that is affected most. */
export function toleranceDetails(
  results: ToleranceResults,
  failure: TableOutcome,
  column: readonly number[],
  lineOf: LineOf,
): ToleranceDetails | null {
  const { cluster, plan } = results;
  const members = new Set(column);
  const [effect] = allEffectsOf(failure)
    .filter(({ service }) => members.has(service))
    .sort(worstEffectFirst);
  const position = effect?.service ?? column[0] ?? -1;
  const service = plan.services[position] ?? cluster.applications.all[position - plan.services.length];
  if (!service) return null;
  const isApplication = service.kind === 'application';
  const ownEffect = ({ applications }: Outcome) => applications.find(({ name }) => name === service.name);
  const lengthIn = (way: Outcome): number =>
    isApplication ? (ownEffect(way)?.outage_ms ?? 0) : outageOf(way, service);
  const { faults } = failure;
  const simulator = new FailureSimulator(cluster);
  const outcome = simulator
    .outcomesAt(faults, simulator.starts[effect?.isAfterSettling ? 1 : 0] ?? 0)
    .reduce((worst, one) => (lengthIn(one) > lengthIn(worst) ? one : worst));
  const { run } = outcome;
  const names = formatList(faults.map((one) => (one.kind === 'link' ? faultLabel(cluster, one) : one.name)));
  const what = faults.length === 0 ? 'Without a failure' : `${names} ${faults.length === 1 ? 'fails' : 'fail'}`;
  const isUntested = isApplication ? effect?.level === 'untested' : !effect && outcome.notTested.includes(service);
  const untested = isUntested ? outcome.untested : undefined;
  const unaffected = `${service.name} ${untested ? 'was not tested' : 'is not affected'}`;
  const isRestored = isApplication
    ? ownEffect(failure)?.needsAdministrator
    : failure.recovery?.restores.includes(service);
  const ofRecovery = isRestored
    ? [`It needs an administrator${describeStepsAndData(failure, ': ')}.`]
    : effect?.mayLoseData
      ? ['It may lose data, because a replica takes over that can lack the last writes.']
      : [];
  const outage = run.outages.findLast(({ subject }) => subject.kind === service.kind && subject.name === service.name);
  const result =
    effect?.level === 'down' && !isApplication
      ? describeDown([service], outcome.lost)
      : effect && describeEffect(service.name, 1, effect);
  const settings = settingsBehind(outcome.lost.filter((loss) => loss.service === service));
  const links = [...linksToSettings(lineOf, cluster, settings), ...linksOf(cluster, faults, service, lineOf)];
  return {
    title: `${what}${outcome.isAfterSettling ? ` ${afterSettling}` : ''}: ${result ?? unaffected}`,
    sentences: untested
      ? [describeWhyUntested(untested)]
      : [
          ...(isApplication ? describeMembers(cluster, run, outage) : describeOutcome(simulator, outcome, service)),
          ...ofRecovery,
        ],
    steps:
      effect && outage
        ? outageSteps(run, outage).map(({ after_ms, text }) => ({ time: formatRounded(after_ms), text }))
        : [],
    actions: run.input.actions.map(formatAction),
    name: capitalised(run.input.actions.map(({ text }) => text).join(', ')),
    scenario: scenarioOf(cluster, outcome, service, effect),
    links: unique(links, ({ label }) => label),
    service: service.name,
    sets: describeSets(results, position),
  };
}
