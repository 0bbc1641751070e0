/** Estimates the width of text, and wraps it. */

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
const otherFonts = 1.12;
/** Factor for semibold text. */
const boldFactor = 1.05;

export interface TextStyle {
  readonly size: number;
  readonly bold?: boolean;
}

/** Returns the largest width of a text in px. */
export function textWidth(text: string, { size, bold = false }: TextStyle): number {
  let sum = 0;
  for (const character of text) {
    sum += widths.get(character) ?? ((character.codePointAt(0) ?? 0) >= firstWide ? wideWidth : otherWidth);
  }
  return (sum / 100) * size * otherFonts * (bold ? boldFactor : 1);
}

const unit = String.raw`(?:(?:[KMGTP]B|ms|s|min|h|d)\b|%)`;

/** After a space, unless that is between a number and its unit. */
const betweenWords = new RegExp(String.raw`(?<= )(?!(?<=\d )${unit})`);

/** The same, but not within "5 min 41 s" or "120 of 200 GB" either. */
const betweenFigures = new RegExp(
  String.raw`${betweenWords.source}(?!(?<=\d ${unit} )\d)(?!(?<=\d (?:${unit} )?)of \d)(?!(?<=\d (?:${unit} )?of )\d)`,
);

const spaceBeforeUnit = new RegExp(String.raw`(?<=\d) (?=${unit})`, 'g');

/** For text that a browser wraps: joins each number and its unit with a no-break space. */
export function withUnbrokenFigures(words: string): string {
  return words.replace(spaceBeforeUnit, '\u00A0');
}

/** The possible line breaks, from the best to the worst: between words, after any space, folder, hyphen or character. */
const breaks = [betweenFigures, betweenWords, /(?<= )/, /(?<=[\\/])/, /(?<=[-_])/, /(?:)/u];

function piecesOf(text: string, fits: (text: string) => boolean, level = 0): readonly string[] {
  const pattern = breaks[level];
  return fits(text) || !pattern ? [text] : text.split(pattern).flatMap((piece) => piecesOf(piece, fits, level + 1));
}

/** Breaks a text into lines of at most `width` px. Nothing is left out. */
export function wrapText(text: string, width: number, style: TextStyle): readonly string[] {
  const fits = (candidate: string): boolean => textWidth(candidate.trimEnd(), style) <= width;
  if (fits(text)) return [text];
  const lines: string[] = [];
  let current = '';
  for (const piece of piecesOf(text, fits)) {
    if (current !== '' && !fits(current + piece)) {
      lines.push(current);
      current = '';
    }
    current += piece;
  }
  return [...lines, current];
}

/** Returns the longest beginning of a text that fits, and at least its first character. */
function fittingStart(text: string, width: number, style: TextStyle): string {
  let start = '';
  for (const character of text) {
    if (start !== '' && textWidth(start + character, style) > width) break;
    start += character;
  }
  return start;
}

/**
 * Breaks a name into lines: after a hyphen or space, unless only a break within a word saves a third line.
 * `reserved`: px of the first line that a sign uses. A third line is then better than a broken word.
 */
export function wrapName(name: string, width: number, style: TextStyle, reserved = 0): readonly string[] {
  if (textWidth(name, style) <= width - reserved) return [name];
  const start = fittingStart(name, width - reserved, style);
  const wholeWords = /^.*[-_. ]/su.exec(start)?.[0] ?? start;
  const leavesOneLine = (first: string): boolean => textWidth(name.slice(first.length), style) <= width;
  const savesLine = reserved === 0 && !leavesOneLine(wholeWords) && leavesOneLine(start);
  const first = savesLine ? start : wholeWords;
  return first === name ? [name] : [first, ...wrapText(name.slice(first.length), width, style)];
}
