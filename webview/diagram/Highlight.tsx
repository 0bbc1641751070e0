/** Highlights the card under the pointer or with the keyboard focus, the other cards of its element, and their lines. */

import type { VNode } from 'preact';
import type { Box, Diagram, Shape } from '../../src/diagram/diagram';

/** A line can end this many px before its card. */
const reach = 2;

function touches(box: Box, { x, y }: Pick<Box, 'x' | 'y'>): boolean {
  return x >= box.x - reach && x <= box.x + box.width + reach && y >= box.y - reach && y <= box.y + box.height + reach;
}

export function Highlight({ diagram, shape }: { readonly diagram: Diagram; readonly shape: Shape }): VNode {
  const { shapes, connections = [] } = diagram;
  const cards = shape.element === undefined ? [shape] : shapes.filter(({ element }) => element === shape.element);
  // An arrow at a box counts for each of its rows, but not for their tags.
  const isRowOf = (box: Shape, card: Shape): boolean => touches(box, card) && card.x <= box.x + 2 * reach;
  const boxes = shapes.filter((box) => box.id.startsWith('box:') && cards.some((card) => isRowOf(box, card)));
  const connected = [...cards, ...boxes];
  const lines = connections.filter(({ ends }) =>
    connected.some((box) => ends.filter((end) => touches(box, end)).length === 1),
  );
  return (
    <g class="highlight" aria-hidden="true" transform="translate(0.5 0.5)">
      {cards.map(({ id, x, y, width, height }) => (
        <rect key={id} x={x} y={y} width={width - 1} height={height - 1} rx={6} />
      ))}
      {lines.map(({ path }, index) => (
        <path key={index} d={path} />
      ))}
    </g>
  );
}
