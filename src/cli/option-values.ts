/** Parses the values of command-line options. Each function throws `InvalidArgumentError` for an invalid one. */

import { InvalidArgumentError, Option } from 'commander';
import { faultKinds, isFaultKind, type FaultKind } from '../model/kinds';
import { blocks } from '../language/schema/schema';
import { bytesOf, knownUnit, millisecondsOf } from '../language/schema/units';
import type { CapacityCall } from './call';

export function formatOption(choices: readonly string[]): Option {
  return new Option('--format <format>', 'output format').choices(choices).default(choices[0]);
}

export function wholeNumber(text: string): number {
  if (!/^\d{1,9}$/.test(text)) throw new InvalidArgumentError('Expected a whole number, for example 10.');
  return Number(text);
}

/** Parses a duration and returns ms. */
export function parseDuration(text: string): number {
  const parts = /^(\d{1,9}(?:\.\d+)?)([A-Za-z]+)$/.exec(text);
  const factor = millisecondsOf(parts?.[2] ?? '');
  if (factor === undefined) throw new InvalidArgumentError('Expected a time with a unit, for example 90s or 2h.');
  return Math.round(Number(parts?.[1]) * factor);
}

/** Parses a size and returns bytes. Inventories and hardware offers also write `768 GiB`. */
export function parseSize(text: string): number {
  const parts = /^(\d{1,9}(?:\.\d+)?) ?([A-Za-z]+)$/.exec(text);
  const factor = bytesOf(knownUnit(parts?.[2] ?? '') ?? '');
  if (factor === undefined) throw new InvalidArgumentError('Expected a size with its unit, for example 768GB.');
  return Math.round(Number(parts?.[1]) * factor);
}

/** Parses a size above zero and returns bytes. */
export function parseMemory(text: string): number {
  const bytes = parseSize(text);
  if (bytes === 0) throw new InvalidArgumentError('Expected more than nothing, for example 16GB.');
  return bytes;
}

export function parseFaultKinds(text: string): readonly FaultKind[] {
  const words = text.split(',').map((word) => word.trim());
  const kinds = words.filter(isFaultKind);
  if (kinds.length < words.length)
    throw new InvalidArgumentError(`Expected kinds separated by commas: ${faultKinds.join(', ')}.`);
  return kinds;
}

/** Collects the values of an option that can be repeated. */
export function parseList(text: string, before: readonly string[] = []): readonly string[] {
  return [...before, text];
}

/** Parses names that are separated by commas. */
export function parseNames(text: string): readonly string[] {
  return text.split(',').map((name) => name.trim());
}

/** Parses a node and its memory: `HV-03=512GB`. */
export function parseHostAndMemory(text: string): CapacityCall['replace'] {
  const at = text.lastIndexOf('=');
  if (at < 1) throw new InvalidArgumentError('Expected a node and its new memory, for example HV-03=512GB.');
  return { host: text.slice(0, at).trim(), memory: parseMemory(text.slice(at + 1).trim()) };
}

/** The maximum number of nodes in a failover cluster. */
const maxHosts = 64;

export function hostCount(text: string): number {
  const count = wholeNumber(text);
  if (count < 1 || count > maxHosts) throw new InvalidArgumentError(`A cluster has 1 to ${maxHosts} nodes.`);
  return count;
}

/** Reads a number of logical or virtual processors. */
export function parseProcessors(text: string): number {
  const count = wholeNumber(text);
  if (count < 1 || count > 2048) throw new InvalidArgumentError('Expected 1 to 2048 processors.');
  return count;
}

export function parseCores(text: string): number {
  const count = wholeNumber(text);
  if (count < 1 || count > 1024) throw new InvalidArgumentError('Expected 1 to 1024 cores.');
  return count;
}

/** Reads the virtual processors for each core, such as `4` or `2.5`. */
export function parsePerCore(text: string): number {
  const count = Number(/^\d{1,2}(?:\.\d{1,2})?$/.exec(text)?.[0]);
  if (!(count >= 1 && count <= 64))
    throw new InvalidArgumentError('Expected 1 to 64 virtual processors, for example 4.');
  return count;
}

function percentIn(text: string): number {
  return Number(/^(\d{1,4}(?:\.\d{1,2})?) ?%?$/.exec(text)?.[1]);
}

/** Reads a growth such as `20` or `20%`. */
export function parsePercentage(text: string): number {
  const percent = percentIn(text);
  if (!(percent <= 1000)) throw new InvalidArgumentError('Expected 0 to 1000 per cent, for example 20.');
  return percent;
}

/** Reads the part of a volume that stays empty, such as `20` or `20%`. */
export function parseFreeSpace(text: string): number {
  const { max } = blocks.cluster.attributes.free_space;
  const percent = percentIn(text);
  if (!(percent <= max)) throw new InvalidArgumentError(`Expected 0 to ${max} per cent, for example 20.`);
  return percent;
}
