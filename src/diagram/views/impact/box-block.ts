/** Lays out one box of the impact graph: its rows, its result and its tags. All sizes are in px. */

import { cardBlock, flow, markBlock, stack, type LayoutBlock } from '../../layout/blocks';
import { detailStyle, layOutText, lineHeight, naturalWidth, type Card } from '../../layout/card';
import { effectLooks } from '../../paint/effects';
import { label } from '../../paint/marks';
import { textWidth, wrapText } from '../../paint/text';
import { panelInk } from '../../paint/theme';
import { element, type Tree } from '../../paint/tree';
import type { ImpactBox } from './boxes';
import { remarkOf, resultOf } from './rows';

/** Space left and right of the result and the tags. */
const indent = { left: 29, narrow: 8, right: 6 } as const;
const inset = 3;
/** Rows are this much lower than other cards, so that five layers fit into the details. */
const rowTrim = 5;

function rowBlock(row: Card, width: number): LayoutBlock {
  const text = { ...layOutText(row, width), top: -2 };
  const height = text.height - rowTrim;
  return {
    width,
    height,
    place: (canvas, x, y) => canvas.cards.push({ ...row, x, y, width, height, text, marks: [] }),
  };
}

/** What has failed has the ring of the selection. */
function ring(width: number, height: number): Tree {
  const box = { x: -1.5, y: -1.5, width: width + 3, height: height + 3, rx: 8 };
  return element('rect', { ...box, fill: 'none', stroke: panelInk('accent'), 'stroke-width': 2 });
}

export function tagsOf(box: ImpactBox): readonly Card[] {
  return box.tags.map(({ id, kind, name, effect }) => ({
    id: `${box.id}/${id}`,
    element: id,
    isReference: true,
    kind,
    name: `needs ${name}`,
    effect,
    style: 'tag',
  }));
}

export function frameIdOf({ id }: ImpactBox): string {
  return `box:${id}`;
}

export function impactBoxBlock(box: ImpactBox, rows: readonly Card[], maxWidth: number): LayoutBlock {
  const [{ effect, part }] = box.nodes;
  const result = resultOf(box.nodes);
  const texts = [result, remarkOf(box.nodes)].filter((text) => text !== '');
  const tags = tagsOf(box);
  const margin = indent.left + indent.right;
  const widths = [
    ...rows.map((row) => naturalWidth(row) + inset),
    ...texts.map((text) => margin + Math.ceil(textWidth(text, detailStyle))),
    ...tags.map((tag) => margin + naturalWidth(tag)),
  ];
  const width = Math.min(
    maxWidth,
    widths.reduce((widest, own) => Math.max(widest, own)),
  );

  const names = stack(
    rows.map((row) => rowBlock(row, width)),
    0,
  );
  // In a narrow box, the result begins below the icon.
  const left = widths.some((own) => own > width) ? indent.narrow : indent.left;
  const available = width - left - indent.right;
  const lines = texts.flatMap((text) => wrapText(text, available, detailStyle));
  const { color } = effectLooks[effect.level];
  const words = markBlock(available, lines.length * lineHeight, (x, y) =>
    lines.map((line, index) => label(line, x, y + 11 + index * lineHeight, { color })),
  );
  const tagBlocks = tags.map((tag) => cardBlock(tag, Math.min(available, naturalWidth(tag))));
  const below = stack([words, flow(tagBlocks, available, 4, 2)], 2);
  const height = names.height + below.height + 2 * inset + 1;

  const frame: Card = { id: frameIdOf(box), kind: 'lane', name: result, effect };
  const place: LayoutBlock['place'] = (canvas, x, y) => {
    const marks = part === 'failed' ? [ring(width, height)] : [];
    canvas.cards.push({ ...frame, x, y, width, height, text: undefined, marks });
    names.place(canvas, x, y + inset);
    below.place(canvas, x + left, y + inset + names.height);
  };
  return { width, height, place };
}
