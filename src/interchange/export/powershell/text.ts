/** Escapes text from a design for PowerShell, so that none of it is evaluated. */

/** Control characters and line separators. They would end a comment, or change what a terminal shows. */
const control = /[\p{Cc}\u2028\u2029]/gu;

/** The characters that end a text in single quotes: PowerShell treats the typographic quotes like the straight one. */
const quotes = /['\u2018-\u201B]/g;

/** Writes a text as a PowerShell expression in which nothing is evaluated. */
export function literal(text: string): string {
  const quoted = (part: string): string => `'${part.replace(quotes, '$&$&')}'`;
  const parts = text.split(control);
  if (parts.length === 1) return quoted(text);
  const between = (text.match(control) ?? []).map((one) => `[char]${one.charCodeAt(0)}`);
  return `(${parts.flatMap((part, index) => [quoted(part), between[index] ?? []].flat()).join(' + ')})`;
}

/** Writes a list of texts. */
export function literals(texts: readonly string[]): string {
  return `@(${texts.map(literal).join(', ')})`;
}

/** A text for a comment: on one line. */
export function commentText(text: string): string {
  return text.replace(control, ' ');
}

/** The text of a script file. Without the byte order mark, Windows PowerShell would read it as ANSI text. */
export function scriptText(lines: readonly string[]): string {
  return `\uFEFF${lines.join('\n').replace(/\r?\n/g, '\r\n')}`;
}
