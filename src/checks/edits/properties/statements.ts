/** Changes, adds and removes the actions and expectations of a scenario. */

import { createDocument } from '../../../language/document';
import type { AtStatement, Block, ExpectStatement } from '../../../language/tree';
import { bindDeclaration } from '../../../model/bind/declaration';
import type { Design } from '../../../model/design';
import { danglingIn, spellingsOf } from '../../queries/names';
import { insertStatements } from '../text';
import { removeKeepingComments, replaceKeepingComments, type FormEdit } from './attributes';
import type { FormBlock } from './blocks';
import { unknownName } from './typed-values';

export type StatementKind = 'at' | 'expect';

/** Returns the actions or the expectations of a scenario. */
export function statementsOf({ items }: Block, kind: StatementKind): readonly (AtStatement | ExpectStatement)[] {
  return items.filter((item): item is AtStatement | ExpectStatement => item.kind === kind);
}

/** Adds the first word if it is missing. An action without a time happens at the start. */
function completed(text: string, kind: StatementKind): string {
  if (text.startsWith(`${kind} `)) return text;
  return kind === 'at' && !/^\d/.test(text) ? `at 0s ${text}` : `${kind} ${text}`;
}

/** Returns why a line cannot be a statement of the design; undefined if it can. */
function problemOf(design: Design, scenario: FormBlock, line: string): string | undefined {
  const opening = 'scenario S {\n  ';
  const [declaration, further] = createDocument('', `${opening}${line}\n}\n`).declarations;
  const notOne = 'Type one action or expectation, without a comment.';
  if (!declaration || further) return notOne;
  const bound = bindDeclaration(declaration, scenario.defaults);
  const [error] = bound.findings;
  if (error) return error.message;
  const [item] = declaration.blocks[0]?.items ?? [];
  if (item?.span.end !== opening.length + line.length) return notOne;
  const [unknown] = danglingIn(bound, design);
  const names = unknown?.namespaces.flatMap((namespace) => spellingsOf(design.cluster, namespace)) ?? [];
  return unknown && unknownName(unknown.ref.name, names).refused;
}

/** Replaces the statement at `index` among those of its kind, or adds one after the last. An empty text removes it. */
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
  const statements = statementsOf(block, kind);
  const old = statements[index];
  if (text.trim() === '') return { edits: old ? [removeKeepingComments(declaration, old.span)] : [] };
  const line = completed(text.trim(), kind);
  const refused = problemOf(design, scenario, line);
  if (refused !== undefined) return { refused };
  if (old) return { edits: [replaceKeepingComments(declaration, old.span, line)] };
  return { edits: [insertStatements(own, [line], kind === 'at' ? statements.at(-1) : block.items.at(-1))] };
}
