/** Changes, adds and removes the actions and expectations of a scenario. */

import { createDocument } from '../../../language/document';
import { standardText } from '../../../language/spelling/edits';
import type { AtStatement, Block, ExpectStatement } from '../../../language/tree';
import { bindDeclaration, type BoundDeclaration } from '../../../model/bind/declaration';
import type { Design } from '../../../model/design';
import { withIntendedFixes } from '../../intended/fixes';
import { actionBelow } from '../../intended/statements';
import { readLoosely } from '../../intended/words';
import { danglingIn, spellingsOf } from '../../queries/names';
import { editedText, insertStatements, removeKeepingComments, replaceKeepingComments, type BlockAt } from '../text';
import type { FormEdit } from './attributes';
import type { FormBlock } from './blocks';
import { unknownName } from './typed-values';

export type StatementKind = 'at' | 'expect';

/** Returns the actions or the expectations of a scenario. */
export function statementsOf({ items }: Block, kind: StatementKind): readonly (AtStatement | ExpectStatement)[] {
  return items.filter((item): item is AtStatement | ExpectStatement => item.kind === kind);
}

function hasActions(block: Block): boolean {
  return statementsOf(block, 'at').length > 0;
}

/** Adds the first word if it is missing. */
function completed(text: string, kind: StatementKind): string {
  return text.startsWith(`${kind} `) ? text : `${kind} ${text}`;
}

/** An action without a time keeps that of the line that it replaces. A new one gets it from the lines above. */
function timedAction(
  { cluster }: Design,
  { block, declaration }: BlockAt,
  old: AtStatement | undefined,
  typed: string,
): string {
  const { items } = block;
  const above = old ? items.slice(0, items.indexOf(old)) : hasActions(block) ? items : [];
  const time = readLoosely(typed, cluster)?.times.length === 0 ? old?.time?.span : undefined;
  const text = time ? `at ${declaration.text.slice(time.start, time.end)} ${typed}` : typed;
  return actionBelow(cluster, declaration, above, text);
}

const opening = 'scenario S {\n  ';

/** Parses a line as the only one of a scenario. Undefined if it begins another declaration. */
function bindLine({ defaults }: FormBlock, line: string): BoundDeclaration | undefined {
  const [declaration, further] = createDocument('', `${opening}${line}\n}\n`).declarations;
  return declaration && !further ? bindDeclaration(declaration, defaults) : undefined;
}

/** Returns what a loosely typed line such as `fail HV2` stands for, if that is certain. */
function intendedLine({ cluster }: Design, scenario: FormBlock, line: string): string | undefined {
  const bound = bindLine(scenario, line);
  const [error] = bound ? withIntendedFixes(cluster, bound.findings) : [];
  const fix = error?.fixes.find(({ preferred, snippet }) => preferred && !snippet);
  return (
    bound &&
    fix &&
    editedText(bound.declaration, { start: opening.length, end: opening.length + line.length }, fix.edits)
  );
}

function standardLine(scenario: FormBlock, line: string): string {
  const declaration = bindLine(scenario, line)?.declaration;
  return declaration ? standardText(declaration, { start: opening.length, end: opening.length + line.length }) : line;
}

/** Returns why a line cannot be a statement of the design; undefined if it can. */
function problemOf(design: Design, scenario: FormBlock, line: string): string | undefined {
  const bound = bindLine(scenario, line);
  const notOne = 'Type one action or expectation, without a comment.';
  if (!bound) return notOne;
  const [error] = bound.findings;
  if (error) return error.message;
  const [item] = bound.declaration.blocks[0]?.items ?? [];
  if (item?.span.end !== opening.length + line.length) return notOne;
  const [unknown] = danglingIn(bound, design);
  const names = unknown?.namespaces.flatMap((namespace) => spellingsOf(design.cluster, namespace)) ?? [];
  return unknown && unknownName(unknown.ref.name, names).refused;
}

/**
 * Replaces the statement at `index` among those of its kind; an empty text removes it. A further one goes to the end, because
 * the period of an expectation begins with the action above it.
 */
export function changeStatement(
  design: Design,
  scenario: FormBlock,
  kind: StatementKind,
  index: number,
  text: string,
): FormEdit {
  const { own } = scenario;
  if (!own) return { edits: [] };
  const { block, declaration } = own;
  const old = statementsOf(block, kind)[index];
  if (text.trim() === '') return { edits: old ? [removeKeepingComments(declaration, old.span)] : [] };
  const given = text.trim();
  const isLoose = kind === 'at' && problemOf(design, scenario, completed(given, kind)) !== undefined;
  const typed = completed(
    isLoose ? timedAction(design, own, old?.kind === 'at' ? old : undefined, given) : given,
    kind,
  );
  const line = intendedLine(design, scenario, typed) ?? standardLine(scenario, typed);
  const refused = problemOf(design, scenario, line);
  if (refused !== undefined) return { refused };
  if (old) return { edits: [replaceKeepingComments(declaration, old.span, line)] };
  const isFirstAction = kind === 'at' && !hasActions(block);
  return { edits: [insertStatements(own, [line], isFirstAction ? undefined : block.items.at(-1))] };
}
