/** The line below a diagram that explains its signs. */

import { label } from '../paint/marks';
import { textWidth, wrapText } from '../paint/text';
import type { Tree } from '../paint/tree';
import { flow, type LayoutBlock, type LineStyle } from './blocks';
import { detailStyle } from './card';

export interface LegendItem {
  readonly text: string;
  /** An arrow of a style, or a drawing around a point. */
  readonly sign?: LineStyle | ((x: number, y: number) => Tree);
  /** The line has no arrowhead. */
  readonly isPlain?: boolean;
}

const signWidth = 24;
const lineHeight = 16;

/** Lays out the items of a legend side by side, in as many rows as they need. */
export function legend(items: readonly LegendItem[], width: number): LayoutBlock {
  const blocks = items.map(({ text, sign, isPlain }): LayoutBlock => {
    const left = sign === undefined ? 0 : signWidth + 6;
    const lines = wrapText(text, width - left, detailStyle);
    return {
      width: Math.min(width, Math.ceil(left + textWidth(text, detailStyle))),
      height: lines.length * lineHeight,
      place: (canvas, x, top) => {
        const y = top + lineHeight / 2;
        canvas.marks.push(...lines.map((one, index) => label(one, x + left, y + 4 + index * lineHeight)));
        if (typeof sign === 'function') canvas.marks.push(sign(x + signWidth / 2, y));
        else if (sign)
          canvas.lines.push({
            points: [
              { x, y },
              { x: x + signWidth, y },
            ],
            style: sign,
            end: isPlain === true ? undefined : 'arrow',
          });
      },
    };
  });
  return flow(blocks, width, 6, 2);
}
