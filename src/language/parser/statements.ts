/** Parses the `at` statements of a scenario. */

import type { AtStatement } from '../tree';
import { parseActionPhrase } from './actions';
import { spanOf, type Cursor } from './cursor';
import { finishLine, peekInLine, takeDuration, takeLine, takeWord } from './line';

/** Parses `at TIME ACTION`, with the cursor at `at`. */
export function parseAt(cursor: Cursor): AtStatement {
  const start = cursor.next().start;
  const line = takeLine(cursor);
  const time = takeDuration(line, 'at');
  const action = line.failed ? undefined : parseActionPhrase(line);
  if (action) finishLine(line);
  return { kind: 'at', span: { start, end: cursor.lastEnd() }, time, action };
}

/** Keywords at the beginning of a statement in a scenario. */
const statementWords = ['at', 'expect'] as const;

/** Checks whether a word begins a statement in a scenario. */
export function isStatementWord(text: string): text is (typeof statementWords)[number] {
  return (statementWords as readonly string[]).includes(text);
}

/** Skips a statement that begins with another word, and reports it once. */
export function skipStrayStatement(cursor: Cursor): void {
  const word = spanOf(cursor.peek());
  const written = cursor.peek().text;
  const text = written.toLowerCase();
  takeLine(cursor, true);
  const meant = statementWords.find((one) => text.startsWith(one.slice(0, 2)) && text.length - one.length <= 2);
  cursor.report(
    `Expected 'at' and a time, or 'expect', found '${written}'.`,
    word,
    meant && { title: `Change to '${meant}'`, span: word, newText: meant },
  );
}

/** Parses an action with an optional time (`0s fail node HostA`). `at` is also accepted. */
export function parseActionLine(cursor: Cursor): AtStatement {
  const start = cursor.peek().start;
  const line = takeLine(cursor, true);
  takeWord(line, 'at');
  const time = peekInLine(line)?.kind === 'number' ? takeDuration(line, 'at') : undefined;
  const action = parseActionPhrase(line);
  if (action) finishLine(line);
  return { kind: 'at', span: { start, end: line.end }, time, action };
}
