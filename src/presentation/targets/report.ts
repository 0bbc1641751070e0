/** The targets in the report of a design. */
import type { TargetsVerdict } from '../../analysis/targets/targets';
import type { Cluster } from '../../model/cluster';
import { paragraph } from '../../util/text';
import { reportSection, type ReportSection } from '../report/document';
import { targetsView } from './table';
import { formatSum, missedCases, targetCells, targetColumns } from './text';

export function targetsSection(cluster: Cluster, found: TargetsVerdict): ReportSection {
  const { verdict, sections, requires } = targetsView(cluster, found);
  return reportSection('Recovery targets', {
    lead: paragraph(`${verdict.title}.`, verdict.detail),
    tables: sections.map(({ title, rows }) => ({
      head: targetColumns.with(0, title),
      numbers: [],
      rows: rows.map(targetCells),
    })),
    list: sections
      .flatMap(({ rows }) => missedCases(rows))
      .map(
        (missed) =>
          `${missed.title}${missed.parts.length > 0 ? ` (${formatSum(missed)})` : ''}${missed.text ? `: ${missed.text}` : '.'}`,
      ),
    sections: requires.length > 0 ? [reportSection('What these times require', { list: requires })] : [],
  });
}
