/** The result of a simulation below its headline: outages and suggested changes, for the page and for a report. */

import { meetsItsTarget } from '../../analysis/remedies/trials/run';
import { runResult, type RunResult } from '../../analysis/result/result';
import type { Place } from '../../language/declaration';
import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import { formatMemory, runningMb } from '../../model/memory';
import type { ExpectationRow } from '../../protocol/common';
import type { RemedyView } from '../../protocol/remedies';
import type { RecoveryView, ReportOptions, ResultView } from '../../protocol/result';
import { candidatesOf } from '../../run/placements';
import type { Run, TraceEvent } from '../../run/trace';
import { paragraph } from '../../util/text';
import { downtimeView } from '../downtime/view';
import { linksToSettings, type LineOf } from '../links';
import { remediesTable } from '../remedies/table';
import {
  recoveryParts,
  reportSection,
  type ReportDocument,
  type ReportSection,
  type ReportTable,
} from '../report/document';
import type { ReportPhases } from '../report/phases';
import { htmlReport, markdownReport } from '../report/render';
import { candidateRows, expectationsAt } from '../timeline/event-details';
import { describeRun } from '../timeline/story';
import { runAssumptions, shownAssumptions } from './assumptions';
import { describeResult, statedResult } from './headline';
import { describeOutageRow, formatOutageTotal, settingsOfResult } from './reasons';

/** Maximum number of outages in a report. The rest is only counted. */
const maxRows = 200;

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
  const lineOf: LineOf = (place) => where(place) ?? undefined;
  return {
    run: id,
    downtime: downtimeView(cluster, run, lineOf),
    notes: [
      ...describeResult(cluster, run).notes,
      ...shownAssumptions(cluster, run).map(({ text }) => ({ kind: 'caution' as const, text })),
    ],
    links: linksToSettings(lineOf, cluster, settingsOfResult(runResult(cluster, run))),
    isRecovered: runResult(cluster, run).recoverySteps.length > 0,
    meetsTarget: meetsItsTarget({ cluster, run }),
    expectations: expectationsAt(cluster, run, run.events.length, where),
    wait: rejectedNodes(cluster, run, runResult(cluster, run)),
    assumptions: runAssumptions(cluster, run),
  };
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

function sectionsOf(cluster: Cluster, run: Run, remedies: readonly RemedyView[]): readonly ReportSection[] {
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
    ...section('What would help', remediesTable(remedies)),
    ...(assumed.length > 0 ? [{ title: 'Assumptions', lead: '', tables: [], list: assumed }] : []),
  ];
}

/** Writes the result of a run like the report of a design. */
export function resultReport(
  cluster: Cluster,
  run: Run,
  remedies: readonly RemedyView[],
  { format, origin }: ReportOptions,
  recovery?: RecoveryView | null,
  phases?: ReportPhases,
): string {
  const { mark, notes, ...words } = statedResult(cluster, run);
  const { headline, sentence } = recovery?.plan ?? words;
  const report: ReportDocument = {
    kind: 'simulation report',
    name: describeRun(cluster, run),
    subtitle: `${cluster.name}, simulated for ${formatRounded(run.end_ms)}`,
    mark,
    verdict: headline,
    // The reader of a report may not have the design, so it cites no lines.
    downtime: downtimeView(cluster, run, () => undefined),
    sentences: [sentence, ...notes.map(({ text }) => text)],
    sections: [...(recovery ? [recoverySection(recovery)] : []), ...sectionsOf(cluster, run, remedies)],
  };
  if (format === 'markdown') return markdownReport(report, origin);
  // The headline of the result depends on its recovery, and its sentence is at the top of the page.
  const drawn =
    phases?.drawn.map((phase) => (phase.stop === run.events.length ? { ...phase, headline, sentence: '' } : phase)) ??
    [];
  return htmlReport(report, {}, origin, phases && drawn.length > 0 ? { ...phases, drawn } : undefined);
}
