/** The cells of a row in the Storage view: which node owns the disk, which cannot, and which roles use it on each. Sizes are in px. */

import type { ClusterNode } from '../../../model/elements';
import { groupBy } from '../../../util/arrays';
import { formatNumber } from '../../../util/text';
import { mergeAlike, type MergedEntry } from '../../filter/merge';
import { ids } from '../../ids';
import { joinDetails } from '../../labels';
import { centered, flow, row as sideBySide, stack, wrapRows, type LayoutBlock, type Line } from '../../layout/blocks';
import { detailStyle, lineHeight, type Card } from '../../layout/card';
import type { LegendItem } from '../../layout/legend';
import { hatching, label, stroke } from '../../paint/marks';
import { textWidth } from '../../paint/text';
import { panelInk as ink, type ColorRole } from '../../paint/theme';
import { element, type Tree } from '../../paint/tree';
import type { OwnedDisk } from '../elements';
import { changedFirst, isRoleAffected, type Role } from '../roles';
import type { StorageColumns } from './columns';
import type { Matrix, StorageRow } from './matrix';
import { nameOrCount, type StorageInput } from './ownership';
import { restrictionsOf, type Restriction } from './restrictions';
import { nameInCell, numberOf, signsKeyOf, squareOf } from './role-labels';
import { cellInsets, nameGap, nameWidthIn } from './row-form';

/** More roles of a cell are a number. */
const maxSquares = 4;
/** Between the line around a cell and its frame. */
const frameInset = 1;
/** Above and below the text of a cell. */
const verticalInset = 3;
/** The space above the cells, in which the arrows to new owners run. */
const arrowLane = 16;
const headingStyle = { ...detailStyle, bold: true } as const;

interface Cell {
  readonly node: ClusterNode;
  readonly restriction: Restriction | undefined;
  readonly owned: readonly OwnedDisk[];
  /** The disks that it owned at the start, and no longer does. */
  readonly lost: readonly OwnedDisk[];
  readonly roles: readonly Role[];
}

function cellsOf(row: StorageRow, input: StorageInput): readonly Cell[] {
  const owned = groupBy(row.disks, ({ owner }) => owner);
  const lost = groupBy(row.disks, ({ from }) => from);
  const roles = groupBy(row.users, ({ node }) => node);
  const restrictions = restrictionsOf(row, input);
  return input.cluster.nodes.all.map((node, index) => ({
    node,
    restriction: restrictions[index],
    owned: owned.get(node.name) ?? [],
    lost: lost.get(node.name) ?? [],
    roles: roles.get(node.name) ?? [],
  }));
}

interface FrameLook {
  readonly words: string;
  readonly color: ColorRole;
  readonly fill?: ColorRole;
  readonly dashes?: string;
}

const frameLooks = {
  owner: { words: 'owner', color: 'muted', fill: 'block' },
  newOwner: { words: 'new owner', color: 'accent-text', fill: 'moved-tint' },
  formerOwner: { words: 'was owner', color: 'muted', dashes: '3 2' },
} as const satisfies Record<string, FrameLook>;

function frameLookOf({ owned, lost }: Cell): FrameLook | undefined {
  if (owned.some(({ from }) => from !== undefined)) return frameLooks.newOwner;
  if (owned.length > 0) return frameLooks.owner;
  return lost.length > 0 ? frameLooks.formerOwner : undefined;
}

/** Draws the frame of an owner. */
export function ownerFrame(
  x: number,
  y: number,
  width: number,
  height: number,
  { color, fill, dashes }: FrameLook = frameLooks.owner,
): Tree {
  const box = { x: x + 0.5, y: y + 0.5, width: width - 1, height: height - 1, rx: 3 };
  // A contrast theme has no fill, so the line has to stand out from those between the cells.
  const line = { stroke: ink(color), 'stroke-width': dashes === undefined ? 1.6 : 1, 'stroke-dasharray': dashes };
  return element('rect', { ...box, ...line, fill: fill ? ink(fill) : 'none', 'fill-opacity': 0.6 });
}

/** A line of words at the top of a cell, and the sign that a cell has without them. */
interface Heading extends LegendItem {
  /** The wordings, the longest first. */
  readonly choices: readonly string[];
  readonly color: ColorRole;
  readonly description: string;
  readonly isHatched?: boolean;
}

function ownerHeading(cell: Cell, row: StorageRow): Heading | undefined {
  const { node, owned, lost } = cell;
  const look = frameLookOf(cell);
  if (!look) return undefined;
  const origin = owned.find(({ from }) => from !== undefined)?.from;
  const ownsPart = row.disks.length > 1 && owned.length > 0 && owned.length < row.disks.length;
  return {
    text: look.words,
    sign: (x, y) => ownerFrame(x - 9, y - 6, 18, 12, look),
    // The title of the row names an owner of all its disks.
    choices: ownsPart ? [`owns ${nameOrCount(owned)}`, `owns ${formatNumber(owned.length)}`] : [],
    color: look.color,
    description:
      owned.length > 0
        ? joinDetails(`${node.name} owns ${nameOrCount(owned)}`, origin && `from ${origin}`)
        : `${node.name} owned ${nameOrCount(lost)}`,
  };
}

function restrictionHeading({ restriction }: Cell): Heading | undefined {
  if (!restriction) return undefined;
  const { words, color, reason, legend } = restriction;
  const sign = (x: number, y: number): Tree => hatching(x - 9, y - 6, 18, 12, color);
  return { text: legend, sign, choices: [words], color, description: reason, isHatched: true };
}

/** Splits the roles of a cell with squares into what the cell shows, and what has been unfolded from its numbers. */
export function cellEntriesOf(row: StorageRow, node: string, roles: readonly Role[], input: StorageInput) {
  // Even a picture that names every role has numbers in its cells.
  const merging = { ...input, options: { ...input.options, unmerged: false } };
  const scope = `${row.id}>${ids.node(node)}`;
  const entries = mergeAlike(roles, merging, { scope, over: maxSquares, keyOf: (role) => signsKeyOf(role, input) });
  const inCell: MergedEntry<Role>[] = [];
  const unfolded: MergedEntry<Role>[] = [];
  const counted = new Set<Role>();
  for (const entry of entries) {
    (counted.has(entry.members[0]) ? unfolded : inCell).push(entry);
    if (entry.toggle?.unfolded) for (const role of entry.members) counted.add(role);
  }
  return { inCell, unfolded };
}

function rolesBlock({ node, roles }: Cell, row: StorageRow, width: number, matrix: Matrix): LayoutBlock {
  const { input, form } = matrix;
  const ordered = changedFirst(roles, isRoleAffected);
  if (form.content !== 'squares') {
    const each = nameWidthIn(width, form.namesPerLine);
    return flow(
      ordered.map((role) => nameInCell(role, row, each, matrix)),
      width,
      nameGap,
      0,
    );
  }
  const lines =
    roles.length <= maxSquares
      ? wrapRows(
          ordered.map((role) => squareOf(role, row, matrix)),
          width,
          0,
        ).map((some) => sideBySide(some, 0))
      : cellEntriesOf(row, node.name, ordered, input).inCell.map((entry) => numberOf(entry, row, width, matrix));
  return stack(
    lines.map((line) => centered(line, width)),
    0,
  );
}

function cellCard(cell: Cell, row: StorageRow, name: string, description: string): Card {
  const [disk, second] = row.disks;
  const isOnlyOwner = !second && cell.owned.length > 0;
  return {
    id: isOnlyOwner ? `owner:${row.id}` : `cell:${row.id}>${ids.node(cell.node.name)}`,
    element: second ? undefined : disk?.id,
    isReference: true,
    kind: disk?.kind ?? 'lane',
    name,
    description,
    style: 'cell',
  };
}

function cellBlock(cell: Cell, row: StorageRow, width: number, matrix: Matrix): LayoutBlock {
  const hasSquares = matrix.form.content === 'squares';
  const insets = hasSquares ? { left: frameInset, right: frameInset } : cellInsets;
  const headings = [ownerHeading(cell, row), restrictionHeading(cell)].filter((heading) => heading !== undefined);
  const shown = headings.flatMap((heading) => {
    const words = heading.choices.find((text) => textWidth(text, headingStyle) <= width - 2 * cellInsets.left);
    if (words === undefined || heading.isHatched) matrix.signs.set(heading.text, heading);
    return words === undefined ? [] : { words, color: heading.color };
  });
  const roles = rolesBlock(cell, row, width - insets.left - insets.right, matrix);
  const rolesTop = verticalInset + shown.length * lineHeight;
  const isEmpty = headings.length === 0 && cell.roles.length === 0;
  const ownHeight = isEmpty ? 0 : Math.max(rolesTop + roles.height, verticalInset + lineHeight) + verticalInset;
  const place: LayoutBlock['place'] = (canvas, x, y, height = ownHeight) => {
    const [first] = headings;
    if (first) {
      const box = {
        x: x + frameInset,
        y: y + frameInset,
        width: width - 2 * frameInset,
        height: height - 2 * frameInset,
      };
      const look = frameLookOf(cell);
      const textX = hasSquares ? box.width / 2 : insets.left - frameInset;
      const anchor = hasSquares ? 'middle' : undefined;
      const marks = [
        ...(look ? [ownerFrame(0, 0, box.width, box.height, look)] : []),
        ...(cell.restriction ? [hatching(0, 0, box.width, box.height, cell.restriction.color)] : []),
        ...shown.map(({ words, color }, index) =>
          label(words, textX, 13 + index * lineHeight, { color, anchor, bold: true }),
        ),
      ];
      const description = joinDetails(...headings.map((heading) => heading.description));
      const card = cellCard(cell, row, shown[0]?.words ?? first.text, description);
      canvas.cards.push({ ...card, ...box, text: undefined, marks });
    }
    roles.place(canvas, x + insets.left, y + rolesTop);
  };
  return { width, height: ownHeight, place };
}

/** Returns the arrows from former owners to new ones, for cells whose lane begins at `x`, `y`. */
function ownerArrows(cells: readonly Cell[], edges: readonly number[], x: number, y: number): readonly Line[] {
  const middleOf = (index: number): number => x + Math.round(((edges[index] ?? 0) + (edges[index + 1] ?? 0)) / 2);
  return cells.flatMap(({ owned }, to) => {
    const origins = new Set(owned.map(({ from }) => cells.findIndex(({ node }) => node.name === from)));
    origins.delete(-1);
    return Array.from(origins, (from): Line => {
      const points = [
        { x: middleOf(from), y: y + arrowLane },
        { x: middleOf(from), y: y + 2 },
        { x: middleOf(to), y: y + 2 },
        { x: middleOf(to), y: y + arrowLane },
      ];
      return { points, style: 'move', end: 'arrow' };
    });
  });
}

/** Lays out the cells of a row; undefined if all are empty. */
export function rowCells(row: StorageRow, { edges }: StorageColumns, matrix: Matrix): LayoutBlock | undefined {
  const cells = cellsOf(row, matrix.input);
  const blocks = cells.map((cell, index) =>
    cellBlock(cell, row, (edges[index + 1] ?? 0) - (edges[index] ?? 0), matrix),
  );
  const all = sideBySide(blocks, 0);
  if (all.height === 0) return undefined;
  const top = cells.some(({ lost }) => lost.length > 0) ? arrowLane : 0;
  const place: LayoutBlock['place'] = (canvas, x, y) => {
    const borders = edges.slice(1, -1).map((edge) => `M${x + edge} ${y + top}v${all.height - 1}`);
    canvas.marks.push(stroke(`M${x + 1} ${y + top + 0.5}h${all.width - 2}${borders.join('')}`, 'line'));
    all.place(canvas, x, y + top);
    canvas.lines.push(...ownerArrows(cells, edges, x, y));
  };
  return { width: all.width, height: top + all.height, place };
}
