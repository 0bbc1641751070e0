/** Places the bars and the labels of a time line on its axis, for the panel and for a saved report. Sizes are in px. */

import { formatDuration, formatRounded } from '../labels';
import { stateLook } from '../paint/states';
import { textWidth } from '../paint/text';
import type { Axis } from './axis';
import { ticksOf } from './ticks';

const font = { size: 11 } as const;

/** The narrowest bar, so that a short outage is seen, and the space around a text. */
const sizes = { bar: 3, padding: 14 } as const;

interface PlacedText {
  readonly left: number;
  readonly width: number;
  readonly text: string;
}

/** Its text is empty if that does not fit. */
interface PlacedBar extends PlacedText {
  readonly step: number;
  readonly look: string;
  readonly title: string;
}

/** Bars without duration are left out, and so are those that begin where a narrow one is drawn already. */
export function placeBars(
  bars: readonly { readonly step: number; readonly state: string; readonly text: string }[],
  times: readonly number[],
  axis: Axis,
): readonly PlacedBar[] {
  const timeOf = (step: number): number => times[step - 1] ?? 0;
  let drawn = 0;
  return bars.flatMap(({ step, state, text }, index) => {
    const next = bars[index + 1];
    if (next && timeOf(next.step) === timeOf(step)) return [];
    const start = axis.xOf(timeOf(step));
    const end = next ? axis.xOf(timeOf(next.step)) : axis.width;
    if (next && end <= drawn && (state === 'online' || start < drawn - sizes.bar)) return [];
    const left = Math.min(drawn, axis.width - sizes.bar);
    const width = Math.max(sizes.bar, end - left);
    drawn = left + width;
    return {
      step,
      left,
      width: width - 1,
      text: textWidth(text, font) + sizes.padding <= width ? text : '',
      look: state === 'starting' ? state : (stateLook(state)?.glyph ?? 'offline'),
      title: `${text} from ${formatDuration(timeOf(step))}`,
    };
  });
}

/** Returns the label of the current time, if there is one, and the ticks that it does not cover. */
export function placeScale(
  axis: Axis,
  now_ms: number | undefined,
): { readonly ticks: readonly PlacedText[]; readonly marker: PlacedText | undefined } {
  const text = formatRounded(now_ms ?? 0);
  const width = textWidth(text, { ...font, bold: true }) + sizes.padding;
  const left = Math.max(0, Math.min(axis.width - width, axis.xOf(now_ms ?? 0) - width / 2));
  const ticks = ticksOf(axis).flatMap(({ x, word, opens }) => {
    const own = textWidth(word, font);
    const start = opens ? x : x - own / 2;
    const isCovered = now_ms !== undefined && start < left + width + 4 && start + own > left - 4;
    return isCovered || start + own > axis.width ? [] : { left: start, width: own, text: word };
  });
  return { ticks, marker: now_ms === undefined ? undefined : { left, width, text } };
}
