/** Compares two runs of a design, for the page that shows them side by side. */

import { shownStatusesAt } from '../../analysis/result/statuses';
import { runResult } from '../../analysis/result/result';
import type { PausedStep } from '../../debug/playback';
import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import { allGroups } from '../../model/guest-clusters';
import { describeInlineState } from '../../presentation/inline-state';
import { describeResult, formatAffected } from '../../presentation/result/headline';
import { formatOutageTotal } from '../../presentation/result/reasons';
import { describeRun } from '../../presentation/timeline/story';
import {
  differenceRequest,
  type ComparedMetric,
  type ComparedOutage,
  type ComparedRun,
  type ComparedState,
  type DifferenceParams,
  type DifferenceResult,
  type DifferenceRow,
  type DifferentAction,
} from '../../protocol/branch';
import { countWhile } from '../../run/columns';
import { sharedSteps } from '../../run/history';
import { totalDuration } from '../../run/outages';
import { subjectKey, type Outage, type Run } from '../../run/trace';
import { groupBy } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import { formatSome } from '../../util/text';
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

const statusesOf = memoize(({ design, run, step }: PausedStep) => shownStatusesAt(design.cluster, run, step));

function comparedIn(paused: PausedStep, kind: Kind, name: string): ComparedState {
  const status = statusesOf(paused).of({ kind, name });
  if (!status) return { state: null, text: 'not in this run' };
  // An element that is down in both runs does not differ just because one of them has ended.
  const state = status.reason;
  return { state, text: describeInlineState({ kind, name }, { ...status, state }, paused.state).text };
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
  const event = run.events[step - 1];
  return {
    ...running,
    presentation: {
      ...presentation,
      step,
      event,
      time_ms: event?.time_ms ?? 0,
      isWaiting: false,
      state: history.at(step),
    },
  };
}

const states = { green: 'online', amber: 'pending', red: 'failed' } as const;

function comparedRun(at: RunningSimulation, pausedAt: number): ComparedRun {
  const { design, run } = at.presentation;
  const { mark, headline } = describeResult(design.cluster, run);
  const result = { state: states[mark], title: headline };
  return { title: describeRun(design.cluster, run), result, comparedStep: stepOf(at), pausedAt };
}

function actionsOnlyIn(run: DifferentAction['run'], { input }: Run, other: Run): readonly DifferentAction[] {
  const keyOf = ({ time_ms, text }: Omit<DifferentAction, 'run'>): string => `${time_ms} ${text}`;
  const shared = new Set(other.input.actions.map(keyOf));
  return input.actions.filter((one) => !shared.has(keyOf(one))).map(({ time_ms, text }) => ({ run, time_ms, text }));
}

/** Compares two simulations at the current time of the leading one, and both runs as a whole. */
export function compareRuns(simulations: Simulations, { session, other, lead }: DifferenceParams): DifferenceResult {
  const [first, second] = [simulations.presentationIn(session), simulations.presentationIn(other)];
  if (!first || !second) return null;
  const [run, otherRun] = [first.presentation.run, second.presentation.run];
  const isOwnLead = lead === 'own';
  const one = isOwnLead ? first : simulationAt(first, alignedStep(otherRun, second.presentation.step, run));
  const two = isOwnLead ? simulationAt(second, alignedStep(run, first.presentation.step, otherRun)) : second;
  const { design } = one.presentation;
  const elements = elementsOf([design.cluster, two.presentation.design.cluster]);
  const rows = elements.flatMap(([kind, name]): readonly DifferenceRow[] => {
    const own = comparedIn(one.presentation, kind, name);
    const theirs = comparedIn(two.presentation, kind, name);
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
    actions: [...actionsOnlyIn('own', run, otherRun), ...actionsOnlyIn('other', otherRun, run)].sort(
      (first, later) => first.time_ms - later.time_ms,
    ),
    rows: rows.slice(0, limits.rows),
    unlisted: Math.max(0, rows.length - limits.rows),
    same: elements.length - rows.length,
    metrics: metricsOf(first.presentation, second.presentation),
    outages: outages.slice(0, limits.outages),
    unlistedOutages: Math.max(0, outages.length - limits.outages),
    end_ms: Math.max(run.end_ms, otherRun.end_ms),
  };
}

/** The outages of a run, by kind and name of the element. */
type Outages = ReadonlyMap<string, readonly Outage[]>;

/** Returns the outages of a run. Cached. */
const outagesOf = memoize((run: Run): Outages => {
  return groupBy(run.outages, ({ subject }) => subjectKey(subject));
});

const none: readonly Outage[] = [];

function expectationsIn({ verdicts }: Run): string {
  return verdicts.length === 0
    ? 'none'
    : `${verdicts.filter(({ passed }) => passed).length} of ${verdicts.length} passed`;
}

/** Returns the key figures of a complete run, by their labels. */
function figuresOf({ design: { cluster }, run }: PausedStep): Readonly<Record<string, string>> {
  const { affected, down } = runResult(cluster, run);
  const [longest] = affected;
  const actions = run.input.actions.toSorted((one, other) => one.time_ms - other.time_ms);
  return {
    Result: describeResult(cluster, run).headline,
    'With an outage': affected.length > 0 ? formatAffected(affected) : 'none',
    'Longest outage': longest
      ? `${formatOutageTotal(longest.outage_ms, longest.isPartial)}, ${longest.subject.name}`
      : 'none',
    'Stays down': down.length > 0 ? formatAffected(down) : 'none',
    Expectations: expectationsIn(run),
    Actions: formatSome(actions.map(({ time_ms, text }) => `${text} at ${formatRounded(time_ms)}`)) || 'none',
  };
}

/** Compares the key figures of two complete runs. */
function metricsOf(own: PausedStep, other: PausedStep): readonly ComparedMetric[] {
  const theirs = figuresOf(other);
  const metrics = Object.entries(figuresOf(own)).map(([label, value]) => ({
    label,
    own: value,
    other: theirs[label] ?? '',
  }));
  return own.run.verdicts.length + other.run.verdicts.length > 0
    ? metrics
    : metrics.filter(({ label }) => label !== 'Expectations');
}

/** What stays down in both runs only differs in since when. */
function barsOf(outages: readonly Outage[], isDownInBoth: boolean): ComparedOutage['own'] {
  const lasting = isDownInBoth ? outages.find(({ to_ms }) => to_ms === null) : undefined;
  return {
    total: lasting ? `down from ${formatRounded(lasting.from_ms)}` : formatOutageTotal(totalDuration(outages)),
    bars: outages.map(({ from_ms, to_ms }) => ({ from_ms, to_ms })),
  };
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
    const isDownInBoth = lastsHere === Infinity && lastsThere === Infinity;
    const row = { name, own: barsOf(one, isDownInBoth), other: barsOf(two, isDownInBoth) };
    return isDownInBoth && row.own.total === row.other.total ? [] : [{ apart, row }];
  });
  return rows
    .toSorted((one, two) => (one.apart === two.apart ? 0 : two.apart > one.apart ? 1 : -1))
    .map(({ row }) => row);
}

export function serveBranch({ requests }: ServerContext, simulations: Simulations): void {
  requests.handle(differenceRequest, 'The comparison of two simulations', (params) => compareRuns(simulations, params));
}
