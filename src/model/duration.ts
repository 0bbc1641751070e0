/** Formats durations and times for readers. */

import { millisecondsOf } from '../language/schema/units';
import type { NumberValue } from '../language/tree';

const units = [
  { ms: 86_400_000, unit: 'd' },
  { ms: 3_600_000, unit: 'h' },
  { ms: 60_000, unit: 'min' },
] as const;

/** Formats a duration in ms: `5 s`, `26.5 s`, `1 h 30 min`, `0 s`. */
export function formatDuration(ms: number): string {
  const parts: string[] = [];
  let rest = ms;
  for (const { ms: size, unit } of units) {
    const whole = Math.floor(rest / size);
    if (whole > 0) parts.push(`${whole} ${unit}`);
    rest -= whole * size;
  }
  if (rest > 0 || parts.length === 0) parts.push(`${rest / 1000} s`);
  return parts.join(' ');
}

/**
 * Formats a duration for a sentence, with two units at most and no fraction above a minute: `26.5 s`, `5 min 41 s`,
 * `1 h 27 min`. Events and JSON stay exact.
 */
export function formatRounded(ms: number): string {
  const step = stepOf(ms);
  // An outage of a few milliseconds is still an outage.
  return formatDuration(Math.max(Math.round(ms / step), ms > 0 ? 1 : 0) * step);
}

/** The same for a time that is promised, and must not look shorter than it is. It is not rounded beyond `max_ms`. */
export function formatRoundedUp(ms: number, max_ms = Infinity): string {
  return formatDuration(Math.min(Math.ceil(ms / stepOf(ms)) * stepOf(ms), max_ms));
}

/** Formats a lower bound, which must not look longer than it is: `at least 1 h 26 min`. */
export function formatAtLeast(ms: number): string {
  return `at least ${formatDuration(Math.floor(ms / stepOf(ms)) * stepOf(ms))}`;
}

function stepOf(ms: number): number {
  const largest = units.findIndex((unit) => ms >= unit.ms);
  return largest < 0 ? 100 : (units[largest + 1]?.ms ?? 1000);
}

/** Whole seconds at the end of a text, except `0 s`. */
const wholeSeconds = /([1-9]\d*) s$/;

/**
 * Formats a point in time like a duration, but always with a tenth of a second, so that values in a column have the
 * same format (`5.0 s` above `11.5 s`). Minutes and hours without seconds stay as they are.
 */
export function formatTime(time_ms: number): string {
  const words = formatDuration(time_ms);
  return words.includes('.') ? words : words.replace(wholeSeconds, '$1.0 s');
}

/** Returns a duration of the language in ms; undefined for a number without a unit of time. */
export function durationOf({ value, unit }: NumberValue): number | undefined {
  const factor = unit === undefined ? undefined : millisecondsOf(unit);
  return factor === undefined ? undefined : Math.round(value * factor);
}
