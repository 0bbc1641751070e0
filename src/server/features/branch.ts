/** Compares two runs of a design, for the page that shows them side by side. */

import type { Cluster } from '../../model/cluster';
import { formatDuration } from '../../model/duration';
import { allGroups } from '../../model/guest-clusters';
import { totalDuration } from '../../presentation/result/outages';
import {
  differenceRequest,
  type ComparedMetric,
  type ComparedOutage,
  type ComparedRun,
  type ComparedState,
  type DifferenceParams,
  type DifferenceResult,
  type DifferenceRow,
} from '../../protocol/branch';
import { countWhile } from '../../run/columns';
import { sharedSteps } from '../../run/history';
import type { ClusterState } from '../../run/state';
import type { Outage, Run } from '../../run/trace';
import { countOf, formatState } from '../../util/text';
import type { ServerContext } from '../requests';
import { stepOf, type RunningSimulation, type Simulations } from './simulation/sessions';

type Events = Run['events'];

/** Counts the events before a time. `isIncluded`: also counts those at that time. */
function eventsBefore(events: Events, time_ms: number, isIncluded: boolean): number {
  return countWhile(events.length, (place) => {
    const at = events[place]?.time_ms ?? Infinity;
    return at < time_ms || (isIncluded && at === time_ms);
  });
}

/**
 * Returns the step of another run at the same time. While the runs are equal, this is the same step. Afterwards it is
 * the last one at that time or, if many events happen at the same time, the one at the same distance from the first.
 */
export function alignedStep(one: Run, step: number, other: Run): number {
  const event = one.events[step - 1];
  if (step <= sharedSteps(one, other) || !event) return Math.min(step, other.events.length);
  const { time_ms } = event;
  const end = eventsBefore(other.events, time_ms, true);
  if (one.events[step]?.time_ms !== time_ms) return end;
  const into = step - eventsBefore(one.events, time_ms, false);
  return Math.min(end, eventsBefore(other.events, time_ms, false) + into);
}

type Kind = DifferenceRow['kind'];

/** Maximum number of rows to list. The rest is only counted. */
const limits = { rows: 500, outages: 200 } as const;

function textIn(state: ClusterState, kind: Kind, name: string, property: 'state' | 'owner' | 'status'): string | null {
  const value = state.get(kind, name, property);
  return typeof value === 'string' && value !== '' ? value : null;
}

function comparedIn(state: ClusterState, kind: Kind, name: string): ComparedState {
  const now = textIn(state, kind, name, 'state');
  const owner = textIn(state, kind, name, 'owner');
  const status = textIn(state, kind, name, 'status');
  if (now === null) return { state: null, text: 'not in this run' };
  const where = owner === null ? formatState(now) : `${formatState(now)} on ${owner}`;
  return { state: now, text: status === null ? where : `${where}, ${formatState(status)}` };
}

/**
 * Returns the nodes and groups of both designs without duplicates. The designs can differ because each session keeps
 * the one it started with.
 */
function elementsOf(clusters: readonly Cluster[]): readonly (readonly [Kind, string])[] {
  const elements = new Map<string, readonly [Kind, string]>();
  for (const cluster of new Set(clusters)) {
    for (const { name, key } of cluster.nodes.all) elements.set(`node ${key}`, ['node', name]);
    for (const { name, key } of allGroups(cluster)) elements.set(`group ${key}`, ['group', name]);
  }
  return [...elements.values()];
}

/** Returns a simulation as if it were paused at a step. */
function simulationAt(running: RunningSimulation, step: number): RunningSimulation {
  const { presentation } = running;
  const { run, history } = presentation;
  return {
    ...running,
    presentation: { ...presentation, step, event: run.events[step - 1], state: history.at(step) },
  };
}

function comparedRun(at: RunningSimulation, pausedAt: number): ComparedRun {
  return { session: at.session, comparedStep: stepOf(at), pausedAt };
}

/** Compares two simulations at the current time of the leading one, and both runs as a whole. */
export function compareRuns(simulations: Simulations, { session, other, lead }: DifferenceParams): DifferenceResult {
  const [first, second] = [simulations.presentationIn(session), simulations.presentationIn(other)];
  if (!first || !second) return null;
  const [run, otherRun] = [first.presentation.run, second.presentation.run];
  const isOwnLead = lead === 'own';
  const one = isOwnLead ? first : simulationAt(first, alignedStep(otherRun, second.presentation.step, run));
  const two = isOwnLead ? simulationAt(second, alignedStep(run, first.presentation.step, otherRun)) : second;
  const { design, state } = one.presentation;
  const elements = elementsOf([design.cluster, two.presentation.design.cluster]);
  const rows = elements.flatMap(([kind, name]): readonly DifferenceRow[] => {
    const own = comparedIn(state, kind, name);
    const theirs = comparedIn(two.presentation.state, kind, name);
    return own.text === theirs.text ? [] : [{ kind, name, own, other: theirs }];
  });
  const shared = sharedSteps(run, otherRun);
  const next = Math.min(run.events[shared]?.time_ms ?? Infinity, otherRun.events[shared]?.time_ms ?? Infinity);
  const outages = outagesThatDiffer(run, otherRun);
  return {
    cluster: design.cluster.name,
    time_ms: (isOwnLead ? one : two).presentation.event?.time_ms ?? 0,
    own: comparedRun(one, first.presentation.step),
    other: comparedRun(two, second.presentation.step),
    fork: next === Infinity ? null : { step: shared, time_ms: next },
    rows: rows.slice(0, limits.rows),
    unlisted: Math.max(0, rows.length - limits.rows),
    same: elements.length - rows.length,
    metrics: metricsOf(run, otherRun),
    outages: outages.slice(0, limits.outages),
    unlistedOutages: Math.max(0, outages.length - limits.outages),
    end_ms: Math.max(run.end_ms, otherRun.end_ms),
  };
}

/** The outages of a run, by kind and name of the element. */
type Outages = ReadonlyMap<string, readonly Outage[]>;

const known = new WeakMap<Run, Outages>();

/** Returns the outages of a run. Cached. */
function outagesOf(run: Run): Outages {
  const before = known.get(run);
  if (before) return before;
  const elements = new Map<string, Outage[]>();
  for (const outage of run.outages) {
    const key = `${outage.subject.kind} ${outage.subject.name}`;
    const list = elements.get(key);
    if (list) list.push(outage);
    else elements.set(key, [outage]);
  }
  known.set(run, elements);
  return elements;
}

const none: readonly Outage[] = [];

function totalOf(outages: readonly Outage[]): string {
  const lasting = totalDuration(outages);
  if (outages.length === 0) return 'none';
  return lasting === Infinity ? 'to the end' : formatDuration(lasting);
}

function machinesIn(outages: Outages): readonly (readonly Outage[])[] {
  return [...outages.values()].filter(([first]) => first?.subject.kind === 'virtual_machine');
}

function isDown(outages: readonly Outage[]): boolean {
  return outages.some(({ to_ms }) => to_ms === null);
}

function longestIn(machines: readonly (readonly Outage[])[]): string {
  const longest = machines.reduce((limits, one) => (totalDuration(one) > totalDuration(limits) ? one : limits), none);
  const name = longest[0]?.subject.name;
  return name === undefined ? 'none' : `${totalOf(longest)}, ${name}`;
}

function expectationsIn({ verdicts }: Run): string {
  return verdicts.length === 0
    ? 'none'
    : `${verdicts.filter(({ passed }) => passed).length} of ${verdicts.length} passed`;
}

/** Compares the key numbers of two complete runs. */
function metricsOf(own: Run, other: Run): readonly ComparedMetric[] {
  const [ownMachines, otherMachines] = [machinesIn(outagesOf(own)), machinesIn(outagesOf(other))];
  const down = (machines: readonly (readonly Outage[])[]): string => String(machines.filter(isDown).length);
  const ends = (run: Run): string => `${formatDuration(run.end_ms)}, ${countOf(run.events.length, 'event')}`;
  const metrics: readonly ComparedMetric[] = [
    { label: 'VMs with an outage', own: String(ownMachines.length), other: String(otherMachines.length) },
    { label: 'Longest outage', own: longestIn(ownMachines), other: longestIn(otherMachines) },
    { label: 'VMs down at the end', own: down(ownMachines), other: down(otherMachines) },
    { label: 'Expectations', own: expectationsIn(own), other: expectationsIn(other) },
    { label: 'Runs to', own: ends(own), other: ends(other) },
  ];
  return own.verdicts.length + other.verdicts.length > 0
    ? metrics
    : metrics.filter(({ label }) => label !== 'Expectations');
}

function barsOf(outages: readonly Outage[]): ComparedOutage['own'] {
  return { total: totalOf(outages), bars: outages.map(({ from_ms, to_ms }) => ({ from_ms, to_ms })) };
}

function isSame(one: readonly Outage[], other: readonly Outage[]): boolean {
  return (
    one.length === other.length &&
    one.every(({ from_ms, to_ms }, index) => other[index]?.from_ms === from_ms && other[index].to_ms === to_ms)
  );
}

/** Returns the outages that differ between the runs, the largest difference first. */
function outagesThatDiffer(own: Run, other: Run): readonly ComparedOutage[] {
  const [ours, theirs] = [outagesOf(own), outagesOf(other)];
  const keys = [...new Set([...ours.keys(), ...theirs.keys()])];
  const rows = keys.flatMap((key) => {
    const [one, two] = [ours.get(key) ?? none, theirs.get(key) ?? none];
    const name = (one[0] ?? two[0])?.subject.name;
    if (name === undefined || isSame(one, two)) return [];
    const [lastsHere, lastsThere] = [totalDuration(one), totalDuration(two)];
    const apart = lastsHere === lastsThere ? 0 : Math.abs(lastsHere - lastsThere);
    return [{ apart, row: { name, own: barsOf(one), other: barsOf(two) } }];
  });
  return rows
    .toSorted((one, two) => (one.apart === two.apart ? 0 : two.apart > one.apart ? 1 : -1))
    .map(({ row }) => row);
}

export function serveBranch({ requests }: ServerContext, simulations: Simulations): void {
  requests.handle(differenceRequest, 'The comparison of two simulations', (params) => compareRuns(simulations, params));
}
