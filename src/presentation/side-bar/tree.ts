/** The tree of the side bar. Rows are created when their parent is opened, and long lists are divided into ranges. */

import { roleId } from '../../diagram/ids';
import { groupOfElement } from '../../diagram/views/input';
import type { Cluster } from '../../model/cluster';
import { formatNumber } from '../../util/text';
import type { RowTone, SideBarRow, VerdictRow } from '../../protocol/side-bar';

/** A row, and a function that creates its children. */
export interface TreeEntry {
  readonly row: SideBarRow;
  readonly children?: (() => readonly TreeEntry[]) | undefined;
}

/** Returns an entry whose children are created once, when they are needed. */
export function lazyEntry(row: SideBarRow, children: () => readonly TreeEntry[]): TreeEntry {
  let known: readonly TreeEntry[] | undefined;
  return { row: { children: 'collapsed', ...row }, children: () => (known ??= inRanges(distinct(children()))) };
}

/** Of elements with the same name only the first counts, and VS Code refuses two rows with one id. */
function distinct(entries: readonly TreeEntry[]): readonly TreeEntry[] {
  const keys = new Set<string>();
  return entries.filter(({ row }) => !keys.has(row.key) && keys.add(row.key));
}

/** VS Code fetches all children of a row again at each step of a simulation. */
export const maxRows = 100;

const alarming: readonly RowTone[] = ['bad', 'warning'];

function inRanges(entries: readonly TreeEntry[]): readonly TreeEntry[] {
  if (entries.length <= maxRows) return entries;
  return Array.from({ length: Math.ceil(entries.length / maxRows) }, (_, index) => {
    const range = entries.slice(index * maxRows, (index + 1) * maxRows);
    const affected = range.filter(({ row }) => alarming.includes(row.tone));
    const row: SideBarRow = {
      key: `range ${index}`,
      label: `${range[0]?.row.label ?? ''} to ${range.at(-1)?.row.label ?? ''}`,
      description:
        affected.length > 0 ? `${formatNumber(affected.length)} of ${range.length} affected` : `${range.length}`,
      icon: 'list-flat',
      tone: alarming.find((tone) => affected.some((entry) => entry.row.tone === tone)) ?? 'normal',
    };
    return lazyEntry(row, () => range);
  });
}

export function verdictEntry({ rows, ...row }: VerdictRow): TreeEntry {
  return rows ? lazyEntry(row, () => rows.map((child) => ({ row: child }))) : { row };
}

/** Returns the children of the row that the keys lead to. */
export function rowsAt(top: readonly TreeEntry[], keys: readonly string[]): readonly SideBarRow[] {
  let entries = top;
  for (const key of keys) entries = entries.find(({ row }) => row.key === key)?.children?.() ?? [];
  return entries.map(({ row }) => row);
}

function search(entries: readonly TreeEntry[], element: string): readonly SideBarRow[] | undefined {
  const own = entries.find(({ row }) => row.element === element);
  if (own) return [own.row];
  for (const { row, children } of entries) {
    const below = children && search(children(), element);
    if (below) return [row, ...below];
  }
  return undefined;
}

/** Returns the rows that lead to an element or, if it has no row, to its role. */
export function pathTo(top: readonly TreeEntry[], cluster: Cluster, element: string): readonly SideBarRow[] {
  const group = groupOfElement(cluster, element);
  return search(top, element) ?? (group && search(top, roleId(group))) ?? [];
}
