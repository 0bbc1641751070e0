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

/** The length from which lines are broken, where that is possible. */
const lineWidth = 116;

/** Joins words with spaces into lines of at most `width` characters. A longer word gets a line of its own. */
function filledLines(words: readonly string[], width: number): readonly string[] {
  const lines: string[] = [];
  for (const word of words) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + word.length < width) lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
  }
  return lines;
}

/** Indents commands, each of which can have several lines. */
export function indented(commands: readonly string[]): readonly string[] {
  return commands.flatMap((command) => command.split('\n')).map((line) => (line === '' ? '' : `    ${line}`));
}

/** A longer command is continued on further lines. */
const maxCommandLength = 200;

/** Returns the lines of a command. Each part after the first is a parameter with its value, or empty. */
export function commandLines(parts: readonly string[]): readonly string[] {
  const words = parts.map((part) => part.trim()).filter((part) => part !== '');
  const command = words.join(' ');
  if (command.length <= maxCommandLength) return [command];
  const lines = filledLines(words, lineWidth - 16);
  return lines.map((line, index) => `${index > 0 ? '    ' : ''}${line}${index < lines.length - 1 ? ' `' : ''}`);
}

/** Writes a list of texts, on several lines if it is long. */
export function wrappedLiterals(texts: readonly string[]): string {
  const words = texts.map((text, index) => literal(text) + (index < texts.length - 1 ? ',' : ''));
  const lines = filledLines(words, lineWidth - 16);
  return lines.length > 1 ? ['@(', ...indented(lines), ')'].join('\n') : literals(texts);
}

/** Writes a text as a comment of several lines. All but the first begin with `indent`. */
export function commentLines(text: string, indent = ''): readonly string[] {
  const lines = filledLines(commentText(text).split(' '), lineWidth - indent.length);
  return lines.map((line, index) => `# ${index > 0 ? indent : ''}${line}`);
}

/** A text for a comment: on one line. */
export function commentText(text: string): string {
  return text.replace(control, ' ');
}

/** A line in the head of each script that changes a real cluster. */
export const previewComment =
  '# Preview: such scripts have not run on Windows yet. Try this one on a test cluster first.';

/** The text of a script file. Without the byte order mark, Windows PowerShell would read it as ANSI text. */
export function scriptText(lines: readonly string[]): string {
  return `\uFEFF${lines.join('\n').replace(/\r?\n/g, '\r\n')}`;
}
