/** Compares a run with its branch. */

import { runResult, type Affected } from '../../analysis/result/result';
import { longestAffected } from '../../analysis/result/subject';
import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import type { ComparedMetric, ComparedOutage, RunDifference } from '../../protocol/branch';
import type { RunPosition } from '../../protocol/timeline';
import { sharedSteps } from '../../run/history';
import { totalDuration } from '../../run/outages';
import { eventOf, subjectKey, type Outage, type Run } from '../../run/trace';
import { groupBy } from '../../util/arrays';
import { memoize } from '../../util/memoize';
import { formatSome } from '../../util/text';
import { describeResult } from '../result/headline';
import { formatAffected } from '../result/subjects';
import { formatOutageTotal } from '../result/reasons';
import { actionRows } from './actions';
import { phasesOf } from './phases';

/** Each run has its own design, because only one of them may have been run again after an edit. */
interface ComparedRun {
  readonly design: { readonly cluster: Cluster };
  readonly run: Run;
}

/** Maximum number of outages to list. The rest is only counted. */
const maxOutages = 200;

type ShownPosition = RunPosition & ComparedRun & { readonly time_ms: number };

/** Returns where another run is at the same time: at its result, at the same event, or in its last phase up to then. */
function alignedPosition(
  { run, step, isWaiting, time_ms }: ShownPosition,
  { design, run: other }: ComparedRun,
): RunPosition {
  if (step === run.events.length) return { step: other.events.length };
  if (step <= sharedSteps(run, other)) return { step, isWaiting };
  const phase = phasesOf(other, design.cluster).findLast(
    ({ stop, waiting_ms }) => (waiting_ms ?? eventOf(other.events, stop)?.time_ms ?? 0) <= time_ms,
  );
  return { step: phase?.stop ?? 0, isWaiting: phase?.waiting_ms !== undefined };
}

/** Returns where a switch to the other run leads. That run keeps its step as long as the shown one is aligned with it. */
export function positionAfterSwitch(shown: ShownPosition, other: ShownPosition): RunPosition {
  const aligned = alignedPosition(other, shown);
  const isAligned = aligned.step === shown.step && Boolean(aligned.isWaiting) === Boolean(shown.isWaiting);
  return isAligned ? { step: other.step, isWaiting: other.isWaiting } : alignedPosition(shown, other);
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

/** The order is that of the names, so that the same services give the same text in both runs. */
function formatByName(affected: readonly Affected[]): string {
  if (affected.length === 0) return 'none';
  return formatAffected(affected.toSorted((left, right) => (left.subject.name < right.subject.name ? -1 : 1)));
}

/** Returns the key figures of a complete run, by their labels. */
function figuresOf({ design: { cluster }, run }: ComparedRun, other: Run): Readonly<Record<string, string>> {
  const { affected, down } = runResult(cluster, run);
  const longest = longestAffected(cluster, run);
  const shared = new Set(actionRows(other).map(({ id }) => id));
  const actions = actionRows(run).filter(({ id }) => !shared.has(id));
  return {
    'Only here': formatSome(actions.map(({ text, time }) => `${text} at ${time}`)) || 'none',
    Result: describeResult(cluster, run).headline,
    'With an outage': formatByName(affected),
    'Longest outage': longest
      ? `${formatOutageTotal(longest.outage_ms, longest.isPartial)}, ${longest.subject.name}`
      : 'none',
    'Stays down': formatByName(down),
    Expectations: expectationsIn(run),
  };
}

/** Compares the key figures of two complete runs. */
function metricsOf(own: ComparedRun, other: ComparedRun): readonly ComparedMetric[] {
  const theirs = figuresOf(other, own.run);
  const metrics = Object.entries(figuresOf(own, other.run)).map(([label, value]) => ({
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

function isSame(own: readonly Outage[], other: readonly Outage[]): boolean {
  return (
    own.length === other.length &&
    own.every(({ from_ms, to_ms }, index) => other[index]?.from_ms === from_ms && other[index].to_ms === to_ms)
  );
}

/** Returns the outages that differ between the runs, the largest difference first. */
function outagesThatDiffer(own: Run, other: Run): readonly ComparedOutage[] {
  const keys = new Set([...outagesOf(own).keys(), ...outagesOf(other).keys()]);
  const rows = [...keys].flatMap((key) => {
    const here = outagesOf(own).get(key) ?? none;
    const there = outagesOf(other).get(key) ?? none;
    const name = (here[0] ?? there[0])?.subject.name;
    if (name === undefined || isSame(here, there)) return [];
    const isDownInBoth = totalDuration(here) === Infinity && totalDuration(there) === Infinity;
    const apart = isDownInBoth ? 0 : Math.abs(totalDuration(here) - totalDuration(there));
    const row = { name, own: barsOf(here, isDownInBoth), other: barsOf(there, isDownInBoth) };
    return isDownInBoth && row.own.total === row.other.total ? [] : [{ apart, row }];
  });
  return rows
    .toSorted((left, right) => (left.apart === right.apart ? 0 : right.apart - left.apart))
    .map(({ row }) => row);
}

export function compareRuns(own: ComparedRun, other: ComparedRun): RunDifference {
  const outages = outagesThatDiffer(own.run, other.run);
  return {
    metrics: metricsOf(own, other),
    outages: outages.slice(0, maxOutages),
    unlistedOutages: Math.max(0, outages.length - maxOutages),
    end_ms: Math.max(own.run.end_ms, other.run.end_ms),
  };
}
