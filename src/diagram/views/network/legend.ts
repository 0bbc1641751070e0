/** The legend of the Network view. It explains only the marks that the picture has. */

import { groupBy } from '../../../util/arrays';
import { formatList } from '../../../util/text';
import type { Canvas, LayoutBlock, LineStyle } from '../../layout/blocks';
import type { Card } from '../../layout/card';
import { legend, type LegendItem } from '../../layout/legend';
import { cornerSignOf, hasCross, proposedDashes, smallGlyph } from '../../paint/cards';
import { swatch } from '../../paint/marks';
import { stateLook, type StateLook } from '../../paint/states';
import { element, type Tree } from '../../paint/tree';
import { effectWords } from '../../preview';
import type { Port } from './columns';
import { dot, type Grid } from './grid';

function fixSign(x: number, y: number): Tree {
  const { tag, attributes } = swatch('card', 'warning')(x, y);
  return element(tag, { ...attributes, 'stroke-dasharray': proposedDashes });
}

/** The glyphs on the corners of cards, and in the place of dots. */
function glyphItems(cards: readonly Card[], ports: readonly Port[]): readonly LegendItem[] {
  const byWord = new Map<string, StateLook>();
  for (const card of cards) {
    const look = cornerSignOf(card);
    if (look) byWord.set(card.effect ? effectWords[card.effect.level] : look.word, look);
  }
  for (const look of ports.flatMap(({ problem }) => stateLook(problem) ?? [])) byWord.set(look.word, look);
  const alike = groupBy(byWord, ([, look]) => (hasCross(look) ? 'cross' : look.glyph));
  return Array.from(alike.values(), (some) => {
    const [[, look]] = some;
    const words = some.map(([word]) => word);
    return { text: formatList(words, 'or'), sign: (x, y) => smallGlyph(look, x, y) };
  });
}

/** `content` is all that the legend is about, with the grid. */
export function networkLegend({ buses, groups, uplinks }: Grid, content: LayoutBlock, width: number): LayoutBlock {
  const canvas: Canvas = { cards: [], lines: [], marks: [] };
  content.place(canvas, 0, 0);
  const ports = groups.flatMap(({ columns }) => columns).flatMap((column) => column.ports);
  const adapters = ports.flatMap(({ adapter }) => adapter ?? []);
  const busTypes = ['switch', 'network', 'cable'].filter((type) => buses.some((bus) => bus.type === type));
  const hasLine = (style: LineStyle): boolean => canvas.lines.some((line) => line.style === style);
  const hasAdapter = (emphasis: Card['emphasis']): boolean => adapters.some((card) => card.emphasis === emphasis);
  const marks: readonly (readonly [isUsed: boolean, item: LegendItem])[] = [
    [hasLine('bus'), { text: formatList(busTypes, 'or'), sign: 'bus', isPlain: true }],
    [adapters.length > 0, { text: 'adapter', sign: swatch('card', 'edge') }],
    [ports.some(({ adapter, problem }) => !adapter && !problem), { text: 'connected', sign: dot }],
    [uplinks.length > 0, { text: 'uplink', sign: 'link' }],
    [hasAdapter('warned'), { text: 'finding', sign: swatch('pending-tint', 'warning') }],
    [hasAdapter('proposed'), { text: 'not connected, but belongs here', sign: fixSign }],
    [hasLine('failed'), { text: 'does not work', sign: 'failed', isPlain: true }],
    [hasLine('broken'), { text: 'leads to what is down', sign: 'broken', isPlain: true }],
  ];
  const used = marks.filter(([isUsed]) => isUsed).map(([, item]) => item);
  return legend([...used, ...glyphItems(canvas.cards, ports)], width);
}
