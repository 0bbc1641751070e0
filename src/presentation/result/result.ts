/** The result of a simulation below its headline: key figures, outages and suggested changes, for the page and for a report. */

import { isAnyApplicationDown } from '../../analysis/failures/outcome';
import {
  describeApplications,
  describeState,
  formatServiceCount,
  formatServiceNames,
  serviceNoun,
} from '../../analysis/failures/wording';
import type { TestedRemedy } from '../../analysis/remedies/remedies';
import { runResult, type Affected, type RunResult } from '../../analysis/result/result';
import type { Place } from '../../language/declaration';
import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import { formatMemory, runningMb } from '../../model/memory';
import type { ExpectationRow } from '../../protocol/common';
import type { RecoveryView, RemedyRow, ReportOptions, ResultView } from '../../protocol/result';
import { candidatesOf } from '../../run/placements';
import { originOf, type Run, type TraceEvent } from '../../run/trace';
import { countOf, formatNumber, paragraph } from '../../util/text';
import { describeGap } from '../assumptions';
import {
  recoveryParts,
  reportSection,
  type ReportDocument,
  type ReportFigure,
  type ReportSection,
  type ReportTable,
} from '../report/document';
import type { ReportPhases } from '../report/phases';
import { htmlReport, markdownReport } from '../report/render';
import { candidateRows, expectationsAt } from '../timeline/event-details';
import { describeRun } from '../timeline/story';
import { runAssumptions, shownAssumptions } from './assumptions';
import { describeResult, formatAffected } from './headline';
import { describeOutageRow, describeOutageReason, formatOutageTotal } from './reasons';

/** Maximum number of outages in a report. The rest is only counted. */
const maxRows = 200;

/** Whether an event shows that the cluster has noticed a failure. */
function isReaction({ kind, to }: TraceEvent): boolean {
  return kind === 'membership' || kind === 'quorum' || kind === 'placement' || (kind === 'resource' && to === 'failed');
}

/** The time from the action before the longest outage to the first reaction to it. Guest clusters have heartbeats of their own. */
function reactionFigure({ events }: Run, { affected: [longest] }: RunResult): ReportFigure {
  const label = 'until the failure was detected';
  const actions = events.filter(({ kind }) => kind === 'action');
  const from_ms = longest?.outages[0]?.from_ms ?? -1;
  const action = actions.findLast(({ time_ms }) => time_ms <= from_ms) ?? actions[0];
  if (!action) return { value: '–', label, why: 'The scenario has no action.' };
  const all = events.filter((event) => isReaction(event) && originOf(events, event).time_ms === action.time_ms);
  const ofHost = all.filter(({ subject }) => subject.cluster === undefined && !subject.kind.endsWith('_cluster'));
  // A witness that fails with some nodes is missed at once, and they only by their heartbeats.
  const first = ofHost.find(({ kind }) => kind === 'membership') ?? ofHost[0] ?? all[0];
  if (!first) return { value: '–', label, why: 'No membership changed, and no role was placed.' };
  return { value: formatRounded(first.time_ms - action.time_ms), label, why: `${first.text}.` };
}

function figuresOf(run: Run, result: RunResult): readonly ReportFigure[] {
  const { services, affected, down, reasonOf } = result;
  const [longest] = affected;
  const servicesIn = (some: readonly Affected[]) => some.flatMap(({ service }) => service ?? []);
  const withOutage = servicesIn(affected);
  const stopped = servicesIn(down.filter(({ isPartial }) => !isPartial));
  const partial = servicesIn(down.filter(({ isPartial }) => isPartial));
  const atEnd = paragraph(
    stopped.length > 0 && `${formatServiceNames(stopped)}.`,
    partial.length > 0 && `${describeState('partial', formatServiceNames(partial), partial.length)}.`,
  );
  const noun = serviceNoun(services, 'VM');
  return [
    {
      value: formatNumber(withOutage.length),
      label: `of ${formatServiceCount(services, 'VM')} had an outage`,
      why: withOutage.length > 0 ? `${formatServiceNames(withOutage)}.` : `No running ${noun} was interrupted.`,
    },
    {
      value: formatOutageTotal(longest?.outage_ms ?? 0, longest?.isPartial),
      label: longest ? `longest outage, ${longest.subject.name}` : 'longest outage',
      why: longest
        ? `${longest.subject.name}: ${describeOutageReason(run, longest, reasonOf(longest))}.`
        : 'Nothing was interrupted.',
    },
    reactionFigure(run, result),
    {
      value: formatNumber(stopped.length),
      label: `${noun}${stopped.length === 1 ? '' : 's'} down at the end`,
      why: atEnd || `Every ${noun} that should run is running.`,
    },
  ];
}

/** Returns the last decision that found no node for the role with the longest outage that has such a decision as its reason. */
function rejectedNodes(cluster: Cluster, run: Run, { affected, reasonOf }: RunResult): ResultView['wait'] {
  const decisions = new Map(
    run.events.filter(({ kind }) => kind === 'placement').map((event) => [event.subject.name, event] as const),
  );
  const isUnplaced = (event: TraceEvent): boolean => candidatesOf(event).every(({ chosen }) => !chosen);
  for (const one of affected.slice(0, maxRows)) {
    const [reason, role] = [reasonOf(one), one.service?.group?.name ?? ''];
    const last = decisions.get(role);
    const hasWaited = reason.kind === 'interrupted' && reason.rejection !== undefined;
    const decision = hasWaited
      ? run.events.findLast((event) => event.kind === 'placement' && event.subject.name === role && isUnplaced(event))
      : reason.kind === 'down' && reason.loss?.why !== 'disk' && last && isUnplaced(last) && last;
    if (!decision) continue;
    const title = `Nodes rejected for ${one.subject.name} at ${formatRounded(decision.time_ms)}`;
    return { title, candidates: candidateRows(cluster, run, decision) };
  }
  return null;
}

/** Returns the content of the result page. Takes time proportional to the number of events and changes. */
export function resultView(
  cluster: Cluster,
  run: Run,
  id: ResultView['run'],
  where: (place: Place) => ExpectationRow['place'],
): ResultView {
  return {
    run: id,
    notes: [
      ...describeResult(cluster, run).notes,
      ...shownAssumptions(cluster, run).map(({ text }) => ({ mark: 'amber' as const, text })),
    ],
    isTested: runResult(cluster, run).outcome.untested === undefined,
    isRecovered: runResult(cluster, run).recoverySteps.length > 0,
    expectations: expectationsAt(cluster, run, run.events.length, where),
    wait: rejectedNodes(cluster, run, runResult(cluster, run)),
    assumptions: runAssumptions(cluster, run),
  };
}

const costs: Readonly<Record<TestedRemedy['remedy']['cost'], string>> = {
  none: 'no cost',
  fact: 'only completes the design',
  setting: 'only a setting',
  fix: 'fixes a finding',
  hardware: 'needs new hardware',
  smaller_guest: 'a smaller VM',
};

/** Says what the run would have been with a change. */
function describeWithRemedy({ remedy, result, shortened, expectations }: TestedRemedy): string {
  const { down, affected, failedExpectations } = result;
  const failed =
    failedExpectations > 0 ? `; ${failedExpectations} of ${countOf(expectations, 'expectation')} failed` : '';
  const loss = result.dataLoss.length > 0 ? '; data may be lost' : '';
  const [longest] = affected;
  const still = remedy.cost === 'fact' ? '' : 'still ';
  const outcome = (): string => {
    if (down.length > 0) return `${formatAffected(down)} ${still}${down.length === 1 ? 'stays' : 'stay'} down`;
    if (result.outcome.untested) return `not tested yet, because ${describeGap(result.outcome.untested)}`;
    if (!longest) return 'no outage';
    const total = longest.outages.length > 1 ? ' of outages in total' : '';
    if (!shortened) return `all roles are back after ${formatRounded(longest.outage_ms)}${total}`;
    const { name, before_ms, after_ms } = shortened;
    const length = after_ms === 0 ? 'has no outage' : `is back after ${formatRounded(after_ms)}`;
    return `${name} ${length} instead of ${formatRounded(before_ms)}`;
  };
  const applications = isAnyApplicationDown(result.outcome) ? describeApplications(result.outcome.applications) : '';
  return outcome() + (applications && `; ${applications}`) + loss + failed;
}

/** Converts a suggested change to a row of the result page. */
export function remedyRow(tested: TestedRemedy): RemedyRow {
  const { title, line, cost, price } = tested.remedy;
  const outcome = describeWithRemedy(tested);
  return { title, line: line ?? null, cost: costs[cost], price, outcome, ...(cost === 'fact' && { isFact: true }) };
}

/** A section with one table; none if it has no rows. */
function section(title: string, table: ReportTable, list: readonly string[] = []): readonly ReportSection[] {
  return table.rows.length > 0 ? [{ title, lead: '', tables: [table], list }] : [];
}

function recoverySection({ plan, repairs, copies, followUps }: RecoveryView): ReportSection {
  const list = copies.map(({ title, lines, assumed }) => [`${title}:`, ...lines, assumed].join(' '));
  const steps = plan?.steps ?? [];
  const losses = new Set(steps.flatMap(({ mayLoseData, caution }) => (mayLoseData ? caution : [])));
  return reportSection('To recover', {
    lead: paragraph(...losses, repairs, plan?.instead),
    list,
    ...recoveryParts(steps, followUps),
  });
}

function sectionsOf(cluster: Cluster, run: Run, remedies: readonly RemedyRow[]): readonly ReportSection[] {
  const { applications, affected: services, reasonOf } = runResult(cluster, run);
  const affected = [...applications, ...services];
  const { expectations, wait, assumptions } = resultView(cluster, run, '', () => null);
  const assumed = assumptions.map(({ text, page }) => `${text} (manual: ${page})`);
  const outages = affected.slice(0, maxRows).map((one) => {
    const machine = one.service?.machine;
    return [
      applications.includes(one) ? `${one.subject.name} (application)` : one.subject.name,
      machine ? formatMemory(runningMb([machine])) : '',
      formatOutageTotal(one.outage_ms, one.isPartial),
      describeOutageRow(run, one, reasonOf(one)),
    ];
  });
  const unlisted = affected.length - outages.length;
  return [
    ...section('What was simulated', {
      head: ['At', 'Action'],
      numbers: [0],
      rows: run.input.actions.map(({ time_ms, text }) => [formatRounded(time_ms), text]),
    }),
    ...section(
      'Outages',
      { head: ['Name', 'Memory', 'Outage', 'Reason'], numbers: [1, 2], rows: outages },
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
    ...section('What would have helped', {
      head: ['Change', 'Cost', 'Then'],
      numbers: [],
      rows: remedies
        .filter(({ isFact }) => !isFact)
        .map(({ title, cost, price, outcome }) => [title, price ?? cost, outcome]),
    }),
    ...(assumed.length > 0 ? [{ title: 'Assumptions', lead: '', tables: [], list: assumed }] : []),
  ];
}

/** Writes the result of a run like the report of a design. */
export function resultReport(
  cluster: Cluster,
  run: Run,
  remedies: readonly RemedyRow[],
  { format, origin }: ReportOptions,
  recovery?: RecoveryView | null,
  phases?: ReportPhases,
): string {
  const { mark, notes, ...words } = describeResult(cluster, run);
  const { headline, sentence } = recovery?.plan ?? words;
  const report: ReportDocument = {
    kind: 'simulation report',
    name: describeRun(cluster, run),
    subtitle: `${cluster.name}, simulated for ${formatRounded(run.end_ms)}`,
    mark,
    verdict: headline,
    sentences: [sentence, ...notes.map(({ text }) => text)],
    figures: figuresOf(run, runResult(cluster, run)),
    sections: [...(recovery ? [recoverySection(recovery)] : []), ...sectionsOf(cluster, run, remedies)],
  };
  if (format === 'markdown') return markdownReport(report, origin);
  // The words of the result depend on its recovery.
  const drawn =
    phases?.drawn.map((phase) =>
      recovery?.plan && phase.stop === run.events.length ? { ...phase, headline, sentence } : phase,
    ) ?? [];
  return htmlReport(report, {}, origin, phases && drawn.length > 0 ? { ...phases, drawn } : undefined);
}
