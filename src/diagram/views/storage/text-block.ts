/** A note in the Storage view that belongs to no card. */

import { markBlock, type LayoutBlock } from '../../layout/blocks';
import { detailStyle } from '../../layout/card';
import { label } from '../../paint/marks';
import { wrapText } from '../../paint/text';
import type { ColorRole } from '../../paint/theme';

export function textBlock(text: string, color: ColorRole, width: number): LayoutBlock {
  const lines = wrapText(text, width - 6, detailStyle);
  return markBlock(width, lines.length * 15, (x, y) =>
    lines.map((line, index) => label(line, x + 6, y + 12 + index * 15, { color })),
  );
}
