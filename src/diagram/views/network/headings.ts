/** The headings of the sites or racks above the columns of the Network view, and the links between sites. */

import { cardBlock, type Canvas, type LayoutBlock } from '../../layout/blocks';
import type { Card } from '../../layout/card';
import { label, stroke } from '../../paint/marks';
import type { ShownLink } from '../overview/sites';

/** `x` is relative to the picture. All sizes are in px. */
export interface Heading {
  readonly card: Card;
  readonly x: number;
  readonly width: number;
}

/** More sites have too many links to draw. */
export const maxLinkedSites = 3;

const linkSize = { width: 30, height: 16 } as const;
/** The height that each link adds that passes over another. */
const levelHeight = 20;

/** Draws a link as a bracket from `from` to `to`, whose ends are at `bottom`. */
function placeLink(canvas: Canvas, card: Card, [from, to]: readonly [number, number], top: number, bottom: number) {
  const x = Math.round((from + to - linkSize.width) / 2);
  const y = top + linkSize.height / 2;
  const style = card.state === 'up' && card.effect?.level !== 'down' ? 'link' : 'failed';
  canvas.cards.push({ ...card, ...linkSize, x, y: top, style: 'chip', text: undefined, marks: [] });
  canvas.marks.push(label('link', x + linkSize.width / 2, y + 4, { color: 'text', anchor: 'middle' }));
  for (const [end, edge] of [
    [from, x],
    [to, x + linkSize.width],
  ] as const) {
    const points = [
      { x: edge, y },
      { x: end, y },
      { x: end, y: bottom },
    ];
    canvas.lines.push({ points, style });
  }
}

/** `links` refer to the headings by their positions. */
export function headingsBlock(headings: readonly Heading[], links: readonly ShownLink[], width: number): LayoutBlock {
  const blocks = headings.map((heading) => ({ ...heading, block: cardBlock(heading.card, heading.width) }));
  const levelOf = ({ ends: [first, second] }: ShownLink): number => second - first;
  const linksHeight = levelHeight * Math.max(0, ...links.map(levelOf));
  const namesHeight = Math.max(0, ...blocks.map(({ block }) => block.height + 1));
  const place: LayoutBlock['place'] = (canvas, left, top) => {
    const bottom = top + linksHeight + namesHeight;
    for (const { block, x } of blocks) {
      block.place(canvas, left + x, bottom - 1 - block.height);
      canvas.marks.push(stroke(`M${left + x} ${bottom - 0.5}h${block.width}`, 'edge'));
    }
    const middles = headings.map((heading) => left + heading.x + Math.round(heading.width / 2));
    for (const link of links) {
      const [from = 0, to = 0] = link.ends.map((end) => middles[end]);
      // Two links that end at one site stay apart, and the outer one passes around the others.
      const shift = levelOf(link) === 1 ? 3 : -3;
      const linkTop = top + linksHeight - levelHeight * levelOf(link);
      placeLink(canvas, link.card, [from + shift, to - shift], linkTop, top + linksHeight - 1);
    }
  };
  return { width, height: linksHeight + namesHeight, place };
}
