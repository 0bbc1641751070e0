/** Parses the statements of a scenario. */

import { correctedSpelling } from '../../util/text';
import type { AtStatement, ExpectStatement } from '../tree';
import { parseActionPhrase } from './actions';
import { isWord, spanOf, type Cursor } from './cursor';
import { parseExpect } from './expectations';
import { finishLine, peekInLine, takeDuration, takeLine, takeWord } from './line';

/** Parses `at TIME ACTION`, with the cursor at `at`. */
function parseAt(cursor: Cursor): AtStatement {
  const start = cursor.next().start;
  const line = takeLine(cursor);
  const time = takeDuration(line, 'at');
  const action = line.failed ? undefined : parseActionPhrase(line);
  if (action) finishLine(line);
  return { kind: 'at', span: { start, end: cursor.lastEnd() }, time, action };
}

/** Keywords at the beginning of a statement in a scenario. */
const statementWords = ['at', 'expect'] as const;

/** Checks whether a statement comes next in a scenario, and not an attribute or a block with a body. */
export function startsStatement(cursor: Cursor): boolean {
  const [first, second] = [cursor.peek(), cursor.peek(1)];
  if (!isWord(first) && first.kind !== 'number') return false;
  if (second.kind === '{' || (second.kind === '=' && second.text === '=')) return false;
  return cursor.peek(2).kind !== '{' || statementWords.some((word) => word === first.text);
}

/** Parses the statement that `startsStatement` has found. */
export function parseStatement(cursor: Cursor): AtStatement | ExpectStatement {
  const { kind, text } = cursor.peek();
  if (kind === 'name' && text === 'at') return parseAt(cursor);
  return kind === 'name' && text === 'expect' ? parseExpect(cursor) : parseStrayStatement(cursor);
}

/** Reports a statement that begins with another word. It becomes an action without content, so that it keeps its place. */
function parseStrayStatement(cursor: Cursor): AtStatement {
  const first = cursor.peek();
  const word = spanOf(first);
  const text = first.text.toLowerCase();
  const { end } = takeLine(cursor, true);
  const meant = statementWords.find((one) => one === text) ?? correctedSpelling(text, statementWords);
  cursor.report(
    `Expected 'at' and a time, or 'expect', found '${first.text}'.`,
    word,
    meant === undefined ? undefined : { title: `Change to '${meant}'`, span: word, newText: meant },
  );
  return { kind: 'at', span: { start: word.start, end }, time: undefined, action: undefined };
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
