/** What each place of a grid shows, and which columns fit. The pages and the report use these, so they agree. */
import type { CellTone, CellView, ColumnGroup, ColumnView, GridFigure, GridView, RowView } from './grid';

/** Returns the cell of a row in a column, also if the row keeps running. */
export function cellAt(row: RowView, column: ColumnView): CellView {
  const own = row.cells[column.key] ?? (row.isOff ? undefined : column.otherwise);
  if (own) return own;
  const face = {
    text: row.isOff ? 'off' : '',
    tone: 'none',
    sentence: `${column.condition}, ${row.unaffected}.`,
  } as const;
  return { downtime: face, dataLoss: face };
}

/** The columns of a group as they are drawn. */
export interface ShownGroup {
  readonly group: ColumnGroup;
  readonly columns: readonly ColumnView[];
  readonly isFolded: boolean;
}

/**
 * Folds the widest groups until at most `maxColumns` are left. `opened` has the keys of the folded columns that the user
 * has opened. The others fold first, and these never do.
 */
export function fitColumns(
  { groups }: Pick<GridView, 'groups'>,
  maxColumns: number,
  opened: ReadonlySet<string> = new Set(),
): readonly ShownGroup[] {
  const widestFirst = groups
    .filter(({ folded }) => folded && !opened.has(folded.key))
    .toSorted((left, right) => right.columns.length - left.columns.length);
  const toFold = new Set<ColumnGroup>();
  let count = groups.reduce((sum, { columns }) => sum + columns.length, 0);
  for (const group of widestFirst) {
    if (count <= maxColumns) break;
    toFold.add(group);
    count -= group.columns.length - 1;
  }
  return groups.map((group) => {
    const folded = toFold.has(group) ? group.folded : undefined;
    return { group, columns: folded ? [folded] : group.columns, isFolded: folded !== undefined };
  });
}

/** What the colors mean. */
export const toneLegends: Readonly<Record<GridFigure, readonly (readonly [CellTone, string])[]>> = {
  downtime: [
    ['green', 'back by itself'],
    ['amber', 'needs you, or unknown'],
    ['red', 'misses a requirement'],
  ],
  dataLoss: [
    ['green', 'within its RPO'],
    ['amber', 'no RPO covers it, or unknown'],
    ['red', 'misses its RPO'],
  ],
};
