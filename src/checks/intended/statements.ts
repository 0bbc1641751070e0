/** Writes the lines of a scenario that have an error as they were probably meant, and where. */

import type { Declaration, Edit, Fix, Place } from '../../language/declaration';
import { lex } from '../../language/lexer';
import { parseAction } from '../../language/parser/parse';
import { writeDuration } from '../../language/schema/units';
import type { Span } from '../../language/span';
import type { Block, Item } from '../../language/tree';
import type { Cluster } from '../../model/cluster';
import {
  containsComment,
  insertion,
  insertStatements,
  lineBreakOf,
  lineStartAt,
  removeKeepingComments,
  removeStatement,
  type BlockAt,
} from '../edits/text';
import { intendedActions, reverseAction } from './action';
import { expectsAvailability, intendedExpectations, isExpectation, outageLimits, withPlainState } from './expectation';
import { EarlierLines, impliedPeriod, intendedPeriods, type ActionTime, type Position } from './timeline';
import { readLoosely, waitOf, type LooseLine } from './words';

/** What a line can stand for. `isCertain`: nothing but the first text can be meant. */
interface Intended {
  readonly texts: readonly string[];
  readonly isCertain: boolean;
}

/** `time` is undefined if the line does not fit an action. `end_ms`: when an action with `for 5m` is to be reversed. */
interface IntendedAction extends Intended {
  readonly time?: ActionTime;
  readonly end_ms?: number;
}

function hasOnlyDeclaredNames({ names }: LooseLine): boolean {
  return names.every(({ kinds }) => kinds.length > 0);
}

/** Reads a line as an action, and adds it to the earlier lines. */
function readAction(line: LooseLine, earlier: EarlierLines): IntendedAction {
  const [length, secondLength] = line.times.filter(({ after }) => after === 'for');
  if (length && !secondLength) {
    const { texts, time } = readAction({ ...line, times: line.times.filter((other) => other !== length) }, earlier);
    earlier.isTimeKnown = false;
    return { texts, isCertain: false, ...(time && { time, end_ms: time.ms + length.ms }) };
  }
  const [written, second] = line.times;
  const actions = intendedActions(line, earlier.actionOn(line)?.verb);
  const hasOtherTime = second !== undefined || written?.after === 'below';
  if (hasOtherTime || (actions.length === 0 && written && written.after !== 'at')) {
    earlier.isTimeKnown = false;
    return { texts: [], isCertain: false };
  }
  const time = earlier.timeOf(line);
  earlier.addAction(line, parseAction(actions[0] ?? '').statement.action?.verb ?? '', time);
  const texts = actions.map((action) => `at ${time.text} ${action}`);
  return { texts, isCertain: texts.length === 1 && hasOnlyDeclaredNames(line), time };
}

function readExpectation(line: LooseLine, position: Position): Intended {
  if (line.times.length > 1) return { texts: [], isCertain: false };
  // An outage is about the whole run.
  const { periods, isCertain } = line.keywords.includes('outage')
    ? { periods: [''], isCertain: true }
    : intendedPeriods(line, position);
  const texts = periods.flatMap((period) => intendedExpectations(line, period)).map((text) => `expect ${text}`);
  // Below a repair, `back within 5m` can count from the repair or from the failure.
  const limits = position.isSecondAction && texts.length > 0 ? outageLimits(line) : [];
  if (limits.length > 0) return { texts: [...limits.map((text) => `expect ${text}`), ...texts], isCertain: false };
  // `stays offline` and `stays on HV1` can also be meant from some time on.
  const isStartUnknown = periods.includes(' always') && !expectsAvailability(line);
  return { texts, isCertain: isCertain && texts.length === 1 && !isStartUnknown && hasOnlyDeclaredNames(line) };
}

/** A line of a scenario. `line` is undefined if it cannot be read loosely. */
interface Statement {
  readonly item: Item;
  readonly text: string;
  readonly line: LooseLine | undefined;
}

interface Expectation extends Statement, Omit<Position, 'next_ms'> {
  readonly isTimeKnown: boolean;
}

/** The waits and expectations between two actions, and the action that ends them. */
interface Section {
  readonly waits: Item[];
  readonly expectations: Expectation[];
  /** When the waits are over; undefined if that is not known. */
  end_ms?: number | undefined;
  action?: Statement & IntendedAction;
}

function readSections(
  cluster: Cluster,
  declaration: Declaration,
  items: readonly Item[],
  earlier: EarlierLines,
): readonly Section[] {
  const sections: Section[] = [];
  let section: Section = { waits: [], expectations: [] };
  for (const item of items) {
    if (item.kind !== 'at' && item.kind !== 'expect') continue;
    const text = declaration.text.slice(item.span.start, item.span.end);
    const line = readLoosely(text, cluster);
    const wait_ms = line && waitOf(line);
    if (item.kind === 'expect' || (line && isExpectation(line, text))) {
      const { last_ms = 0, waited_ms, isTimeKnown, isSecondAction } = earlier;
      section.expectations.push({
        item,
        text,
        line: line && withPlainState(line),
        since_ms: last_ms,
        waited_ms,
        isTimeKnown,
        isSecondAction,
      });
      if (line) earlier.addExpectation(line);
    } else if (wait_ms !== undefined) {
      earlier.addWait(wait_ms);
      section.waits.push(item);
      section.end_ms = earlier.isTimeKnown ? earlier.now_ms : undefined;
    } else {
      if (!line) earlier.isTimeKnown = false;
      const intended = line ? readAction(line, earlier) : { texts: [], isCertain: false };
      const action = { item, text, line, ...intended, isCertain: intended.isCertain && earlier.isTimeKnown };
      sections.push({ ...section, action });
      section = { waits: [], expectations: [] };
    }
  }
  return [...sections, section];
}

/**
 * Writes a loosely typed action as its fix would below some lines of a scenario. If it is not certain, it only gets the
 * time that it lacks.
 */
export function actionBelow(cluster: Cluster, declaration: Declaration, above: readonly Item[], typed: string): string {
  const earlier = new EarlierLines();
  readSections(cluster, declaration, above, earlier);
  const line = readLoosely(typed, cluster);
  if (!line) return typed;
  const timed = line.times.length === 0 ? `at ${earlier.timeOf(line).text} ${typed}` : typed;
  const { texts, isCertain } = readAction(line, earlier);
  return (isCertain && lex(typed).comments.length === 0 ? texts[0] : undefined) ?? timed;
}

/** The terms of expectations that are about the whole run, and not about a state at some time. */
const wholeRunTerms: ReadonlySet<string> = new Set(['outage', 'no_outage', 'no_data_loss']);

/** Returns the edits that give a time to the correct expectations of a section, which they only have by their place. */
function impliedTimeEdits(declaration: Declaration, { expectations, action }: Section): readonly Edit[] {
  return expectations.flatMap((expectation) => {
    const { item } = expectation;
    const isOpen = item.kind === 'expect' && item.term && !item.time && !wholeRunTerms.has(item.term.kind);
    const period = isOpen ? impliedPeriod({ ...expectation, next_ms: action?.time?.ms }) : '';
    return period === '' ? [] : insertion(declaration, item.span.end, period);
  });
}

/** Checks whether an expectation keeps its meaning without the waits above it, if it is given their time. */
function canLoseWaits({ item, waited_ms }: Expectation): boolean {
  if (waited_ms === undefined) return true;
  if (item.kind !== 'expect' || !item.term) return false;
  return !item.time || item.time.kind === 'at' || wholeRunTerms.has(item.term.kind);
}

function hasTimeFromStart({ line }: Statement): boolean {
  return line?.times.some(({ after }) => after === 'at') === true;
}

/** The waits of a section say nothing more once the lines below them have times that include them. */
function waitFixes(declaration: Declaration, section: Section): readonly Fix[] {
  const { waits, expectations, end_ms, action } = section;
  if (end_ms === undefined || !expectations.every(canLoseWaits)) return [];
  const isIncluded = action
    ? hasTimeFromStart(action) && (action.time?.ms ?? 0) >= end_ms
    : expectations.some(({ waited_ms }) => waited_ms !== undefined);
  if (!isIncluded) return [];
  const times = impliedTimeEdits(declaration, section);
  const title =
    times.length > 0
      ? 'Replace the wait by a time for each expectation'
      : 'Remove the wait, which the time of the next line includes';
  const removals = waits.map(({ span }) => removeKeepingComments(declaration, span));
  return [{ title, preferred: true, edits: [...removals, ...times] }];
}

function replacements(declaration: Declaration, { item, text }: Statement, intended: Intended): readonly Fix[] {
  if (intended.texts.includes(text) || containsComment(declaration, item.span)) return [];
  return intended.texts.map((newText) => ({
    title: `Change to ${newText}`,
    preferred: intended.isCertain,
    edits: [{ place: { declaration, span: item.span }, newText }],
  }));
}

/** An action that only its place has put after the expectations above it gives them a time, unless waits do that. */
function actionFixes(declaration: Declaration, section: Section): readonly Fix[] {
  const { action, waits } = section;
  if (!action) return [];
  const times = waits.length > 0 || hasTimeFromStart(action) ? [] : impliedTimeEdits(declaration, section);
  return replacements(declaration, action, action).map((fix) => ({
    ...fix,
    title: action.time?.isGuess ? `${fix.title} (the time is a guess)` : fix.title,
    edits: [...times, ...fix.edits],
  }));
}

/**
 * Returns the fixes for an action with a length. Its reverse goes below the expectations that follow, because these
 * count from the action above them.
 */
function lengthFixes(scenario: BlockAt, section: Section, sections: readonly Section[]): readonly Fix[] {
  const { block, declaration } = scenario;
  const { action } = section;
  const end_ms = action?.end_ms;
  const later = sections.slice(sections.indexOf(section) + 1).flatMap((below) => below.action ?? []);
  if (!action || end_ms === undefined || !later.every(hasTimeFromStart)) return [];
  const next = later.find(({ time }) => time && time.ms >= end_ms);
  const above = block.items.at(next ? block.items.indexOf(next.item) - 1 : -1);
  return actionFixes(declaration, section).flatMap((fix, index) => {
    const reverse = reverseAction(action.texts[index]?.replace(/^at \S+ /, '') ?? '');
    if (reverse === undefined) return [];
    const text = `at ${writeDuration(end_ms)} ${reverse}`;
    const edits = [...fix.edits, insertStatements(scenario, [text], above)];
    return { ...fix, title: `${fix.title}, and add ${text}`, edits };
  });
}

/** `always` counts from the action above it, so it only covers the whole scenario above the first one. */
function aboveActions(scenario: BlockAt, { item }: Statement, text: string, preferred: boolean): Fix {
  const { block, declaration } = scenario;
  const first = block.items.find(({ kind }) => kind === 'at') ?? item;
  const { start } = first.span;
  const indentation = declaration.text.slice(lineStartAt(declaration.text, start), start);
  const separator = indentation.trim() === '' ? lineBreakOf(declaration) + indentation : '; ';
  const edits = [insertion(declaration, start, text + separator), removeStatement(declaration, item.span)];
  return { title: `Change to ${text}, above the first action`, preferred, edits };
}

function expectationFixes(scenario: BlockAt, expectation: Expectation, { action }: Section): readonly Fix[] {
  const { declaration } = scenario;
  const { item, line, since_ms, waited_ms, isTimeKnown } = expectation;
  if (!line) return [];
  const { texts, isCertain } = readExpectation(line, { ...expectation, next_ms: action?.time?.ms });
  if (texts.some((text) => text.endsWith(' always')) && (since_ms > 0 || !isTimeKnown)) {
    if (containsComment(declaration, item.span)) return [];
    // The guess for the time of the next action depends on this line.
    const preferred = isCertain && action?.time?.isGuess !== true;
    return texts.map((text) => aboveActions(scenario, expectation, text, preferred));
  }
  const dependsOnTime = line.times.length === 0 ? waited_ms !== undefined : line.times[0]?.after === 'by';
  return replacements(declaration, expectation, { texts, isCertain: isCertain && (isTimeKnown || !dependsOnTime) });
}

/** Returns the fixes for each line of a scenario that would be written differently. */
export function statementFixes(
  cluster: Cluster,
  declaration: Declaration,
  scenario: Block,
): ReadonlyMap<Item, readonly Fix[]> {
  const fixes = new Map<Item, readonly Fix[]>();
  const at = { block: scenario, declaration };
  const sections = readSections(cluster, declaration, scenario.items, new EarlierLines());
  for (const section of sections) {
    const ofWaits = waitFixes(declaration, section);
    for (const wait of section.waits) fixes.set(wait, ofWaits);
    for (const expectation of section.expectations)
      fixes.set(expectation.item, expectationFixes(at, expectation, section));
    const { action } = section;
    if (action)
      fixes.set(
        action.item,
        action.end_ms === undefined ? actionFixes(declaration, section) : lengthFixes(at, section, sections),
      );
  }
  return fixes;
}

/** Each finding has the fix for all statements that move together, so their number is limited. */
const maxMoved = 200;

/**
 * Moves statements into the scenario that they follow, or else into the only one. Those after one block move together,
 * which keeps their order. Returns undefined if the place is not that of a statement outside a scenario.
 */
export function statementMoves({ scenarios }: Cluster, { declaration, span }: Place): readonly Fix[] | undefined {
  const { problems, blocks, text } = declaration;
  if (problems.length > maxMoved) return undefined;
  const misplaced = problems.filter((problem) => problem.isMisplacedStatement).map((problem) => problem.span);
  if (!misplaced.includes(span)) return undefined;
  const blockBefore = ({ start }: Span): Block | undefined => blocks.findLast((block) => block.span.start < start);
  const before = blockBefore(span);
  const above = scenarios.all.find(({ block }) => block === before);
  const scenario = above ?? (scenarios.all.length === 1 ? scenarios.all[0] : undefined);
  if (!scenario || (above && span.start < above.block.span.end)) return [];
  const moved = misplaced.filter((other) => blockBefore(other) === before);
  const lines = moved.map(({ start, end }) => text.slice(start, end));
  const edits = [
    insertStatements(scenario, lines, scenario.block.items.at(-1)),
    ...moved.map((line) => removeStatement(declaration, line)),
  ];
  return [
    { title: `Move it into scenario ${scenario.name}`, preferred: above !== undefined, edits, declaresBlocks: true },
  ];
}
