/**
 * Chooses one form for all rows of the Storage view. It only depends on the design, the size of the panel and the
 * start of a run, so that no step or preview changes it. Sizes are in px.
 */

import { groupBy, sumBy } from '../../../util/arrays';
import { locationKey } from '../../files';
import { detailGap, detailStyle, lineHeight } from '../../layout/card';
import { textWidth, wrapName } from '../../paint/text';
import { prefixOfDesign, withoutPrefix } from '../abbreviation';
import type { OwnedDisk } from '../elements';
import { nodeOf, type Role } from '../roles';
import { fitsHead, type StorageColumns } from './columns';
import { describeSpace } from './contents';
import type { StorageInput } from './ownership';

export interface RowForm {
  readonly omittedPrefix: string | undefined;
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
/** Space around the text of a cell. Real text ends before its estimate. */
export const cellInsets = { left: 4, right: 2 } as const;
/** Space between two names in one line. */
export const nameGap = 6;
/** Names may add this much height even to a picture that does not fit, as in a run. */
const toleratedNamesHeight = 40 * lineHeight;
/** With less space, too little of a name would be on each of two lines. */
const minWrappedName = 62;
/** For the estimate of the height: the nodes, the frame of a storage, and a row with one line in its cells. */
const heights = { nodes: 80, storage: 44, row: 48 } as const;

/** The roles of a row at the start. */
interface RowUse {
  readonly keys: readonly string[];
  readonly users: readonly Role[];
  /** The names of the nodes that have any. */
  readonly nodes: readonly string[];
  readonly cells: readonly (readonly Role[])[];
}

function rowUsesOf(disks: readonly OwnedDisk[], input: StorageInput): readonly RowUse[] {
  const { ownership, initialView, stateView } = input;
  const useOf = (keys: readonly string[], users: readonly Role[]): RowUse => {
    const cells = groupBy(users, ({ info }) => nodeOf(info, initialView ?? stateView));
    const nodes = [...cells.keys()].filter((node) => node !== undefined);
    return { keys, users, nodes, cells: [...cells.values()] };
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

/** Returns the height that the fullest cell of each row adds to one line. */
function namesHeightOf(rows: readonly RowUse[], linesOf: (cell: readonly Role[]) => number): number {
  return sumBy(rows, ({ cells }) => Math.max(1, ...cells.map(linesOf)) - 1) * lineHeight;
}

/** How the cells name their roles. */
interface CellNames {
  readonly perLine: number;
  readonly height: number;
  /** Of the longest name. */
  readonly width: number;
}

/** Puts names below each other, or else side by side; undefined if they need more space than that. */
function fitNames(rows: readonly RowUse[], width: number, maxHeight: number, prefix?: string): CellNames | undefined {
  const heightWith = (perLine: number): number => namesHeightOf(rows, ({ length }) => Math.ceil(length / perLine));
  const maxPerLine = Math.max(1, Math.floor((width + nameGap) / (minWrappedName + nameGap)));
  if (heightWith(maxPerLine) > maxHeight) return undefined;
  const nameOf = ({ info }: Role): string => withoutPrefix(info.name, prefix);
  const roles = rows.flatMap(({ users }) => users);
  const longest = roles.reduce((max, role) => Math.max(max, textWidth(nameOf(role), detailStyle)), 0);
  if (longest > width && width < minWrappedName) return undefined;
  const height = namesHeightOf(rows, (cell) =>
    sumBy(cell, (role) => wrapName(nameOf(role), width, detailStyle).length),
  );
  if (height <= maxHeight) return { perLine: 1, height, width: longest };
  for (let perLine = 2; perLine <= maxPerLine && longest <= nameWidthIn(width, perLine); perLine += 1)
    if (heightWith(perLine) <= maxHeight) return { perLine, height: heightWith(perLine), width: longest };
  return undefined;
}

/** The prefix is left out if the name of a node does not fit on one line, or if the cells gain by that. */
function chooseNames(rows: readonly RowUse[], columns: StorageColumns, maxHeight: number, { cluster }: StorageInput) {
  const width = columns.width - cellInsets.left - cellInsets.right;
  const whole = fitNames(rows, width, maxHeight);
  const broken = cluster.nodes.all.filter(({ name }) => !fitsHead(name, columns));
  if (broken.length === 0 && whole && whole.width <= width) return { names: whole, prefix: undefined };
  const prefix = prefixOfDesign(cluster);
  const short = fitNames(rows, width, maxHeight, prefix);
  const helpsHeads = broken.some(({ name }) => withoutPrefix(name, prefix) !== name);
  const helpsCells = short && (!whole || short.width < whole.width || short.height < whole.height);
  return helpsHeads || helpsCells ? { names: short, prefix } : { names: whole, prefix: undefined };
}

function contentFor(
  names: CellNames | undefined,
  rows: readonly RowUse[],
  columns: StorageColumns | undefined,
  { cluster, omittedPrefix }: StorageInput,
): RowForm['content'] {
  if (!names || !columns) return 'squares';
  // A size between two names would seem to belong to the second.
  if (names.perLine > 1) return 'names';
  const fitsSize = ({ info }: Role, keys: readonly string[]): boolean => {
    const { size } = describeSpace(info, keys, cluster);
    if (size === undefined) return true;
    const text = withoutPrefix(info.name, omittedPrefix) + size;
    return textWidth(text, detailStyle) + detailGap <= columns.width - 2 * cellInsets.left;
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
  const height = heights.nodes + cluster.storages.all.length * heights.storage + (rows.length || maxRows) * heights.row;
  const maxNamesHeight = Math.max(toleratedNamesHeight, (options.height ?? 0) - height);
  const chosen = columns && chooseNames(rows, columns, options.unmerged === true ? Infinity : maxNamesHeight, input);
  const omittedPrefix = chosen?.prefix;
  const content = contentFor(chosen?.names, rows, columns, { ...input, omittedPrefix });
  const spare = (options.height ?? Infinity) - height - (chosen?.names?.height ?? 0);
  const haveLinesSpace = (): boolean =>
    ownership.roles.length <= maxNamedInRow && sumBy(rows, (row) => estimateLineHeight(row, input)) <= spare;
  return {
    omittedPrefix,
    content,
    namesPerLine: chosen?.names?.perLine ?? 1,
    namesAllRows: content === 'squares' && (options.unmerged === true || haveLinesSpace()),
    mergesRows: disks.length > maxRows,
    foldsUnaffected: input.foldsUnaffected && spare < 0,
  };
}
