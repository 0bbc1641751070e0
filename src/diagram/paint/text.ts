/**
 * Widths of characters in hundredths of the font size. Each is the larger one of Segoe UI and Open Sans, so that text
 * fits in both. Text is never measured, because the installed fonts differ between computers.
 */
const widthClasses: readonly (readonly [width: number, characters: string])[] = [
  [26, " !'ijl.,:;|I·"],
  [33, '()[]{}-J"/\\'],
  [36, 'ft`'],
  [42, 'r*°'],
  [48, 'csz?'],
  [52, 'kvxy^_LF'],
  [56, 'ETZY+=<>~S'],
  [58, '0123456789aeg#$X'],
  [62, 'bdhnopquABKPRVC'],
  [75, 'DGHNOQU&'],
  [80, 'w…'],
  [94, 'mMW@%'],
];

const widths: ReadonlyMap<string, number> = new Map(
  widthClasses.flatMap(([width, characters]) =>
    Array.from(characters).map((character): [string, number] => [character, width]),
  ),
);

/** Width of other characters. Accented Latin letters are narrower; East Asian characters are as wide as high. */
const otherWidth = 70;
const wideWidth = 100;
const firstWide = 0x1100;
/** Factor for other fonts: DejaVu Sans, used if neither of the two is installed, is wider than the table. */
export const otherFonts = 1.12;
/** Factor for semibold text. */
const boldFactor = 1.05;

export interface TextStyle {
  readonly size: number;
  readonly bold?: boolean;
}

/** Returns the largest width of a text in px. */
export function widthOf(text: string, { size, bold = false }: TextStyle): number {
  let sum = 0;
  for (const character of text) {
    sum += widths.get(character) ?? ((character.codePointAt(0) ?? 0) >= firstWide ? wideWidth : otherWidth);
  }
  return (sum / 100) * size * otherFonts * (bold ? boldFactor : 1);
}

/** Splits a word that is too long for a line: after a separator if possible, else between any two characters. */
function piecesOf(word: string, fits: (text: string) => boolean): readonly string[] {
  if (fits(word)) return [word];
  return word.split(/(?<=[-_\\/.])/).flatMap((piece) => (fits(piece) ? [piece] : Array.from(piece)));
}

/** Breaks a text into lines of at most `width` px. Nothing is left out. */
export function wrap(text: string, width: number, style: TextStyle): readonly string[] {
  const fits = (candidate: string): boolean => widthOf(candidate.trimEnd(), style) <= width;
  if (fits(text)) return [text];
  const lines: string[] = [];
  let current = '';
  for (const piece of text.split(/(?<= )/).flatMap((word) => piecesOf(word, fits))) {
    if (current !== '' && !fits(current + piece)) {
      lines.push(current);
      current = '';
    }
    current += piece;
  }
  return [...lines, current];
}

const ellipsis = '…';

/** Returns the longest candidate that fits; undefined if none does. `candidates` returns a text for a length. */
function longestFitting(
  candidates: (length: number) => string,
  most: number,
  fits: (text: string) => boolean,
): string | undefined {
  let low = 0;
  let high = most;
  let best: string | undefined;
  while (low <= high) {
    const length = (low + high) >> 1;
    const candidate = candidates(length);
    if (fits(candidate)) {
      best = candidate;
      low = length + 1;
    } else {
      high = length - 1;
    }
  }
  return best;
}

/**
 * Shortens a text to `width` px by cutting it in the middle. A path keeps its drive and its end, above all the file
 * name.
 */
export function fit(text: string, width: number, style: TextStyle): string {
  const fits = (candidate: string): boolean => widthOf(candidate, style) <= width;
  if (fits(text)) return text;
  const characters = Array.from(text);
  const count = characters.length;
  const slash = characters.lastIndexOf('\\');
  if (slash > 0) {
    const drive = text.startsWith('\\\\') ? '\\\\' : characters.slice(0, characters.indexOf('\\') + 1).join('');
    const path = longestFitting((length) => drive + ellipsis + characters.slice(count - length).join(''), count, fits);
    if (path !== undefined && path.length - drive.length > count - slash) return path;
  }
  const middle = longestFitting(
    (length) => {
      const start = Math.ceil(length / 2);
      return characters.slice(0, start).join('') + ellipsis + characters.slice(count - (length - start)).join('');
    },
    count - 1,
    fits,
  );
  return middle ?? ellipsis;
}
