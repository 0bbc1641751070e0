/** Reads the words of one scenario statement. */

import { durationUnits, isNameWithDigit, likelyUnit, millisecondsOf, quantityWithSeparator } from '../schema/units';
import { readQuantity } from '../spelling/values';
import type { Token } from '../tokens';
import type { NumberValue, Word } from '../tree';
import { describeToken, isWord, spanOf, wordOfToken, type Cursor } from './cursor';
import { numberOfToken } from './values';

/** The tokens of a statement. It ends at the end of the line, at `;` or at `}`. */
export interface ParsedLine {
  readonly tokens: readonly Token[];
  at: number;
  readonly end: number;
  readonly report: Cursor['report'];
  readonly replaceReports: Cursor['replaceReports'];
  readonly text: string;
  readonly respell: Cursor['respell'];
  /** Leaves the last tokens of the line to the next statement. */
  readonly giveBack: (count: number) => void;
  failed: boolean;
}

/** Reads the tokens of a statement. `begin`: include the next token even if it begins a line. */
export function takeLine(cursor: Cursor, begin = false): ParsedLine {
  const tokens: Token[] = [];
  let depth = 0;
  for (;;) {
    const token = cursor.peek();
    const over = token.kind === 'end' || token.kind === '}' || token.kind === ';';
    const startsNext = token.startsLine && depth === 0 && !(begin && tokens.length === 0);
    if (over || startsNext) break;
    if (token.kind === '[') depth += 1;
    if (token.kind === ']') depth -= 1;
    tokens.push(cursor.next());
  }
  return {
    tokens,
    at: 0,
    end: cursor.lastEnd(),
    report: cursor.report.bind(cursor),
    replaceReports: cursor.replaceReports.bind(cursor),
    text: cursor.text,
    respell: cursor.respell.bind(cursor),
    giveBack: (count) => cursor.skip(-count),
    failed: false,
  };
}

/** Returns the next token of a line; undefined at its end. */
export function peekInLine(line: ParsedLine): Token | undefined {
  return line.tokens[line.at];
}

/** Reports a problem at the current token. Only the first problem of a line is reported. */
export function reportLineProblem(line: ParsedLine, message: string): undefined {
  if (!line.failed) {
    const token = peekInLine(line);
    const span = token ? spanOf(token) : { start: line.end, end: line.end };
    const lacksQuotes = token?.kind === 'number' && isNameWithDigit(token.text);
    line.report(
      message,
      span,
      lacksQuotes ? { title: 'Add quotation marks', span, newText: `"${token.text}"` } : undefined,
    );
  }
  line.failed = true;
  return undefined;
}

/** Describes the current token for a message. */
export function describeCurrentToken(line: ParsedLine): string {
  const token = peekInLine(line);
  return token ? describeToken(token) : 'the end of the line';
}

/** Skips a keyword if it comes next. Returns whether it did. */
export function takeWord(line: ParsedLine, word: string): boolean {
  const token = peekInLine(line);
  if (token?.kind !== 'name' || token.text !== word) return false;
  line.at += 1;
  return true;
}

/** Reads a name. `what` describes it in the error message if it is missing. */
export function takeName(line: ParsedLine, what: string): Word | undefined {
  const token = peekInLine(line);
  if (!token || !isWord(token))
    return reportLineProblem(line, `Expected ${what}, found ${describeCurrentToken(line)}.`);
  line.at += 1;
  return wordOfToken(token);
}

/** Reads `15 min`, `6hours`, `"5m"` or `0`. Undefined for any other text, and for a time in the standard spelling. */
function takeRespelledTime(line: ParsedLine): NumberValue | undefined {
  const token = peekInLine(line);
  if (!token || (token.kind === 'number' && isTime(numberOfToken(token)))) return undefined;
  const next = line.tokens[line.at + 1];
  const withNext =
    next?.kind === 'name' ? readQuantity('duration', line.text, { start: token.start, end: next.end }) : undefined;
  const time = withNext ?? readQuantity('duration', line.text, spanOf(token));
  if (!time || !isTime(time)) return undefined;
  line.at += withNext ? 2 : 1;
  line.respell({ span: time.span, newText: time.text });
  return time;
}

/** Reads a time after the word `after`. */
export function takeDuration(line: ParsedLine, after: string): NumberValue | undefined {
  const respelled = takeRespelledTime(line);
  if (respelled) return respelled;
  const token = peekInLine(line);
  if (token?.kind !== 'number') {
    // Quotation marks, which the lexer asks for around `1:30`, would not make it a time.
    if (token?.kind === 'string' && !line.failed) line.replaceReports(spanOf(token));
    return reportLineProblem(
      line,
      `Expected a duration such as 30s after '${after}', found ${describeCurrentToken(line)}.`,
    );
  }
  line.at += 1;
  const number = numberOfToken(token);
  if (isTime(number)) return number;
  if (!reportTimeWithSeparator(line, number)) rejectTime(line, number);
  return undefined;
}

/** Reports `3.600 s`, whose point can separate thousands. Returns whether it did. */
function reportTimeWithSeparator(line: ParsedLine, { text, unit, span }: NumberValue): boolean {
  const word = unit === undefined ? peekInLine(line) : undefined;
  const known = likelyUnit('duration', unit ?? word?.text ?? '');
  const time = text.replace(unit ?? '', '') + (known ?? '');
  if (!quantityWithSeparator.test(time) || text.startsWith('-')) return false;
  const whole = { start: span.start, end: word?.end ?? span.end };
  const newText = time.replace('.', '');
  const fix = { title: `Change to ${newText}`, span: whole, newText, isGuess: true };
  line.report(
    `The point can separate thousands. Write ${newText}, or ${time} for a fraction.`,
    whole,
    fix,
    'language/wrong-type',
  );
  line.failed = true;
  return true;
}

/** Checks whether a number is a valid time: with a unit of time, and not negative. */
function isTime({ value, unit }: NumberValue): boolean {
  const factor = unit === undefined ? undefined : millisecondsOf(unit);
  return factor !== undefined && value >= 0 && Number.isSafeInteger(Math.round(value * factor));
}

function rejectTime(line: ParsedLine, { value, unit, text, span }: NumberValue): undefined {
  const why = whyNoTime(value, unit);
  const meant = likelyUnit('duration', unit ?? '');
  const time = `${value}${meant ?? ''}`;
  const isMeant = value >= 0 && meant !== undefined && millisecondsOf(unit ?? '') === undefined;
  const fix = isMeant ? { title: `Change to ${time}`, span, newText: time } : undefined;
  line.report(`'${text}' is not a valid duration: ${why}. Use a value such as 30s.`, span, fix, 'language/wrong-type');
  line.failed = true;
  return undefined;
}

function whyNoTime(value: number, unit: string | undefined): string {
  const units = Object.keys(durationUnits).join(', ');
  if (unit === undefined) return `the unit is missing (${units})`;
  if (millisecondsOf(unit) === undefined) return `valid units are ${units}`;
  return value < 0 ? 'it must not be negative' : 'it is too long';
}

/** Checks whether another statement or an attribute begins at a token of the line. */
function startsItemAt({ tokens }: ParsedLine, at: number): boolean {
  const token = tokens[at];
  return token?.kind === 'name' && (token.text === 'expect' || token.text === 'at' || tokens[at + 1]?.kind === '=');
}

/** Ends a statement that is followed by another without `;`, so that the other is read, too. Returns whether it did. */
function endBeforeNextItem(line: ParsedLine): boolean {
  const comma = peekInLine(line)?.kind === ',' ? peekInLine(line) : undefined;
  const at = comma ? line.at + 1 : line.at;
  const [last, next] = [line.tokens[line.at - 1], line.tokens[at]];
  if (line.failed || !last || !next || !startsItemAt(line, at)) return false;
  const span = comma ? spanOf(comma) : { start: last.end, end: last.end };
  const fix = { title: `Put ';' before '${next.text}'`, span, newText: ';' };
  line.report(`Unexpected '${next.text}'. Write it on a line of its own, or put ';' before it.`, spanOf(next), fix);
  line.giveBack(line.tokens.length - at);
  return true;
}

/** Reports the remaining tokens of a statement. After a name, they are often the rest of it: `Cluster Network 1`. */
export function finishLine(line: ParsedLine): void {
  const [last, token] = [line.tokens[line.at - 1], peekInLine(line)];
  if (!token || endBeforeNextItem(line)) return;
  const isRest = last?.kind === 'name' && (token.kind === 'number' || /^[A-Z]/.test(token.text));
  const hint = isRest ? ' Put a name with spaces in quotation marks.' : '';
  reportLineProblem(line, `Unexpected ${describeCurrentToken(line)}.${hint}`);
}
