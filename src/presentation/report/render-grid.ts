/** The grid of failures on paper, where nothing opens and there may be no color: as HTML, and as a table for Markdown. */
import { element as h, type Tree } from '../../diagram/paint/tree';
import type { CellFace, CellTone, ColumnView, RowView } from '../../protocol/grid';
import { cellAt, fitColumns, toneLegends } from '../../protocol/grid-cells';
import { paragraph } from '../../util/text';
import type { ReportGrid, ReportTable } from './document';

/** So many fit on A4, beside the names of the rows. */
const maxColumns = 18;

const figureTitles = { downtime: 'Downtime', dataLoss: 'Lost data' } as const;

const markdownSigns: Readonly<Record<CellTone, string>> = { none: '', green: '', amber: '△', red: '✖' };

interface PrintedRow {
  readonly row: RowView;
  readonly isMember: boolean;
}

interface PrintedGrid {
  readonly groups: readonly (readonly ColumnView[])[];
  readonly rows: readonly PrintedRow[];
  readonly faceAt: (row: RowView, column: ColumnView) => CellFace;
}

function hasRedCell({ cells }: RowView): boolean {
  return Object.values(cells).some(({ downtime }) => downtime.tone === 'red');
}

/** A row only lists its members if it would otherwise hide that they are red. */
function withHiddenRed(row: RowView, all: readonly RowView[]): readonly PrintedRow[] {
  const hasOwnRow = (member: RowView): boolean => all.some(({ key }) => member.key === `${row.key}/${key}`);
  const members = hasRedCell(row) ? [] : row.members.filter((member) => hasRedCell(member) && !hasOwnRow(member));
  return [{ row, isMember: false }, ...members.map((member) => ({ row: member, isMember: true }))];
}

/** The grid of the lost data leaves out the rows that lose none. */
function printedGrid({ view, figure }: ReportGrid): PrintedGrid {
  const groups = fitColumns(view, maxColumns).map(({ columns }) => columns);
  const faceAt: PrintedGrid['faceAt'] = (row, column) => cellAt(row, column)[figure];
  const isShown = (row: RowView): boolean =>
    figure === 'downtime' || groups.flat().some((column) => faceAt(row, column).tone !== 'none');
  return { groups, rows: view.rows.filter(isShown).flatMap((row) => withHiddenRed(row, view.rows)), faceAt };
}

/** Paper has no hover that would say what `Main` is. */
function columnHead({ kind, label }: ColumnView): string {
  return paragraph(kind, label);
}

function rowHead({ row: { label, tier }, isMember }: PrintedRow): Tree {
  const name = [label, ...(tier === '' ? [] : [' ', h('small', {}, [tier])])];
  return h('th', { scope: 'row', class: isMember ? 'member' : undefined }, name);
}

export function gridTree(grid: ReportGrid): Tree {
  const { groups, rows, faceAt } = printedGrid(grid);
  const columns = groups.flatMap((group) =>
    group.map((column, index) => ({ column, style: index === 0 ? 'first' : undefined })),
  );
  const heads = columns.map(({ column, style }) =>
    h('th', { scope: 'col', class: style, title: column.condition }, [h('span', {}, [columnHead(column)])]),
  );
  const cellsOf = (row: RowView): readonly Tree[] =>
    columns.map(({ column, style }) => {
      const { text, tone, sentence } = faceAt(row, column);
      return h('td', { class: style, title: sentence }, [h('span', { 'data-tone': tone }, [text || '·'])]);
    });
  const table = h('table', {}, [
    h('thead', {}, [h('tr', {}, [h('td', {}, [figureTitles[grid.figure]]), ...heads])]),
    h(
      'tbody',
      {},
      rows.map((printed) => h('tr', {}, [rowHead(printed), ...cellsOf(printed.row)])),
    ),
  ]);
  const legend = toneLegends[grid.figure].map(([tone, text]) => h('span', { 'data-tone': tone }, [text]));
  return h('div', { class: 'grid' }, [h('div', { class: 'scroll' }, [table]), h('p', {}, legend)]);
}

export function gridTable(grid: ReportGrid): ReportTable {
  const { groups, rows, faceAt } = printedGrid(grid);
  const columns = groups.flat();
  const textOf = ({ text, tone }: CellFace): string => `${markdownSigns[tone]} ${text || '·'}`.trim();
  return {
    head: [figureTitles[grid.figure], ...columns.map(columnHead)],
    numbers: [],
    rows: rows.map(({ row, isMember }) => [
      `${isMember ? '↳ ' : ''}${row.label}${row.tier && ` (${row.tier})`}`,
      ...columns.map((column) => textOf(faceAt(row, column))),
    ]),
  };
}

/** Says what the signs of `gridTable` mean. */
export function gridTableLegend({ figure }: ReportGrid): string {
  return toneLegends[figure].map(([tone, text]) => `${markdownSigns[tone] || 'No sign'}: ${text}.`).join(' ');
}
