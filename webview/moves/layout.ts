/** The sizes of the table of moves, in which 16 nodes fit a panel of 540 px. They follow moves.css. */
import { textWidth, wrapName } from '../../src/diagram/paint/text';
import type { MoveTable, MoveTableRow } from '../../src/protocol/moves';
import type { GridSize } from '../shared/Grid';

const rowFont = { size: 12 } as const;
const headFont = { size: 11 } as const;

/** In px. */
const space = { aroundName: 24, beforeSize: 8, aroundHead: 14, aroundLines: 12, line: 16, scrollBar: 15 } as const;
const nameWidths = { least: 96, beforeWrapping: 168, most: 320 } as const;
const columnWidths = { least: 22, mostBelowUprightHead: 40, comfortable: 96 } as const;
const headHeights = { least: 32, most: 260 } as const;

/** All rows have one height, so a single very long name must not set it. */
const maxLines = 3;

export interface MovesLayout extends GridSize {
  /** Whether the names of the nodes are turned, because they do not fit side by side. */
  readonly hasUprightHeads: boolean;
}

function clamp(value: number, least: number, most: number): number {
  return Math.max(least, Math.min(most, value));
}

function largest(values: readonly number[]): number {
  return Math.ceil(values.reduce((most, value) => Math.max(most, value), 0));
}

function widthWithSize(name: string, size: string): number {
  return textWidth(name, rowFont) + space.beforeSize + textWidth(size, rowFont);
}

/** Breaks the name of a role into lines. The size follows on the last, which is empty if the size needs it. */
export function nameLines({ group, size }: MoveTableRow, columnWidth: number): readonly string[] {
  const width = columnWidth - space.aroundName;
  const lines = wrapName(group, width, rowFont);
  return widthWithSize(lines.at(-1) ?? '', size) <= width ? lines : [...lines, ''];
}

export function movesLayout({ nodes, rows }: Pick<MoveTable, 'nodes' | 'rows'>, viewWidth: number): MovesLayout {
  const width = viewWidth - space.scrollBar;
  const wholeName = space.aroundName + largest(rows.map(({ group, size }) => widthWithSize(group, size)));
  const besideColumns = Math.max(nameWidths.beforeWrapping, width - nodes.length * columnWidths.least);
  const name = clamp(Math.min(wholeName, besideColumns), nameWidths.least, nameWidths.most);
  const lines = clamp(largest(rows.map((row) => nameLines(row, name).length)), 1, maxLines);
  const row = lines * space.line + space.aroundLines;

  const wholeHead = space.aroundHead + largest(nodes.map((node) => textWidth(node, headFont)));
  const freeForEach = Math.floor((width - name) / Math.max(1, nodes.length));
  if (wholeHead <= freeForEach) {
    const column = clamp(columnWidths.comfortable, wholeHead, freeForEach);
    return { name, row, column, head: headHeights.least, hasUprightHeads: false };
  }
  return {
    name,
    row,
    column: clamp(freeForEach, columnWidths.least, columnWidths.mostBelowUprightHead),
    head: clamp(wholeHead, headHeights.least, headHeights.most),
    hasUprightHeads: true,
  };
}
