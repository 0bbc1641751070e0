/** Places the boxes of a storage in the columns of their nodes. Sizes are in px. */

import { groupBy } from '../../../util/arrays';
import { mergeAlike, type MergedEntry } from '../../filter/merge';
import { cardBlock, frame, space, type LayoutBlock, type Line } from '../../layout/blocks';
import type { Card } from '../../layout/card';
import { changedFirst } from '../roles';
import { diskBox, groupState, membersOfGroups, outlineCard, unaffectedCard, type DiskBox } from './boxes';
import { boxGap } from './columns';
import type { DiskGroup, StorageInput } from './ownership';

const rowGap = 10;
/** From the top of a box to its arrow. */
const arrowTop = 15;
/** More boxes of a node are merged. */
const maxBoxes = 8;

/** Groups, or a card that has no groups of its own. */
type Item = MergedEntry<DiskGroup> | { readonly card: Card };

function isPinned({ disks }: DiskGroup, { ownership, pinned }: StorageInput): boolean {
  return pinned.size > 0 && disks.some((disk) => ownership.isPinned(disk));
}

function mergeGroups(groups: readonly DiskGroup[], scope: string, input: StorageInput) {
  return mergeAlike(groups, input, {
    scope,
    over: maxBoxes,
    keyOf: (group) =>
      group.from === undefined ? groupState(group) : [groupState(group), group.from, group.owner].join('/'),
    keep: (group) => !group.role || isPinned(group, input),
  });
}

/** Returns the items for the groups of a node that no run changes. */
function steadyItems(groups: readonly DiskGroup[], scope: string, input: StorageInput): readonly Item[] {
  const folded = membersOfGroups(input.foldsUnaffected ? groups.filter((group) => !isPinned(group, input)) : []);
  if (folded.disks.length <= 1) return mergeGroups(groups, scope, input);
  const card = unaffectedCard(scope, folded, input);
  const shown = card.toggle?.unfolded === true ? groups : groups.filter((group) => isPinned(group, input));
  return [{ card }, ...mergeGroups(shown, scope, input)];
}

function boxOf(item: Item, width: number, fullWidth: number, input: StorageInput): DiskBox {
  if ('card' in item) return { block: cardBlock(item.card, width), files: [] };
  return diskBox(item, width, fullWidth, input);
}

/** Columns of one width that are filled from the top. */
class BoxColumns {
  readonly #lefts: readonly number[];
  readonly #width: number;
  /** For each column, where the next box goes. */
  readonly #tops: number[];
  readonly #placed: (readonly [block: LayoutBlock, x: number, y: number, height?: number])[] = [];
  readonly #lines: Line[] = [];

  constructor(lefts: readonly number[], width: number) {
    this.#lefts = lefts;
    this.#width = width;
    this.#tops = lefts.map(() => 0);
  }

  add(column: number, block: LayoutBlock, y = this.#tops[column] ?? 0, height = block.height): void {
    this.#placed.push([block, this.#lefts[column] ?? 0, y, height]);
    this.#tops[column] = y + height + rowGap;
  }

  /** Adds a box and its outline at the same height, and keeps the way of the arrow between them free. */
  move(from: number, to: number, outline: Card, block: LayoutBlock): void {
    const [first, last] = [Math.min(from, to), Math.max(from, to)];
    const y = Math.max(...this.#tops.slice(first, last + 1));
    this.#tops.fill(y + arrowTop + rowGap, first, last);
    const left = frame(outline, this.#width, space(0, 0));
    this.add(from, left, y, Math.max(left.height, block.height));
    this.add(to, block, y);
    const ends = [(this.#lefts[first] ?? 0) + this.#width, (this.#lefts[last] ?? 0) - 1];
    const points = (from < to ? ends : ends.reverse()).map((x) => ({ x, y: y + arrowTop }));
    this.#lines.push({ points, style: 'move', end: 'arrow' });
  }

  addAcross(blocks: readonly LayoutBlock[]): void {
    for (const block of blocks) {
      this.add(0, block, Math.max(...this.#tops));
      this.#tops.fill(this.#tops[0] ?? 0);
    }
  }

  toBlock(width: number): LayoutBlock {
    const place: LayoutBlock['place'] = (canvas, left, top) => {
      for (const [block, x, y, height] of this.#placed) block.place(canvas, left + x, top + y, height);
      for (const line of this.#lines)
        canvas.lines.push({ ...line, points: line.points.map(({ x, y }) => ({ x: left + x, y: top + y })) });
    };
    return { width, height: Math.max(rowGap, ...this.#tops) - rowGap, place };
  }
}

/** Hangs boxes in the columns between `edges`. `lineStart`: the y of the nodes, if lines lead to them. */
export function boxesInColumns(
  groups: readonly DiskGroup[],
  scope: string,
  edges: readonly number[],
  input: StorageInput,
): LayoutBlock {
  const names = input.cluster.nodes.all.map(({ name }): string | undefined => name);
  const whole = edges.at(-1) ?? 0;
  const width = Math.floor(whole / names.length) - boxGap;
  const columns = new BoxColumns(
    edges.slice(0, -1).map((edge) => edge + boxGap / 2),
    width,
  );
  const affected = groupBy(
    changedFirst(
      groups.filter(({ isAffected }) => isAffected),
      ({ role }) => role?.isAffected === true,
    ),
    ({ from, owner }) => from ?? owner ?? '',
  );
  for (const entry of [...affected].flatMap(([node, some]) => mergeGroups(some, `${scope}/${node}/affected`, input))) {
    const [from, to] = [names.indexOf(entry.members[0].from), names.indexOf(entry.members[0].owner)];
    const { block, files } = diskBox(entry, width, whole - boxGap, input);
    if (from < 0 || entry.toggle?.unfolded === true) columns.add(to, block);
    else columns.move(from, to, outlineCard(entry), block);
    columns.addAcross(files);
  }
  const steady = groupBy(
    groups.filter(({ isAffected }) => !isAffected),
    ({ owner }) => owner,
  );
  const boxes = names.flatMap((name = '', column) =>
    steadyItems(steady.get(name) ?? [], `${scope}/${name}`, input).map((item, rank) => ({
      ...boxOf(item, width, whole - boxGap, input),
      column,
      rank,
    })),
  );
  for (const sideBySide of groupBy(boxes, ({ rank }) => rank).values()) {
    for (const { column, block } of sideBySide) columns.add(column, block);
    columns.addAcross(sideBySide.flatMap(({ files }) => files));
  }
  return columns.toBlock(whole);
}
