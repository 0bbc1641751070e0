/** Reads text that is not valid in the language, such as a path without quotes, as what the user probably meant. */

import type { Problem } from './declaration';
import { allKeywords } from './schema/schema';
import { joinedDuration } from './schema/units';
import { endOf, isBareName, isNumber, matchAt, writeString, type Token, type TokenKind } from './tokens';

/** Adds a token. `begins`: whether it begins a line, if this cannot be derived from the text before it. */
export type PushToken = (kind: TokenKind, start: number, end: number, value: string, begins?: boolean) => void;
export type ReportProblem = (message: string, start: number, end: number, fix?: Problem['fix']) => void;

const badRun = /[^\s{}[\]()=,;"#]+/y;
/** A string in other quotation marks, as used by word processors, web pages and other languages. */
const otherQuotes = /['‘’‚][^'‘’"\r\n]*['‘’]|[“”„«»][^“”«»"\r\n]*[“”«»"]/y;
/** A Windows path without quotes, up to its first space. */
const startOfPath = /(?:[A-Za-z]:|\\)\\[^\s{}[\]=,;"#]*/y;
/** A space and a word that can continue a path. It is not another path, a comment or the name of an attribute. */
const wordInPath = / (?![A-Za-z]:|\\\\|\/[/*])[^\s{}[\]=,;"#]+(?![^\s{}[\],;"#]| *=)/y;
export const fileExtension = /\.[A-Za-z]{2,5}$/;
/** `!SQL` or `!=`. It has no fix, because leaving it out would reverse the meaning. */
const negation = /!+[\p{L}\p{N}="$(]/uy;
/** Marks around words in PowerShell, YAML and templates: `$true`, `<name>`, `-Name`. */
const foreignMarks = /^[$@<`~&*-]+(?=[A-Za-z0-9])|[>`.!?]+$/g;
/**
 * Invisible characters without a meaning in names or paths. They come from copied text: Windows adds U+202A to a path
 * that is copied from the properties of a file, and web pages add U+200B to long names.
 */
const hidden = /[\u200B\u200E\u200F\u202A-\u202E\u2060-\u2064]/;
const allHidden = new RegExp(hidden, 'g');

/** Checks whether a line has a `!` that negates something. */
export function hasNegation(line: string): boolean {
  return new RegExp(negation.source, 'u').test(line.replaceAll(/"[^"]*"/g, '""'));
}

/** Returns the word that ends at `at`, if the following text belongs to it. */
export function wordBefore(at: number, tokens: readonly Token[]): Token | undefined {
  const last = tokens.at(-1);
  return last?.end === at && (last.kind === 'name' || last.kind === 'number') ? last : undefined;
}

/**
 * Returns the path at an offset, up to its last word with a backslash or an extension. It ends before a keyword, which
 * can begin a statement. The parser decides about further words.
 */
function pathAt(text: string, start: number): string {
  let at = endOf(startOfPath, text, start);
  let end = at;
  if (end === start) return '';
  for (let word = matchAt(wordInPath, text, at); word !== ''; word = matchAt(wordInPath, text, at)) {
    if (allKeywords.has(word.trimStart())) break;
    const followsFile = at === end && fileExtension.test(text.slice(start, end));
    const continuesName = word.includes('\\') || fileExtension.test(word);
    if (followsFile && !continuesName) break;
    at += word.length;
    if (continuesName) end = at;
  }
  return text.slice(start, end);
}

/** Reads text that is not a token of the language, as what the user probably meant. Returns the offset after it. */
export function lexInvalid(text: string, at: number, tokens: Token[], push: PushToken, report: ReportProblem): number {
  const character = text.charAt(at);
  const prefix = wordBefore(at, tokens);
  const bad = matchAt(badRun, text, at) || character;
  const end = at + bad.length;
  if (/\s/.test(character)) return at + 1;
  if (hidden.test(character) && (!prefix || withoutHidden(bad) === '')) return at + 1;
  if (prefix ? text.startsWith('!=', at) : matchAt(negation, text, at) !== '') {
    report("The language has no '!'. Write the state or value that you mean.", at, at + 1);
    return at + 1;
  }
  if (bad === ':' && prefix?.text.length !== 1 && lexColon(at, tokens, push, report)) return end;
  if (prefix) {
    tokens.pop();
    const word = pathAt(text, prefix.start) || text.slice(prefix.start, end);
    lexUnquoted(word, prefix.start, push, report, prefix.startsLine);
    return prefix.start + word.length;
  }
  const string = matchAt(otherQuotes, text, at);
  if (string !== '') return lexOtherQuotes(string, at, push, report);
  if (/[\p{L}\p{N}]/u.test(bad) && !/^['‘’‚“”„«»]/.test(bad)) {
    const word = pathAt(text, at) || bad;
    // Before a value, these marks can exclude it.
    const mayNegate = /^[-~]/.test(word) && ['=', '[', ','].includes(tokens.at(-1)?.kind ?? '');
    const reportGuess: ReportProblem = (message, from, to, fix) =>
      report(message, from, to, fix && { ...fix, isGuess: true });
    lexUnquoted(word, at, push, mayNegate ? reportGuess : report);
    return at + word.length;
  }
  if (bad === '&&' || bad === '||') {
    const operator = bad === '&&' ? 'and' : 'or';
    report(`Expected '${operator}', found '${bad}'.`, at, end, replaced(at, end, operator));
    push('name', at, end, operator);
    return end;
  }
  const advice = /^<=?$/.test(bad)
    ? "For a limit of time, write 'below' or 'within'."
    : 'Put text in straight double quotation marks ("…").';
  report(`Unexpected '${bad}'. ${advice}`, at, end);
  push('bad', at, end, bad);
  return end;
}

/** Reads a `:` before a value, as in other languages. Returns false in other places. */
function lexColon(at: number, tokens: readonly Token[], push: PushToken, report: ReportProblem): boolean {
  const last = tokens.at(-1);
  const end = at + 1;
  if (last?.kind !== 'name') return false;
  const sign = last.end === at ? ' =' : '=';
  report("Use '=' between an attribute and its value, not ':'.", at, end, replaced(at, end, sign));
  push('=', at, end, ':');
  return true;
}

/** Reads the string as if it had the right quotation marks, so that only one error is reported. */
function lexOtherQuotes(string: string, start: number, push: PushToken, report: ReportProblem): number {
  const end = start + string.length;
  const inner = withoutHidden(string.slice(1, -1));
  const fix = replaced(start, end, writeString(inner));
  report(`${string} cannot be read. Put text in straight double quotation marks ("…").`, start, end, fix);
  push('string', start, end, inner);
  return end;
}

/**
 * Reads a name or path without quotes (`HV-01.contoso.com`), a word with marks of another language (`$true`), or a
 * duration with several units (`1h30m`). It becomes the intended token, so that only one error is reported.
 */
function lexUnquoted(word: string, start: number, push: PushToken, report: ReportProblem, begins?: boolean): void {
  const end = start + word.length;
  const seen = withoutHidden(word);
  const plain = joinedDuration(seen) ?? seen.replaceAll(foreignMarks, '');
  const isWhole = isBareName(plain) || isNumber(plain);
  if (isWhole && plain === seen) reportHidden(seen, word, start, report);
  else if (isWhole) report(`Expected '${plain}', found '${seen}'.`, start, end, replaced(start, end, plain));
  else {
    const hint = /^[0-9]/.test(seen)
      ? 'a name without them starts with a letter.'
      : 'a name without them can only contain the letters A to Z, digits, _ and -.';
    const fix = { title: 'Add quotation marks', span: { start, end }, newText: writeString(seen) };
    report(`'${seen}' needs quotation marks: ${hint}`, start, end, fix);
  }
  const kind = isNumber(plain) ? 'number' : isWhole ? 'name' : 'string';
  push(kind, start, end, isWhole ? plain : seen, begins);
}

/** Removes invisible characters from the content of a string and reports them. */
export function lexHidden(inner: string, start: number, report: ReportProblem): string {
  if (!hidden.test(inner)) return inner;
  const seen = withoutHidden(inner);
  reportHidden(seen, inner, start, report);
  return seen;
}

function reportHidden(seen: string, written: string, start: number, report: ReportProblem): void {
  const code = hidden.exec(written)?.[0].charCodeAt(0).toString(16).toUpperCase() ?? '';
  const end = start + written.length;
  const fix = { title: 'Remove the invisible character', span: { start, end }, newText: seen };
  report(`'${seen}' contains an invisible character (U+${code}), which is ignored.`, start, end, fix);
}

function withoutHidden(text: string): string {
  return text.replace(allHidden, '');
}

function replaced(start: number, end: number, newText: string): Problem['fix'] {
  return { title: `Change to ${newText.trim()}`, span: { start, end }, newText };
}
