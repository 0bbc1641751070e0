/** Writes and reads cells as spreadsheets exchange them: in the clipboard, and in CSV files. */

export type TextRows = readonly (readonly string[])[];

export const sumWords =
  '(?:grand ?|sub-?|sous-|zwischen|teil|gesamt)?(?:totals?|totale|totaal|sums?|summe|somme|suma|ergebnis|gesamt)';

/** The whole name is a word for sums. */
export const sumName = new RegExp(`^${sumWords}\\b(?!-\\d)[^a-z]*$`, 'i');

/** The name has such a word, as `Production Total` does. */
export const subtotalName = new RegExp(`(?:^|[\\s(:])${sumWords}(?:$|[\\s):])`, 'i');

/** What Excel shows in place of a value, in several languages: `#N/A`, `#NV`, `#REF!`, `#NAME?`, `#¡VALOR!` or `####`. */
export const errorValue = /^#(?:n\/[ad]|nv|[¡¿]?[\p{L}\d/]+[!?]|#+)$/iu;

/** Returns a name in lower case, with only its letters and digits. */
export function columnKey(text: string): string {
  return text
    .normalize('NFKD')
    .replace('#', 'num')
    .toLowerCase()
    .replace(/[^a-z0-9]/g, '');
}

const unitAtEnd = /^(.+?)(?:in)?([kmgt]i?b|bytes)$/;

/** Returns the key of a title, and the unit at its end: `RAM (MB)` has `ram` and `mb`. The unit can be empty. */
export function splitColumnKey(title: string): { readonly key: string; readonly unit: string } {
  const whole = columnKey(title);
  const [, key = whole, unit = ''] = unitAtEnd.exec(whole) ?? [];
  return { key, unit };
}

/** Texts that Excel would turn into a formula, a number, a date or a truth value, after any apostrophes. */
const convertedByExcel =
  /^'*\s*(?:[=+\-@]|(?:\d[\d\s.,:/%e+-]*|true|false|(?:\d+[ -]?)?(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[ -]?\d*)$)/i;

/** Where Excel separates cells by semicolons, it begins one here, in spite of any quotation marks. */
const formulaInText = /(?<=[;\t\r\n])(?='*[\s"]*[=+\-@])/g;

/** Takes back the apostrophes with which {@link spreadsheetRows} and {@link writeCsv} keep a text from being converted. */
export function withoutApostrophe(text: string): string {
  if (!text.includes("'")) return text;
  const plain = text.replace(new RegExp(`${formulaInText.source}'`, 'g'), '');
  return plain.startsWith("'") && convertedByExcel.test(plain) ? plain.slice(1) : plain;
}

interface SpreadsheetColumn {
  readonly label: string;
  readonly kind: string;
  readonly cells: readonly { readonly text: string; readonly amount?: number | undefined }[];
}

/** Under a title, sizes are whole numbers of its unit, which a spreadsheet in any language can add up. */
function textsOf({ label, kind, cells }: SpreadsheetColumn, hasTitle: boolean): readonly string[] {
  const unit = cells.every(({ amount = 0 }) => amount % 2 ** 30 === 0) ? 'GB' : 'MB';
  const texts = cells.map(({ text, amount }) => {
    if (hasTitle && kind === 'size' && amount !== undefined)
      return `${Math.round(amount / 2 ** (unit === 'GB' ? 30 : 20))}`;
    return text !== amount?.toString() && convertedByExcel.test(text) ? `'${text}` : text;
  });
  return hasTitle ? [kind === 'size' ? `${label} (${unit})` : label, ...texts] : texts;
}

export function spreadsheetRows(columns: readonly SpreadsheetColumn[], hasTitles: boolean): TextRows {
  const texts = columns.map((column) => textsOf(column, hasTitles));
  return (texts[0] ?? []).map((_, row) => texts.map((column) => column[row] ?? ''));
}

function joinRows(rows: TextRows, separator: string, needsQuotes: RegExp): string {
  const quoted = (text: string): string => (needsQuotes.test(text) ? `"${text.replaceAll('"', '""')}"` : text);
  return rows.map((row) => `${row.map(quoted).join(separator)}\r\n`).join('');
}

/** Excel only reads UTF-8 after a byte order mark. */
export function writeCsv(columns: readonly SpreadsheetColumn[]): string {
  const rows = spreadsheetRows(columns, true).map((row) => row.map((text) => text.replace(formulaInText, "'")));
  return `\uFEFF${joinRows(rows, ',', /[",;\t\r\n]/)}`;
}

export function writeClipboard(rows: TextRows): string {
  return joinRows(rows, '\t', /["\t\r\n]/);
}

/** Only one sign separates cells, and empty rows count: otherwise values would move to other rows. */
export function readClipboard(text: string, separator: '\t' | ';' | ',' = '\t'): TextRows {
  const rows: string[][] = [[]];
  const cell = new RegExp(`(?:"([^"]*(?:""[^"]*)*)"|([^${separator}\\r\\n]*))(${separator}|\\r\\n|\\n|\\r|$)`, 'g');
  for (const [, quoted, plain = '', end] of text.replace(/^\uFEFF|(?:\r\n|\n|\r)$/g, '').matchAll(cell)) {
    rows.at(-1)?.push(withoutApostrophe(quoted?.replaceAll('""', '"') ?? plain));
    if (end === '') break;
    if (end !== separator) rows.push([]);
  }
  return rows;
}
