/**
 * Finds events by their data. A pattern is a list of facts: `5s, no_quorum, node B, to down, present 1` has a time, a
 * code, a subject, a field (`from`, `to`, `on` a node, `in` a guest cluster) and a detail. `none` is a missing value.
 * A part of the text can follow a colon, for what only the text says.
 */
import { expect } from 'vitest';
import { kindsWithState } from '../../src/model/kinds';
import { eventCodes } from '../../src/run/event-codes';
import { eventOf, type Run, type TraceEvent } from '../../src/run/trace';

type Events = Pick<Run, 'events'>;

function hasFact({ time_ms, code, subject, from, to, node, details }: TraceEvent, fact: string): boolean {
  const [key = '', value] = fact.split(/ (.*)/);
  if (/^[\d.]+s$/.test(fact)) return `${time_ms / 1000}s` === fact;
  if (eventCodes.some((one) => one === fact)) return code === fact;
  if (kindsWithState.some((one) => one === key))
    return subject.kind === key && subject.name === (value ?? subject.name);
  if (value === undefined) throw new Error(`No time, code or kind: ${fact}`);
  const fields: Readonly<Record<string, unknown>> = { ...details, from, to, on: node, in: subject.cluster };
  return [fields[key] ?? 'none'].flat().map(String).join(' ') === value;
}

function matches(event: TraceEvent, pattern: string): boolean {
  const [facts = '', words] = pattern.split(/: (.*)/);
  return facts.split(', ').every((fact) => hasFact(event, fact)) && (!words || event.text.includes(words));
}

/** Returns the events that match one of the patterns. */
export function eventsLike({ events }: Events, ...patterns: readonly string[]): readonly TraceEvent[] {
  return events.filter((event) => patterns.some((pattern) => matches(event, pattern)));
}

/** Returns the direct causes of the events that match a pattern. */
export function causesOfLike(run: Events, pattern: string): readonly TraceEvent[] {
  return eventsLike(run, pattern).flatMap(({ cause }) => eventOf(run.events, cause ?? 0) ?? []);
}

const lineOf = ({ time_ms, code, subject, to, text }: TraceEvent): string =>
  `${time_ms / 1000}s, ${code}, ${subject.kind} ${subject.name}, to ${to ?? 'none'}: ${text}`;

/** Expects one event for each pattern, and no others. */
export function expectEvents(events: readonly TraceEvent[], patterns: readonly string[]): void {
  const found = events.map((event, index) => {
    const pattern = patterns[index];
    return pattern !== undefined && matches(event, pattern) ? pattern : lineOf(event);
  });
  expect(found).toEqual(patterns);
}

/** Expects these events in this order, among others. */
export function expectInOrder({ events }: Events, patterns: readonly string[]): void {
  let missing = patterns;
  for (const event of events) if (missing[0] !== undefined && matches(event, missing[0])) missing = missing.slice(1);
  if (missing.length > 0) expect(missing, events.map(lineOf).join('\n')).toEqual([]);
}
