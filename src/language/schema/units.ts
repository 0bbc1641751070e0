/** The units of sizes, durations and speeds, and how values are written with them. */

/** Units of sizes in bytes: powers of 1024, as in PowerShell. Largest first. */
export const sizeUnits = { TB: 1024 ** 4, GB: 1024 ** 3, MB: 1024 ** 2, KB: 1024 } as const;

/** Units of durations in ms. Largest first. */
export const durationUnits = { d: 86_400_000, h: 3_600_000, m: 60_000, s: 1000, ms: 1 } as const;

/** For the fixes of a time that can mean months. */
export const daysInMonth = 30;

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

interface UnitWords {
  /** The words with one meaning, which are read as the unit. */
  readonly certain: RegExp;
  /** Further words for which a fix or a form proposes the unit. */
  readonly likely?: RegExp;
}

/** The words for each unit. */
const unitWords = {
  size: {
    KB: { certain: /^(?:k|ki?b|kilobytes?)$/i },
    MB: { certain: /^(?:m|mi?b|megabytes?)$/i },
    GB: { certain: /^(?:g|gi?b|gigabytes?)$/i },
    TB: { certain: /^(?:t|ti?b|terabytes?)$/i },
  },
  duration: {
    ms: { certain: /^(?:ms|msecs?|milliseconds?)$/i, likely: /^(?:mil|milli|millisec)s?$/i },
    s: { certain: /^(?:s|secs?|seconds?)$/i, likely: /^(?:se|seco|secon)s?$/i },
    // `M` can mean months.
    m: { certain: /^(?:m|[Mm]in(?:ute)?s?|MIN(?:UTE)?S?)$/, likely: /^(?:m|(?:mi|min|minu|minut|minute)s?)$/i },
    h: { certain: /^(?:h|hrs?|hours?)$/i, likely: /^hou?s?$/i },
    d: { certain: /^(?:d|days?)$/i, likely: /^das?$/i },
  },
  // With a capital B, or as `mb/s`, they can mean bytes.
  speed: {
    Mbps: { certain: /^(?:[Mm]bps|[Mm][Bb]its?(?:\/s)?|Mb\/s)$/, likely: /^m(?:b(?:ps|e|its?)?(?:\/s(?:ec)?)?)?$/i },
    Gbps: {
      certain: /^(?:[Gg]bps|[Gg][Bb]its?(?:\/s)?|Gb\/s|Gb[Ee])$/,
      likely: /^g(?:b(?:ps|e|its?)?(?:\/s(?:ec)?)?)?$/i,
    },
  },
} as const;

type Dimension = keyof typeof unitWords;

function findUnit(dimension: Dimension, matches: (words: UnitWords) => boolean): string | undefined {
  return Object.entries<UnitWords>(unitWords[dimension]).find(([, words]) => matches(words))?.[0];
}

/** Returns the unit that a word with one meaning is read as, such as `m` for `min`. */
export function standardUnit(dimension: Dimension, word: string): string | undefined {
  return findUnit(dimension, ({ certain }) => certain.test(word));
}

/** Returns the unit that a word probably stands for. */
export function likelyUnit(dimension: Dimension, word: string): string | undefined {
  return findUnit(dimension, ({ certain, likely }) => certain.test(word) || likely?.test(word) === true);
}

/** Returns a valid unit unchanged, or corrects the spelling of a size or time; undefined for other words. */
export function knownUnit(word: string): string | undefined {
  const isUnit = [bytesOf, millisecondsOf, megabitsOf].some((factor) => factor(word) !== undefined);
  return isUnit ? word : (likelyUnit('size', word) ?? likelyUnit('duration', word));
}

/** Checks for a unit whose case can change its meaning: `M` can be months, and `MBps` bytes per second. */
export function hasMeaningfulCase(unit: string): boolean {
  return unit === 'M' || /^[mgMG]B[Pp][Ss]$/.test(unit);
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
    const known = knownUnit(unit) ?? '';
    const factor = millisecondsOf(known);
    if (sum === 0 && quantityWithSeparator.test(count + known)) return undefined;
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

/** Returns the bits in one unit of a rate: 1, 8, or both if the word does not tell. */
function bitsInUnit(word: string, areBytesUsual: boolean): readonly number[] {
  if (standardUnit('speed', word) !== undefined || /^[MG]b(?:\/sec)?$/.test(word) || /bit|be$/i.test(word)) return [1];
  const isPerSecond = word.includes('/');
  if (/^[MG]B(?:ps|\/s|\/sec)$/.test(word)) return areBytesUsual || isPerSecond ? [8] : [1];
  return areBytesUsual || isPerSecond || word.endsWith('B') ? [8, 1] : [1];
}

/**
 * Returns each speed that a text such as `1 Gbit/s` or `200MBPS` can mean, as a design writes it. Bytes are usual in
 * backup products, but the `10GBps` of an adapter means bits.
 */
export function speedsOf(text: string, areBytesUsual: boolean): readonly string[] {
  const [, written = '', word = ''] = /^(\d+(?:[.,]\d+)?)\s*([a-z/]+)$/i.exec(text) ?? [];
  const unit = likelyUnit('speed', word);
  if (unit === undefined) return [];
  const digits = written.replace(',', '.');
  return bitsInUnit(word, areBytesUsual).flatMap((bits) => {
    const mayBeThousands =
      /^[1-9]\d{0,2},\d{3}$/.test(written) || (bits > 1 && quantityWithSeparator.test(digits + unit));
    const figures = mayBeThousands ? [digits.replace('.', ''), digits] : [digits];
    return figures.map((figure) => (bits === 1 ? figure + unit : `${Number(figure) * bits}${unit}`));
  });
}

/** Checks whether a text such as `3PAR` is a name that lacks its quotes, and not a number with a unit. */
export function isNameWithDigit(text: string): boolean {
  const letters = /^\d+([a-z][\w-]+)$/i.exec(text)?.[1];
  return letters !== undefined && knownUnit(letters) === undefined;
}

/** A point that may separate thousands. Terabytes and odd eighths of a gigabyte are usual with three decimals: 1.920TB, 1.125GB. */
export const quantityWithSeparator = /\b[1-9]\d{0,2}\.(?![16]25GB|[38]75GB)\d{3}(?:[KMG]B|Mbps|ms|[smhd])\b/i;
