/** The result of a simulation: its verdict, key figures and suggested changes, for the page and for a report. */

import { FailureSimulator } from '../../analysis/failures/simulator';
import type { TestedRemedy } from '../../analysis/remedies/remedies';
import type { Place } from '../../language/declaration';
import type { Cluster } from '../../model/cluster';
import { formatDuration, formatTime } from '../../model/duration';
import type { ExpectationRow } from '../../protocol/common';
import type { RemedyRow, ReportOptions, ResultOutage, ResultView } from '../../protocol/result';
import { candidatesOf } from '../../run/placements';
import { endState } from '../../run/state';
import { causesOf, type Run, type TraceEvent } from '../../run/trace';
import { assumptionsIn } from '../../simulation/rules';
import { countOf, formatList, formatNumber } from '../../util/text';
import type { ReportDocument, ReportSection, ReportTable } from '../report/document';
import { htmlReport, markdownReport } from '../report/render';
import { candidateRows, expectationsAt } from '../timeline/event-details';
import { omittedIntervals } from '../timeline/view';
import { formatServiceCount, formatServiceNames, serviceNoun } from '../verdict';
import { outageTable, type OutageTable } from './outages';

/** Kinds of events that show that the cluster reacts to a failure. */
const reactions: ReadonlySet<TraceEvent['kind']> = new Set(['membership', 'quorum', 'placement']);

/** Guest clusters and NLB clusters have heartbeats of their own. */
function isInGuests({ subject }: TraceEvent): boolean {
  return subject.cluster !== undefined || subject.kind === 'guest_cluster' || subject.kind === 'nlb_cluster';
}

/** The time from the first action to the first reaction of the host cluster or, if it has none, of a cluster in its virtual machines. */
function reactionFigure({ events }: Run): ResultView['metrics'][number] {
  const label = 'until the failure was detected';
  const action = events.find(({ kind }) => kind === 'action');
  if (!action) return { value: '–', label, why: 'The scenario has no action.' };
  const all = events.filter(({ kind, id }) => id > action.id && reactions.has(kind));
  const isOfHosts = (event: TraceEvent): boolean =>
    !isInGuests(event) && causesOf(events, event).at(-1)?.time_ms === action.time_ms;
  const first = all.find(isOfHosts) ?? all[0];
  if (!first) return { value: '–', label, why: 'No membership changed, and no role was placed.' };
  return { value: formatTime(first.time_ms - action.time_ms), label, why: `${first.text}.` };
}

function figuresOf(cluster: Cluster, run: Run, table: OutageTable): ResultView['metrics'] {
  const [longest] = table.rows;
  const simulator = new FailureSimulator(cluster);
  const { down, unprotected, interrupted } = simulator.evaluate(run);
  const stopped = [...down, ...unprotected];
  const affected = [
    ...stopped,
    ...interrupted.toSorted((one, other) => other.outage_ms - one.outage_ms).map(({ service }) => service),
  ];
  const noun = serviceNoun(simulator.services, 'VM');
  const exempt = unprotected.length > 0 ? ` Not protected: ${formatServiceNames(unprotected)}.` : '';
  return [
    {
      value: formatNumber(affected.length),
      label: `of ${formatServiceCount(simulator.services, 'VM')} had an outage`,
      why: affected.length > 0 ? `${formatServiceNames(affected)}.` : `No running ${noun} was interrupted.`,
    },
    {
      value: longest?.total ?? 'none',
      label: longest ? `longest, ${longest.name}` : 'longest outage',
      why: longest ? `${longest.name}: ${longest.why || 'not available to clients'}.` : 'Nothing was interrupted.',
    },
    reactionFigure(run),
    {
      value: formatNumber(stopped.length),
      label: `${noun}s down at the end`,
      why:
        stopped.length > 0 ? `${formatServiceNames(stopped)}.${exempt}` : `Every ${noun} that should run is running.`,
    },
  ];
}

/**
 * Returns the last decision that found no node for a group in the table. The group with the longest outage is
 * preferred.
 */
function waitOf(cluster: Cluster, run: Run, { rows }: OutageTable): ResultView['wait'] {
  for (const { kind, name, bars } of rows) {
    if (kind !== 'virtual_machine' || !bars.some(({ waiting, to_ms }) => waiting || to_ms === null)) continue;
    const group = cluster.groups.get(cluster.virtualMachines.get(name.toLowerCase())?.group ?? '')?.name;
    const decision = run.events.findLast(
      (event) =>
        event.kind === 'placement' &&
        event.subject.name === group &&
        candidatesOf(event).every(({ chosen }) => !chosen),
    );
    if (!decision) continue;
    const isDown = bars.some(({ to_ms }) => to_ms === null);
    const title = isDown ? `Rejected nodes for ${name}` : `Initially rejected nodes for ${name}`;
    return { title, candidates: candidateRows(cluster, decision) };
  }
  return null;
}

function isRunningAtEnd(cluster: Cluster, run: Run): boolean {
  return endState(run).get('cluster', cluster.name, 'state') === 'running';
}

/** Returns the content of the result page. Takes time proportional to the number of events and changes. */
export function resultView(
  cluster: Cluster,
  run: Run,
  identity: Pick<ResultView, 'run' | 'session'>,
  where: (place: Place) => ExpectationRow['place'],
): ResultView {
  const { events, end_ms, input } = run;
  const table = outageTable(cluster, run);
  return {
    ...identity,
    scenario: input.scenario,
    subtitle: `${cluster.name}, simulated to ${formatTime(end_ms)}, ${countOf(events.length, 'event')}`,
    verdict: runVerdict(run, table, isRunningAtEnd(cluster, run)),
    metrics: figuresOf(cluster, run, table),
    end_ms,
    folds: omittedIntervals(
      events.map(({ time_ms }) => time_ms),
      end_ms,
    ),
    outages: table.rows,
    unharmed: table.unharmed,
    unlisted: table.unlisted,
    expectations: expectationsAt(run, events.length, where),
    wait: waitOf(cluster, run, table),
    assumptions: assumptionsIn(events),
  };
}

/** Maximum number of names in a sentence. More elements are only counted. */
const maxNames = 3;

/** Titles for one or two expectations that all passed. */
const met: Readonly<Partial<Record<number, string>>> = {
  1: 'The expectation passed',
  2: 'Both expectations passed',
};

const nouns: Readonly<Record<ResultOutage['kind'], string>> = {
  virtual_machine: 'virtual machine',
  group: 'group',
  guest_cluster: 'guest cluster',
  nlb_cluster: 'NLB cluster',
  workload: 'workload',
};

type Elements = readonly Pick<ResultOutage, 'kind' | 'name'>[];

/** For example `2 virtual machines and 1 guest cluster`. */
function countsOf(elements: Elements): string {
  const counts = Object.entries(nouns).map(
    ([kind, noun]) => [elements.filter((one) => one.kind === kind).length, noun] as const,
  );
  return formatList(counts.filter(([count]) => count > 0).map(([count, noun]) => countOf(count, noun)));
}

function namesOrCounts(elements: Elements): string {
  return elements.length <= maxNames ? formatList(elements.map(({ name }) => name)) : countsOf(elements);
}

/**
 * Describes the outages of virtual machines, for a sentence that reports the outage of a guest cluster or NLB cluster.
 */
function machinesOf({ rows, harmed }: OutageTable): string {
  const longest = rows.find(({ kind }) => kind === 'virtual_machine');
  if (!longest) return '';
  return harmed === 1
    ? ` and ${longest.name} for ${longest.total}`
    : ` and ${harmed} virtual machines for up to ${longest.total}`;
}

function sentenceOf(table: OutageTable): string {
  const { rows, down, services } = table;
  if (down.length > 0) return `${namesOrCounts(down)} ${down.length === 1 ? 'is' : 'are'} down at the end of the run.`;
  const longest = services[0] ?? rows[0];
  if (!longest) return 'There were no outages.';
  const why = longest.why === '' ? '' : ` (${longest.why})`;
  const others = services.length > 0 ? machinesOf(table) : '';
  return `${longest.name} was down for ${longest.total}${why}${others}. Everything is available again at the end.`;
}

function titleOf({ verdicts }: Run, table: OutageTable, isRunning: boolean): string {
  const { down, rows, services } = table;
  const failed = verdicts.filter(({ passed }) => !passed).length;
  if (failed > 0) {
    return verdicts.length === 1 ? 'The expectation failed' : `${failed} of ${verdicts.length} expectations failed`;
  }
  if (!isRunning) return 'The cluster stopped';
  if (verdicts.length > 0) return met[verdicts.length] ?? `All ${verdicts.length} expectations passed`;
  if (down.length > 0) return `${countsOf(down)} down at the end`;
  if (table.hasStopped) return `${namesOrCounts(services)} ${services.length === 1 ? 'was' : 'were'} unavailable`;
  if (services.length > 0) return `${namesOrCounts(services)} failed over`;
  return rows.length > 0 ? 'Everything recovered' : 'No outages';
}

/**
 * Summarizes a run in a title and a sentence. The results of expectations take precedence over outages. A guest cluster
 * or NLB cluster that stopped counts as a failure even if it came back, because it exists to survive the loss of a
 * virtual machine.
 */
function runVerdict(run: Run, table: OutageTable, isRunning: boolean): ResultView['verdict'] {
  const isMet = run.verdicts.every(({ passed }) => passed);
  const isWhole = isRunning && table.down.length === 0 && !table.hasStopped;
  return {
    good: run.verdicts.length > 0 ? isMet : isWhole,
    title: titleOf(run, table, isRunning),
    sentence: sentenceOf(table),
  };
}

const costs: Readonly<Record<TestedRemedy['remedy']['cost'], string>> = {
  none: 'no cost',
  setting: 'a setting',
  hardware: 'new hardware',
  smaller_guest: 'smaller guest',
};

/** Describes the cost of a change. */
function describeCost({ cost }: Pick<TestedRemedy['remedy'], 'cost'>): string {
  return costs[cost];
}

/** Converts a suggested change to a row of the result page. */
export function remedyRow({ remedy, longest_ms, passed, expectations }: TestedRemedy): RemedyRow {
  const out = longest_ms === 0 ? 'no outage' : `down for ${formatDuration(longest_ms)}`;
  const met = expectations === 0 ? '' : `, ${passed} of ${expectations} pass`;
  return { title: remedy.title, line: remedy.line ?? null, cost: describeCost(remedy), outcome: out + met };
}

/** A section with one table; none if it has no rows. */
function section(title: string, table: ReportTable, list: readonly string[] = []): readonly ReportSection[] {
  return table.rows.length > 0 ? [{ title, lead: '', tables: [table], list }] : [];
}

function sectionsOf(result: ResultView, remedies: readonly RemedyRow[]): readonly ReportSection[] {
  const { outages, unlisted, expectations, wait, assumptions } = result;
  const assumed = assumptions.map(({ text, page }) => `${text} (manual: ${page})`);
  return [
    ...section(
      'Outages',
      {
        head: ['Name', 'Memory', 'Outage', 'Result'],
        numbers: [1, 2],
        rows: outages.map(({ name, memory, total, why }) => [name, memory, total, why]),
      },
      unlisted > 0 ? [`Not listed: ${unlisted} more with an outage.`] : [],
    ),
    ...section('Expectations', {
      head: ['Expected', 'Verdict', 'Found'],
      numbers: [],
      rows: expectations.map(({ text, state, detail }) => [text, state, detail]),
    }),
    ...section(wait?.title ?? '', {
      head: ['Node', 'Reason', 'Free'],
      numbers: [2],
      rows: wait?.candidates.map(({ node, rule, free }) => [node, rule, free ?? '–']) ?? [],
    }),
    ...section('Changes that prevent the outage', {
      head: ['Change', 'Line', 'Cost', 'Outcome'],
      numbers: [],
      rows: remedies.map(({ title, line, cost, outcome }) => [title, line ?? '', cost, outcome]),
    }),
    ...(assumed.length > 0 ? [{ title: 'Assumptions', lead: '', tables: [], list: assumed }] : []),
  ];
}

/** Writes the result of a run like the report of a design. `remedies` is undefined if no suggestions were computed. */
export function resultReport(
  result: ResultView,
  remedies: readonly RemedyRow[] | undefined,
  { format, origin }: ReportOptions,
): string {
  const { scenario, subtitle, verdict, metrics: figures } = result;
  const report: ReportDocument = {
    kind: 'simulation report',
    name: scenario,
    subtitle,
    mark: verdict.good ? 'green' : 'red',
    verdict: verdict.title,
    sentences: [verdict.sentence],
    figures,
    sections: sectionsOf(result, remedies ?? []),
  };
  return format === 'markdown' ? markdownReport(report, origin) : htmlReport(report, [], origin);
}
