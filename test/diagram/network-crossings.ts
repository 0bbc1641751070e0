/** Reads the Network view as a reader does: by the places of its adapters and dots. */

import type { Box, Diagram, Shape } from '../../src/diagram/diagram';
import { panelInk } from '../../src/diagram/paint/theme';

export interface Crossing {
  readonly line: Shape;
  readonly column: Shape;
  /** Empty for a dot. */
  readonly adapters: readonly Shape[];
}

const columnKinds: ReadonlySet<string> = new Set(['outside', 'node', 'storage', 'server']);

function dotsOf({ drawing }: Diagram): readonly Box[] {
  return drawing.children
    .filter((child) => typeof child !== 'string')
    .flatMap(({ key, children }) => (key === 'marks' ? children : []))
    .filter((mark) => typeof mark !== 'string')
    .filter(({ tag, attributes }) => tag === 'rect' && attributes['fill'] === panelInk('muted'))
    .map(({ attributes: { x, y, width, height } }) => ({
      x: Number(x),
      y: Number(y),
      width: Number(width),
      height: Number(height),
    }));
}

function linesOf({ shapes }: Diagram): readonly Shape[] {
  return shapes
    .filter(({ id, kind }) => id.startsWith('cable:') || ['switch', 'network'].includes(kind))
    .filter(({ isReference }) => isReference !== true);
}

/** Returns the crossings that have a dot or adapters, from the top left. */
export function readCrossings(diagram: Diagram): readonly Crossing[] {
  const { shapes } = diagram;
  const top = shapes.find(({ kind }) => kind === 'outside')?.y;
  const columns = shapes.filter(({ kind, y }) => columnKinds.has(kind) && y === top);
  const dots = dotsOf(diagram);
  const middleOf = ({ y, height }: Box): number => y + height / 2;
  const isBelow = (column: Box, { x, width }: Box): boolean => x >= column.x && x + width <= column.x + column.width;
  return linesOf(diagram).flatMap((line) =>
    columns.flatMap((column) => {
      const all = shapes.filter((shape) => shape.kind === 'adapter' && isBelow(column, shape));
      // The adapters of one crossing touch each other, and the line passes through their middle.
      const adapters = new Set(
        all.filter((shape) => Math.abs(middleOf(shape) - middleOf(line)) <= shape.height / 2 + 3),
      );
      for (const known of adapters)
        for (const other of all)
          if (other.y <= known.y + known.height + 3 && known.y <= other.y + other.height + 3) adapters.add(other);
      const hasDot = dots.some((dot) => isBelow(column, dot) && Math.abs(middleOf(dot) - middleOf(line)) <= 2);
      return hasDot || adapters.size > 0
        ? [{ line, column, adapters: all.filter((shape) => adapters.has(shape)) }]
        : [];
    }),
  );
}

/** Returns a text for each line, such as "LAN1: Outside, H1 NIC1". The place of a fix is in parentheses. */
export function crossingsOf(diagram: Diagram): readonly string[] {
  const crossings = readCrossings(diagram);
  const describe = ({ column, adapters }: Crossing): string =>
    [column.name, ...adapters.map(({ name, isReference }) => (isReference ? `(${name})` : name))].join(' ');
  return linesOf(diagram).map((shape) => {
    const own = crossings.filter(({ line }) => line === shape);
    return `${shape.name}: ${own.map(describe).join(', ')}`;
  });
}
