import type { ReportDocument, ReportSection, ReportTable } from '../../presentation/report/document';
import { htmlReport, markdownReport } from '../../presentation/report/render';
import type { ReportOptions } from '../../protocol/report';
import type { ResultView, RemedyRow } from '../../protocol/result';

/** A section with one table; none if it has no rows. */
function section(title: string, table: ReportTable, list: readonly string[] = []): readonly ReportSection[] {
  return table.rows.length > 0 ? [{ title, lead: '', tables: [table], list }] : [];
}

function sectionsOf(result: ResultView, savings: readonly RemedyRow[]): readonly ReportSection[] {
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
      unlisted > 0 ? [`Not listed: ${String(unlisted)} more with an outage.`] : [],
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
      rows: savings.map(({ title, line, cost, outcome }) => [title, line ?? '', cost, outcome]),
    }),
    ...(assumed.length > 0 ? [{ title: 'Assumptions', lead: '', tables: [], list: assumed }] : []),
  ];
}

/** Writes the result of a run like the report of a design. `savings` is undefined if no suggestions were computed. */
export function resultReport(
  result: ResultView,
  savings: readonly RemedyRow[] | undefined,
  { format, origin }: ReportOptions,
): string {
  const { scenario, subtitle, verdict, figures } = result;
  const report: ReportDocument = {
    kind: 'simulation report',
    name: scenario,
    subtitle,
    isSound: verdict.good,
    verdict: verdict.title,
    sentences: [verdict.sentence],
    figures,
    sections: sectionsOf(result, savings ?? []),
  };
  return format === 'markdown' ? markdownReport(report, origin) : htmlReport(report, undefined, origin);
}
