/** The filter of the table: a row must have all words and phrases of one of the alternatives between commas. */

/** The title of a column, and the text of each row in it. */
export interface FilteredColumn {
  readonly label: string;
  readonly texts: readonly string[];
}

const isWordCharacter = (character = ''): boolean => /[\p{L}\d.]/u.test(character);

function hasWholeWords(text: string, phrase: string): boolean {
  for (let at = text.indexOf(phrase); at >= 0; at = text.indexOf(phrase, at + 1))
    if (!isWordCharacter(text[at - 1]) && !isWordCharacter(text[at + phrase.length])) return true;
  return false;
}

/**
 * Returns the positions of the rows with a phrase in one cell, which the title of its column can precede. If any row has it as whole
 * words, only those count: `Tier 1` is not `Tier 10`.
 */
function rowsWithPhrase(columns: readonly FilteredColumn[], phrase: string): readonly number[] {
  const found = columns.flatMap(({ label, texts }) =>
    texts.flatMap((cell, row) => {
      const titled = cell === '' || label.includes(phrase) ? [] : cell.split(', ').map((item) => `${label} ${item}`);
      return [cell, ...titled].filter((text) => text.includes(phrase)).map((text) => ({ text, row }));
    }),
  );
  const whole = found.filter(({ text }) => hasWholeWords(text, phrase));
  return (whole.length > 0 ? whole : found).map(({ row }) => row);
}

/** Returns the rows for each part of an alternative. Words that appear side by side in some cell are one phrase. */
function rowsOfParts(columns: readonly FilteredColumn[], alternative: string): readonly ReadonlySet<number>[] {
  const words = alternative.split(/\s+/).filter((word) => word !== '');
  const parts: ReadonlySet<number>[] = [];
  for (let start = 0, end = 1; start < words.length; start = end, end += 1) {
    const word = words[start] ?? '';
    let rows: readonly number[] = columns.flatMap(({ texts }) =>
      texts.flatMap((text, row) => (text.includes(word) ? row : [])),
    );
    for (; end < words.length; end += 1) {
      const phrase = words.slice(start, end + 1).join(' ');
      const longer = rowsWithPhrase(columns, phrase);
      const isTitle = columns.some(({ label }) => `${label} `.startsWith(`${phrase} `));
      // What follows a title is about that column, even if no row has it.
      const followsTitle = columns.some(({ label }) => label === words.slice(start, end).join(' '));
      if (longer.length === 0 && !isTitle && !followsTitle) break;
      rows = longer;
    }
    parts.push(new Set(rows));
  }
  return parts;
}

/** Returns the positions of the rows that a filter shows; undefined if it is empty. Quotation marks keep any words together. */
export function filteredRows(all: readonly FilteredColumn[], filter: string): ReadonlySet<number> | undefined {
  const alternatives = filter.toLowerCase().match(/(?:["“„][^"“”]*["“”]?|[^,"“„])+/g) ?? [];
  const lowered = all.map(({ label, texts }) => ({
    label: label.toLowerCase(),
    texts: texts.map((text) => text.toLowerCase()),
  }));
  const found = alternatives
    .map((alternative) =>
      alternative
        .split(/["“”„]/)
        .flatMap((text, index) =>
          index % 2 === 0 || text.trim() === ''
            ? rowsOfParts(lowered, text)
            : new Set(rowsWithPhrase(lowered, text.trim())),
        ),
    )
    .filter((parts) => parts.length > 0);
  if (found.length === 0) return undefined;
  return new Set(
    found.flatMap(([first = [], ...others]) => [...first].filter((row) => others.every((rows) => rows.has(row)))),
  );
}
