/** Parses the `expect` statements of a scenario. */

import { actionForms, expectedStates, subjectKinds } from '../schema/actions';
import type { ExpectStatement, ExpectTerm, ExpectTime, LocationPhrase, SubjectPhrase } from '../tree';
import { isWord, wordOfToken, type Cursor } from './cursor';
import {
  reportLineProblem,
  finishLine,
  describeCurrentToken,
  peekInLine,
  takeDuration,
  takeLine,
  takeName,
  takeWord,
  type ParsedLine,
} from './line';

/** Parses `expect …`, with the cursor at `expect`. */
export function parseExpect(cursor: Cursor): ExpectStatement {
  const start = cursor.next().start;
  const line = takeLine(cursor);
  const term = parseTerm(line);
  const time = term && term.kind !== 'no_data_loss' ? parseTime(line) : undefined;
  if (term) finishLine(line);
  return { kind: 'expect', span: { start, end: cursor.lastEnd() }, term: line.failed ? undefined : term, time };
}

/** Says how to write an expectation whose first words would be read as the name of an element. */
function adviceForLine({ tokens }: ParsedLine): string | undefined {
  const [first, second, third] = tokens.map(({ kind, text }) => (kind === 'name' ? text.toLowerCase() : ''));
  const isBareQuorum = first === 'quorum' && (second === undefined || second === 'lost' || timeWords.includes(second));
  if (isBareQuorum || (first === 'no' && second === 'quorum'))
    return "Write 'expect cluster running' if the cluster must keep its quorum, or 'expect cluster stopped' if it loses it.";
  const lacksService = second === 'outage' && (third === undefined || timeWords.includes(third));
  if (first === 'no' && (lacksService || second === 'downtime'))
    return "Write 'expect no outage of NAME' for one service. For all, write 'expect all services serving always' above the first action.";
  return undefined;
}

function parseTerm(line: ParsedLine): ExpectTerm | undefined {
  const advice = adviceForLine(line);
  if (advice !== undefined) return reportLineProblem(line, advice);
  const next = line.tokens[line.at + 1];
  if (peekInLine(line)?.text === 'outage' && next?.text === 'of') {
    line.at += 2;
    const subject = parseSubject(line);
    if (!subject) return undefined;
    if (!takeWord(line, 'below'))
      return reportLineProblem(line, `Expected 'below', found ${describeCurrentToken(line)}.`);
    const below = takeDuration(line, 'below');
    return below && { kind: 'outage', subject, below };
  }
  if (peekInLine(line)?.text === 'no' && next?.text === 'outage') {
    line.at += 2;
    if (!takeWord(line, 'of')) return reportLineProblem(line, `Expected 'of', found ${describeCurrentToken(line)}.`);
    const subject = parseSubject(line);
    return subject && { kind: 'no_outage', subject };
  }
  if (peekInLine(line)?.text === 'no' && next?.text === 'data') {
    line.at += 2;
    return parseNoDataLoss(line);
  }
  if (peekInLine(line)?.text === 'cluster' && (next?.text === 'running' || next?.text === 'stopped')) {
    line.at += 2;
    return { kind: 'cluster', state: wordOfToken(next) };
  }
  // An element can be called `all`.
  if (!isStateWord(next?.text ?? '') && takeWord(line, 'all')) return parseAllServices(line);
  const subject = parseSubject(line);
  return subject && parseState(line, subject);
}

function parseNoDataLoss(line: ParsedLine): ExpectTerm | undefined {
  if (!takeWord(line, 'loss')) return reportLineProblem(line, `Expected 'loss', found ${describeCurrentToken(line)}.`);
  if (!takeWord(line, 'of')) return { kind: 'no_data_loss' };
  const subject = parseSubject(line);
  return subject && { kind: 'no_data_loss', subject };
}

function parseAllServices(line: ParsedLine): ExpectTerm | undefined {
  const state = takeWord(line, 'services') ? peekInLine(line) : undefined;
  if (state && takeWord(line, 'serving')) return { kind: 'all_services', state: wordOfToken(state) };
  return reportLineProblem(line, `Expected 'all services serving', found ${describeCurrentToken(line)}.`);
}

function parseState(line: ParsedLine, subject: SubjectPhrase): ExpectTerm | undefined {
  if (takeWord(line, 'owned')) {
    if (!takeWord(line, 'by')) return reportLineProblem(line, `Expected 'by', found ${describeCurrentToken(line)}.`);
    const by = takeName(line, 'the name of a node');
    return by && { kind: 'owned', subject, by };
  }
  const token = peekInLine(line);
  if (token?.kind !== 'name' || !expectedStates.includes(token.text)) {
    const isNegated = line.tokens.slice(line.at).some(({ text }) => text === 'not' || text === 'never');
    const hint = isNegated
      ? " A state cannot be negated. For a service that is never down, write 'expect no outage of NAME'."
      : '';
    return reportLineProblem(
      line,
      `Expected a state (${expectedStates.join(', ')}) or 'owned by', found ${describeCurrentToken(line)}.${hint}`,
    );
  }
  line.at += 1;
  const on = takeWord(line, 'on') ? parseLocation(line) : undefined;
  return line.failed ? undefined : { kind: 'state', subject, state: wordOfToken(token), on };
}

const timeWords = ['always', 'within', 'at'];

function parseLocation(line: ParsedLine): LocationPhrase | undefined {
  // A node can be called `site`.
  const next = line.tokens[line.at + 1];
  const isLastWord = !next || (next.kind === 'name' && timeWords.includes(next.text));
  const kind = !isLastWord && takeWord(line, 'site') ? 'site' : undefined;
  const name = takeName(line, `the name of a ${kind ?? 'node or site'}`);
  return name && { kind, name };
}

function parseSubject(line: ParsedLine): SubjectPhrase | undefined {
  const first = takeName(line, 'the name of an element');
  if (!first) return undefined;
  const token = peekInLine(line);
  const isKind = !first.quoted && (subjectKinds as readonly string[]).includes(first.text);
  const named = token && isWord(token) && (token.kind === 'string' || !isStateWord(token.text));
  // An element can be called `application`.
  const isTime = first.text === 'application' && token?.kind !== 'string' && timeWords.includes(token?.text ?? '');
  if (!isKind || !named || isTime) return { kind: undefined, name: first };
  line.at += 1;
  return { kind: first, name: wordOfToken(token) };
}

function isStateWord(text: string): boolean {
  return text === 'owned' || text === 'below' || expectedStates.includes(text);
}

function parseTime(line: ParsedLine): ExpectTime | undefined {
  // In `expect A online  at 5m fail node B`, the time belongs to the action.
  const verb = line.tokens[line.at + 2]?.text;
  if (peekInLine(line)?.text === 'at' && actionForms.some(({ pattern }) => pattern.split(' ')[0] === verb))
    return undefined;
  if (takeWord(line, 'always')) return { kind: 'always' };
  for (const kind of ['within', 'at'] as const) {
    if (takeWord(line, kind)) {
      const duration = takeDuration(line, kind);
      return duration && { kind, duration };
    }
  }
  return undefined;
}
