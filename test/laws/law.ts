/** What a law is, and the comparisons from which it is made. */
import { inspect, isDeepStrictEqual } from 'node:util';
import type { Sample } from './sample';

/** The violation in words, or undefined if the comparison holds. */
export type Comparison = string | undefined;

/** A law yields no comparison for a design that it says nothing about. */
export type Law = (sample: Sample) => Iterable<Comparison> | AsyncIterable<Comparison>;

function show(value: unknown): string {
  return inspect(value, { depth: 4, breakLength: 120 });
}

export function holds(claim: string, isTrue: boolean): Comparison {
  return isTrue ? undefined : `It is not true that ${claim}.`;
}

export function same(what: string, actual: unknown, expected: unknown): Comparison {
  return isDeepStrictEqual(actual, expected) ? undefined : `${what}: ${show(actual)} instead of ${show(expected)}`;
}

export function none(what: string, found: readonly unknown[]): Comparison {
  return found.length === 0 ? undefined : `${what}: ${show(found)}`;
}

export function within<Item>(what: string, some: readonly Item[], all: readonly Item[]): Comparison {
  const missing = some.filter((item) => !all.includes(item));
  return missing.length === 0 ? undefined : `${what}: ${show(missing)} not among ${show(all)}`;
}

export function mentions(text: string, words: string): Comparison {
  return text.includes(words) ? undefined : `"${words}" is not in "${text}"`;
}

export async function comparisonsOf(law: Law, sample: Sample): Promise<readonly Comparison[]> {
  const comparisons: Comparison[] = [];
  for await (const comparison of law(sample)) comparisons.push(comparison);
  return comparisons;
}

export function violationsAmong(comparisons: readonly Comparison[]): readonly string[] {
  return comparisons.filter((comparison) => comparison !== undefined);
}

export async function violationsOf(law: Law, sample: Sample): Promise<readonly string[]> {
  return violationsAmong(await comparisonsOf(law, sample));
}
