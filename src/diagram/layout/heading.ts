/** A small heading with a line to the right edge. */

import { label, stroke } from '../paint/marks';
import { textWidth, wrapText } from '../paint/text';
import { markBlock, type LayoutBlock } from './blocks';
import { detailStyle, lineHeight } from './card';

export function ruledHeading(text: string, width: number): LayoutBlock {
  const lines = wrapText(text, width, detailStyle);
  const end = Math.min(width, Math.ceil(textWidth(text, detailStyle)));
  return markBlock(width, lines.length * lineHeight, (x, y) => [
    ...lines.map((line, index) => label(line, x, y + 11 + index * lineHeight)),
    stroke(`M${x + end} ${y + 7.5}H${x + width}`, 'line'),
  ]);
}
