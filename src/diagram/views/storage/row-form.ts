/**
 * Chooses one form for all rows of the Storage view. It only depends on the design, the size of the panel and the
 * start of a run, so that no step or preview changes it. Sizes are in px.
 */

import { groupBy, sumBy } from '../../../util/arrays';
import { locationKey } from '../../files';
import { detailGap, detailStyle, lineHeight } from '../../layout/card';
import { textWidth, wrapName } from '../../paint/text';
import type { OwnedDisk } from '../elements';
import { nodeOf, type Role } from '../roles';
import type { StorageColumns } from './columns';
import { describeSpace } from './contents';
import type { StorageInput } from './ownership';

export interface RowForm {
  /** What a cell shows of its roles. `squares` also stands for a view without columns. */
  readonly content: 'sizes' | 'names' | 'squares';
  /** A wide cell can have several names side by side. */
  readonly namesPerLine: number;
  /** With squares: whether every row names its roles in a line below. */
  readonly namesAllRows: boolean;
  /** Whether there are so many rows that those which are alike are merged. */
  readonly mergesRows: boolean;
  /** Whether the rows that the run does not change are folded. */
  readonly foldsUnaffected: boolean;
}

/** More rows are merged. */
export const maxRows = 16;
/** More roles of a row are only named when their number is unfolded. */
export const maxNamedInRow = 100;
/** Space between the border of a cell and its text. */
export const cellInset = 4;
/** Space between two names in one line. */
export const nameGap = 6;
const maxNamesBelowEachOther = 8;
/** With less space, too little of a name would be on each of two lines. */
const minWrappedName = 62;
/** For the estimate of the height: the nodes, the frame of a storage, and a row with an empty cell of its owner. */
const heights = { nodes: 80, storage: 44, row: 54 } as const;

/** The roles of a row at the start. */
interface RowUse {
  readonly keys: readonly string[];
  readonly users: readonly Role[];
  /** The names of the nodes that have any. */
  readonly nodes: readonly string[];
  /** The number of roles in its fullest cell. */
  readonly fullest: number;
}

function rowUsesOf(disks: readonly OwnedDisk[], input: StorageInput): readonly RowUse[] {
  const { ownership, initialView, stateView } = input;
  const useOf = (keys: readonly string[], users: readonly Role[]): RowUse => {
    const cells = groupBy(users, ({ info }) => nodeOf(info, initialView ?? stateView));
    const nodes = [...cells.keys()].filter((node) => node !== undefined);
    return { keys, users, nodes, fullest: Math.max(0, ...Array.from(cells.values(), ({ length }) => length)) };
  };
  const rowKeysOf = (): readonly (readonly string[])[] => {
    if (disks.length <= maxRows || input.options.unmerged === true) return disks.map(({ disk }) => [disk.key]);
    const byOwner = groupBy(disks, ({ storage, kind, from, owner }) => [storage?.key, kind, from ?? owner].join('/'));
    const merged = byOwner.size <= maxRows ? [...byOwner.values()] : [disks];
    return merged.map((some) => some.map(({ disk }) => disk.key));
  };
  const rootKeys = ownership.roots.map((root) => [locationKey(root)]);
  return [...rowKeysOf(), ...rootKeys].map((keys) => useOf(keys, ownership.usersOfAll(keys)));
}

/** Returns the width of each name in a cell whose text can take `width`. */
export function nameWidthIn(width: number, namesPerLine: number): number {
  return Math.floor((width + nameGap) / namesPerLine) - nameGap;
}

function contentFor(
  rows: readonly RowUse[],
  width: number,
  namesPerLine: number,
  { cluster }: StorageInput,
): RowForm['content'] {
  const maxLines = width >= minWrappedName ? 2 : 1;
  const fitsName = ({ info }: Role): boolean => wrapName(info.name, width, detailStyle).length <= maxLines;
  if (!rows.every(({ users }) => users.every(fitsName))) return 'squares';
  // A size between two names would seem to belong to the second.
  if (namesPerLine > 1) return 'names';
  const fitsSize = ({ info }: Role, keys: readonly string[]): boolean => {
    const { size } = describeSpace(info, keys, cluster);
    return size === undefined || textWidth(info.name + size, detailStyle) + detailGap <= width;
  };
  return rows.every(({ keys, users }) => users.every((role) => fitsSize(role, keys))) ? 'sizes' : 'names';
}

function estimateLineHeight({ users, nodes }: RowUse, { width }: StorageInput): number {
  const names = [...nodes, ...users.map(({ info }) => info.name)];
  return Math.ceil(sumBy(names, (name) => textWidth(name, detailStyle) + 2 * nameGap) / width) * lineHeight;
}

/** `disks` are those that get rows. */
export function rowFormOf(
  disks: readonly OwnedDisk[],
  columns: StorageColumns | undefined,
  input: StorageInput,
): RowForm {
  const { cluster, options, ownership } = input;
  const rows = columns || ownership.roles.length <= maxNamedInRow ? rowUsesOf(disks, input) : [];
  const fullest = rows.reduce((max, row) => Math.max(max, row.fullest), 1);
  const namesPerLine = Math.ceil(fullest / maxNamesBelowEachOther);
  const width = nameWidthIn((columns?.width ?? 0) - 2 * cellInset, namesPerLine);
  const isTooFull = namesPerLine > 1 && width < minWrappedName;
  const content = !columns || isTooFull ? 'squares' : contentFor(rows, width, namesPerLine, input);

  const namesHeight =
    content === 'squares' ? 0 : sumBy(rows, (row) => Math.ceil(row.fullest / namesPerLine)) * lineHeight;
  const rowsHeight = (rows.length || maxRows) * heights.row + namesHeight;
  const height = heights.nodes + cluster.storages.all.length * heights.storage + rowsHeight;
  const spare = (options.height ?? Infinity) - height;
  const haveLinesSpace = (): boolean =>
    ownership.roles.length <= maxNamedInRow && sumBy(rows, (row) => estimateLineHeight(row, input)) <= spare;
  return {
    content,
    namesPerLine,
    namesAllRows: content === 'squares' && (options.unmerged === true || haveLinesSpace()),
    mergesRows: disks.length > maxRows,
    foldsUnaffected: input.foldsUnaffected && spare < 0,
  };
}
