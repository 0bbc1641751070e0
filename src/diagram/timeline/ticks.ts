/** The labels of a time axis. */

import { textWidth } from '../paint/text';
import { formatDuration } from '../labels';
import type { Axis, AxisPart } from './axis';

const second = 1000;
const minute = 60 * second;
const hour = 60 * minute;
const day = 24 * hour;

/** Possible distances between ticks in ms. */
const distances: readonly number[] = [
  ...[1, 2, 5, 10, 20, 30].map((count) => count * second),
  ...[1, 2, 5, 10, 20, 30].map((count) => count * minute),
  ...[1, 2, 6, 12].map((count) => count * hour),
  day,
];

/**
 * In px: `tick` is the smallest distance between ticks, `gap` the smallest distance between their texts, `side` the
 * distance between a tick and a text beside it.
 */
const least = { tick: 64, gap: 10, side: 5 } as const;

interface Tick {
  readonly x: number;
  readonly word: string;
  /** Whether it is at the start of a section. Its text is then beside it, not centered above it. */
  readonly opens: boolean;
}

/** Formats a time for the axis, rounded to seconds: `0 s`, `1 min`, `1 h 1 min`. */
export function formatTick(ms: number): string {
  return formatDuration(Math.round(ms / second) * second);
}

function placesIn({ from_ms, to_ms, left, right }: AxisPart): readonly number[] {
  const fitting = Math.max(1, Math.floor((right - left) / least.tick));
  const distance = distances.find((ms) => (to_ms - from_ms) / ms <= fitting) ?? day;
  const first = Math.floor(from_ms / distance) + 1;
  const count = Math.floor(to_ms / distance) - first + 1;
  return Array.from({ length: Math.max(0, count) }, (_, index) => (first + index) * distance);
}

/** Returns the ticks of an axis from left to right, without those whose text would be too near to another. */
export function ticksOf(axis: Axis): readonly Tick[] {
  const ticks: Tick[] = [];
  let end = -Infinity;
  for (const part of axis.parts) {
    if (part.fold) continue;
    const places = part.opens ? [part.from_ms, ...placesIn(part)] : placesIn(part);
    places.forEach((time, index) => {
      const opens = part.opens && index === 0;
      const x = opens ? part.left : axis.xOf(time);
      const word = formatTick(time);
      const width = textWidth(word, { size: 11 });
      const start = opens ? x + least.side : x - width / 2;
      const fits = start >= end + least.gap && (opens || start + width <= axis.width);
      if (!fits || word === ticks.at(-1)?.word) return;
      ticks.push({ x, word, opens });
      end = start + width;
    });
  }
  return ticks;
}
