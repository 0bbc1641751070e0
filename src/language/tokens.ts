/** The tokens of the language, and how names and texts are written. */

/** Kinds of tokens. Each punctuation mark has its own kind. */
export type TokenKind =
  'name' | 'string' | 'number' | '{' | '}' | '[' | ']' | '(' | ')' | '=' | ',' | ';' | 'bad' | 'end';

/** A token. `text` is the name, the string without quotation marks, or the characters as written. */
export interface Token {
  readonly kind: TokenKind;
  readonly start: number;
  readonly end: number;
  readonly text: string;
  /** Whether there is a line break before the token. */
  readonly startsLine: boolean;
}

export const punctuation: ReadonlySet<string> = new Set(['{', '}', '[', ']', '(', ')', '=', ',', ';']);

/** Checks whether a text can be a name without quotation marks. */
export function isBareName(text: string): boolean {
  return /^[A-Za-z_][A-Za-z0-9_-]*$/.test(text);
}

/**
 * Checks whether a text is a valid number: digits, optional decimals after `.`, and an optional unit (`-5`, `1.5TB`,
 * `20%`).
 */
export function isNumber(text: string): boolean {
  return /^-?[0-9]+(?:\.[0-9]+)?(?:[A-Za-z]+|%)?$/.test(text);
}

/** Formats a name as in a design: in quotes only if necessary. */
export function writeName(name: string): string {
  return isBareName(name) ? name : writeString(name);
}

/** Escapes characters with a special meaning in snippets. */
export function plainInSnippet(text: string): string {
  return text.replace(/[\\$}]/g, String.raw`\$&`);
}

/** Formats a string as in a design. Quotation marks are doubled, backslashes are not. */
export function writeString(text: string): string {
  return `"${text.replaceAll('"', '""')}"`;
}

/** The character for bytes that could not be decoded (Unicode Standard, section 3.9). */
export const lostBytes = '\uFFFD';

/**
 * Returns the end of what a sticky pattern matches at an offset. Uses `test`, because `exec` would create an array for
 * each of the half a million tokens in a large text.
 */
export function endOf(pattern: RegExp, text: string, at: number): number {
  pattern.lastIndex = at;
  return pattern.test(text) ? pattern.lastIndex : at;
}

/** Returns the text that a sticky pattern matches at an offset. */
export function matchAt(pattern: RegExp, text: string, at: number): string {
  return text.slice(at, endOf(pattern, text, at));
}

/** In `Rack#3` or `Rack #3`, the end of a text without quotation marks may have become a comment. */
export function mayContinueInComment(source: string, end: number): boolean {
  return /^(?:#| #\S|\/[/*])/.test(source.slice(end, end + 3));
}
