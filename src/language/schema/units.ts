/** The units of sizes, durations and speeds, and how values are written with them. */

/** Units of sizes in bytes: powers of 1024, as in PowerShell. Largest first. */
export const sizeUnits = { TB: 1024 ** 4, GB: 1024 ** 3, MB: 1024 ** 2, KB: 1024 } as const;

/** Units of durations in ms. Largest first. */
export const durationUnits = { d: 86_400_000, h: 3_600_000, m: 60_000, s: 1000, ms: 1 } as const;

/** Units of network speeds in Mbit/s. Largest first. */
export const speedUnits = { Gbps: 1000, Mbps: 1 } as const;

function factorOf(units: Readonly<Record<string, number>>, unit: string): number | undefined {
  if (Object.hasOwn(units, unit)) return units[unit];
  const name = Object.keys(units).find((one) => one.toLowerCase() === unit.toLowerCase());
  return name === undefined ? undefined : units[name];
}

/** Returns the bytes of one `unit`, ignoring case. Undefined if it is not a unit of size. */
export function bytesOf(unit: string): number | undefined {
  return factorOf(sizeUnits, unit);
}

/** Returns the milliseconds of one `unit`, ignoring case. Undefined if it is not a unit of time. */
export function millisecondsOf(unit: string): number | undefined {
  return factorOf(durationUnits, unit);
}

/** Returns the Mbit/s of one `unit`, ignoring case. Undefined if it is not a unit of speed. */
export function megabitsOf(unit: string): number | undefined {
  return factorOf(speedUnits, unit);
}

/** Names of the units of time. */
const durationWords = { d: 'day', h: 'hour', m: 'minute', s: 'second', ms: 'millisecond' } as const;

/** Returns the unit for another spelling: `G` or `GiB`, `min` or `seconds`. undefined for other words. */
export function unitForSpelling(word: string): string | undefined {
  const size = /^([kmgt])(?:i?b|(?:ilo|ega|iga|era)bytes?)?$/i.exec(word)?.[1];
  if (size !== undefined) return `${size.toUpperCase()}B`;
  if (/^hrs?$/i.test(word)) return 'h';
  if (/^msecs?$/i.test(word)) return 'ms';
  const one = word.toLowerCase().replace(/(?<=..)s$/, '');
  return Object.entries(durationWords).find(([, known]) => one !== '' && known.startsWith(one))?.[0];
}

/** Returns a valid unit unchanged, or corrects its spelling; undefined for other words. */
export function knownUnit(word: string): string | undefined {
  const isUnit = [bytesOf, millisecondsOf, megabitsOf].some((factor) => factor(word) !== undefined);
  return isUnit ? word : unitForSpelling(word);
}

function write(units: Readonly<Record<string, number>>, value: number, smallest: string): string {
  for (const [unit, factor] of Object.entries(units)) {
    if (value !== 0 && value % factor === 0) return `${value / factor}${unit}`;
  }
  return `${value}${smallest}`;
}

/**
 * Formats a size as in a design, with the largest unit that needs no decimals: `32GB`. Fractions of 1 KB are rounded
 * up.
 */
export function writeSize(bytes: number): string {
  return bytes % 1024 === 0 ? write(sizeUnits, bytes, 'KB') : `${Math.ceil(bytes / 1024)}KB`;
}

/** Formats a size for a sentence, without rounding it: `1180 GB`. */
export function formatSize(bytes: number): string {
  return writeSize(bytes).replace(/(?<=\d)(?=[A-Z])/, ' ');
}

/** Formats a duration as in a design, with the largest unit that needs no decimals: `90s`, `6h`. */
export function writeDuration(ms: number): string {
  return ms === 0 ? '0s' : write(durationUnits, ms, 'ms');
}

const partOfTime = /(\d+(?:\.\d+)?)\s*([a-z]+)(?:\s*(?:,|\+|and\b))?\s*/giy;

/** Adds up parts of which each is less than one unit of the part before it. Other parts can be alternatives. */
function sumOfTimes(text: string): number | undefined {
  const parts = [...text.matchAll(partOfTime)];
  if (parts.length < 2 || parts.map(([part]) => part).join('') !== text) return undefined;
  let sum = 0;
  let limit = Infinity;
  for (const [, count = '', unit = ''] of parts) {
    const factor = millisecondsOf(knownUnit(unit) ?? '');
    if (factor === undefined || Math.max(1, Number(count)) * factor >= limit) return undefined;
    sum += Math.round(Number(count) * factor);
    limit = factor;
  }
  return Number.isSafeInteger(sum) ? sum : undefined;
}

/** Returns `90m` for `1h30m` or `1 h 30 min`: the language has one number and one unit. Undefined for other texts. */
export function joinedDuration(text: string): string | undefined {
  const sum = sumOfTimes(text);
  return sum === undefined ? undefined : writeDuration(sum);
}

/** Formats a network speed as in a design, with the largest unit that needs no decimals: `10Gbps`. */
export function writeSpeed(megabits: number): string {
  return write(speedUnits, megabits, 'Mbps');
}

/** Returns `1600Mbps` for `200MB/s` or `200 MBps`, as backup products show a rate; undefined for any other text. */
export function speedOfByteRate(text: string): string | undefined {
  const [, number, prefix] = /^(\d+(?:\.\d+)?)\s*([MG])B[/p]s$/.exec(text) ?? [];
  return prefix && `${Number(number) * 8}${prefix}bps`;
}

/** Checks whether a text such as `3PAR` is a name that lacks its quotes, and not a number with a unit. */
export function isNameWithDigit(text: string): boolean {
  const letters = /^\d+([a-z][\w-]+)$/i.exec(text)?.[1];
  return letters !== undefined && knownUnit(letters) === undefined;
}

/** A point that may separate thousands. Terabytes and odd eighths of a gigabyte are usual with three decimals: 1.920TB, 1.125GB. */
export const quantityWithSeparator = /\b[1-9]\d{0,2}\.(?![16]25GB|[38]75GB)\d{3}(?:[KMG]B|Mbps|ms|[smhd])\b/i;
