/** Parses the statements of a scenario. */

import { correctedSpelling } from '../../util/text';
import { blockSchema } from '../schema/schema';
import { spellingKey, statementVocabulary } from '../spelling/vocabulary';
import type { Token } from '../tokens';
import type { AtStatement, ExpectStatement, Word } from '../tree';
import { parseActionPhrase } from './actions';
import { isWord, onSameLine, spanOf, type Cursor } from './cursor';
import { parseExpect } from './expectations';
import { finishLine, peekInLine, takeDuration, takeLine, takeWord } from './line';

type Statement = AtStatement | ExpectStatement;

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

/** Words with which scripts let time pass. */
export const waitWords: readonly string[] = ['wait', 'sleep', 'delay'];

/** Checks whether a statement comes next in a scenario, and not an attribute or a block with a body. */
export function startsStatement(cursor: Cursor): boolean {
  const [first, second] = [cursor.peek(), cursor.peek(1)];
  if (!isWord(first) && first.kind !== 'number') return false;
  if (second.kind === '{' || (second.kind === '=' && second.text === '=')) return false;
  return cursor.peek(2).kind !== '{' || statementWords.some((word) => word === first.text);
}

/** Parses the statement that `startsStatement` has found. */
export function parseStatement(cursor: Cursor): Statement {
  const start = cursor.state();
  const asWritten = parseWords(cursor);
  const isRead = cursor.problems.length === start.problems;
  if (!isRead) cursor.restore(start);
  const statement = isRead ? asWritten : (parseRespelled(cursor) ?? parseWords(cursor));
  // The fix of an error writes the whole statement.
  if (cursor.problems.length > start.problems) cursor.restore({ ...cursor.state(), replacements: start.replacements });
  cursor.endStatement(statement.span);
  return statement;
}

function namesIn(statement: Statement): readonly Word[] {
  if (statement.kind === 'at') return statement.action?.arguments.flatMap(({ words }) => words) ?? [];
  const { term } = statement;
  if (!term || !('subject' in term)) return [];
  const { name } = term.subject;
  if (term.kind === 'owned') return [name, term.by];
  return term.kind === 'state' && term.on ? [name, term.on.name] : [name];
}

/** Parses a statement whose keywords have another spelling. A name such as `Witness` can look like one, and keeps its own. */
function parseRespelled(cursor: Cursor): Statement | undefined {
  const start = cursor.state();
  const { tokens } = takeLine(cursor, true);
  const standardOf = ({ kind, text }: Token): string =>
    (kind === 'name' ? statementVocabulary().get(spellingKey(text)) : undefined) ?? text;
  const readAs = (textOf: (token: Token) => string): void => {
    cursor.restore(start);
    for (const [at, token] of tokens.entries())
      if (cursor.peek(at).text !== textOf(token)) cursor.replaceTokens(at, 1, { ...token, text: textOf(token) });
  };

  readAs(standardOf);
  const names = new Set(namesIn(parseWords(cursor)).map(({ span }) => span.start));
  const isRead = cursor.problems.length === start.problems;
  const keywords = new Set(tokens.filter((token) => isRead && !names.has(token.start)));
  readAs((token) => (keywords.has(token) ? standardOf(token) : token.text));
  if (!isRead) return undefined;
  for (const token of keywords)
    if (standardOf(token) !== token.text) cursor.respell({ span: spanOf(token), newText: standardOf(token) });
  return parseWords(cursor);
}

function parseWords(cursor: Cursor): Statement {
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
  const hint = waitWords.includes(text)
    ? " Instead of waiting, give the next line its time from the start: 'at 30m fail …' or 'expect … at 30m'."
    : '';
  cursor.report(
    `Expected 'at' and a time, or 'expect', found '${first.text}'.${hint}`,
    word,
    meant === undefined ? undefined : { title: `Change to '${meant}'`, span: word, newText: meant },
  );
  return { kind: 'at', span: { start: word.start, end }, time: undefined, action: undefined };
}

function hasFurtherStatement(cursor: Cursor): boolean {
  const next = cursor.peek(1);
  return cursor.peek().kind === ';' && onSameLine(next) && statementWords.some((word) => word === next.text);
}

/** Reports and skips a line of statements outside a scenario. Returns whether one came next. An unknown `parent` can be meant as a scenario. */
export function skipMisplacedStatement(cursor: Cursor, parent: string | undefined): boolean {
  const { kind, text, start, startsLine } = cursor.peek();
  const next = cursor.peek(1);
  const isAction = text === 'at' && startsLine && next.kind === 'number';
  const isExpectation = text === 'expect' && isWord(next) && cursor.peek(2).kind !== '{';
  if (kind !== 'name' || !(isAction || isExpectation) || !onSameLine(next)) return false;
  if (parent !== undefined && !blockSchema(parent)) return false;
  takeLine(cursor, true);
  while (hasFurtherStatement(cursor)) {
    cursor.next();
    takeLine(cursor);
  }
  cursor.problems.push({
    code: 'language/syntax',
    severity: 'error',
    message: `'${text}' is only allowed inside a scenario. Put this line between the braces of scenario NAME { … }.`,
    span: { start, end: cursor.lastEnd() },
    fix: undefined,
    isMisplacedStatement: true,
  });
  return true;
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
