/** Edits of the expressions in `depends_on` and `needs`. */

import type { Edit, Place, Declaration } from '../../language/declaration';
import { isBareName, writeString } from '../../language/tokens';
import type { Value } from '../../language/tree';
import { hasImpliedDependencies, type Resource } from '../../model/elements';
import type { Dependency } from '../../model/values';
import {
  attributeIn,
  attributeText,
  containsComment,
  insertion,
  insertStatements,
  removal,
  removeStatement,
  replaceKeepingComments,
} from './text';

const operators: ReadonlySet<string> = new Set(['and', 'or']);

/** Writes a name as a term of a dependency, with quotation marks if needed. */
export function writeTerm(name: string): string {
  return isBareName(name) && !operators.has(name) ? name : writeString(name);
}

/** Returns the place of a dependency expression, including parentheses. */
export function dependencyPlace(dependency: Dependency): Place {
  return dependency.kind === 'resource' ? dependency.ref.place : dependency.place;
}

/**
 * Adds dependencies to a resource and keeps the existing ones. An expression with `or` is put in parentheses, because
 * `and` binds tighter. `others` are statements to insert before `depends_on`. Resources with implied dependencies are
 * not changed: they get them when the disks are in their group.
 */
export function requireAll(
  resource: Resource,
  names: readonly string[],
  others: readonly string[] = [],
): readonly Edit[] {
  if (hasImpliedDependencies(resource)) return [];
  const { block, declaration } = resource;
  const terms = names.map(writeTerm).join(' and ');
  const old = resource.values.depends_on;
  const written = attributeIn(block, 'depends_on');
  const last = block.items.findLast((item) => item.kind === 'attribute');
  if (old && written?.value) {
    const { span } = dependencyPlace(old);
    const open = old.kind === 'or' && !old.parenthesized;
    return [
      ...(others.length > 0 ? [insertStatements(resource, others, attributeBefore(resource, written))] : []),
      ...(open ? [insertion(declaration, span.start, '(')] : []),
      insertion(declaration, span.end, `${open ? ')' : ''} and ${terms}`),
    ];
  }
  const inherited = old ? `${inheritedText(old)} and ` : '';
  const statement = attributeText(resource, 'depends_on', inherited + terms, last);
  return [insertStatements(resource, [...others, statement], last)];
}

/** Returns the last attribute before a statement, after which a new attribute can be inserted. */
function attributeBefore({ block }: Resource, written: { readonly span: { readonly start: number } }) {
  const before = block.items.filter((item) => item.kind === 'attribute' && item.span.start < written.span.start);
  return before.at(-1);
}

/** Writes a dependency inherited from `defaults` so that it can be extended in the block itself. */
function inheritedText(dependency: Dependency): string {
  const { declaration, span } = dependencyPlace(dependency);
  const text = declaration.text.slice(span.start, span.end);
  return dependency.kind === 'or' && !dependency.parenthesized ? `(${text})` : text;
}

/**
 * Removes one term and its operator from a dependency, or the whole attribute if no term remains. Undefined if this would delete a comment, or
 * if the dependency is in `defaults`.
 */
export function removeTerm(resource: Resource, place: Place): Edit | undefined {
  const { declaration, block } = resource;
  const written = attributeIn(block, 'depends_on');
  const expression = resource.values.depends_on;
  if (!written?.value || !expression || place.declaration !== declaration) return undefined;
  if (expression.kind === 'resource') return removeStatement(declaration, written.span);
  const span = spanWithOperator(expression, place);
  return span && !containsComment(declaration, span) ? removal(declaration, span) : undefined;
}

function spanWithOperator(expression: Dependency, place: Place): Place['span'] | undefined {
  if (expression.kind === 'resource') return undefined;
  const { operands } = expression;
  const index = operandAt(operands, place.span.start);
  const [before, operand, after] = [operands[index - 1], operands[index], operands[index + 1]];
  if (!operand) return undefined;
  if (operand.kind !== 'resource') return spanWithOperator(operand, place);
  const { start, end } = dependencyPlace(operand).span;
  if (start !== place.span.start) return undefined;
  return before
    ? { start: dependencyPlace(before).span.end, end }
    : { start, end: after ? dependencyPlace(after).span.start : end };
}

/** Finds the last operand that does not start after an offset, by binary search: there may be thousands, each with a fix. */
function operandAt(operands: readonly Dependency[], offset: number): number {
  let low = 0;
  let high = operands.length - 1;
  while (low < high) {
    const middle = (low + high + 1) >> 1;
    const operand = operands[middle];
    if (operand && dependencyPlace(operand).span.start <= offset) low = middle;
    else high = middle - 1;
  }
  return low;
}

/** Removes the names at some places from the needs of an application; undefined if none would remain. */
export function removeNeeds(
  declaration: Declaration,
  needs: Value | undefined,
  places: readonly Place[],
): Edit | undefined {
  const starts = new Set(places.map(({ span }) => span.start));
  const write = (value: Value): readonly string[] => {
    if (!('operands' in value))
      return starts.has(value.span.start) ? [] : [declaration.text.slice(value.span.start, value.span.end)];
    const kept = value.operands.flatMap(write);
    const text = kept.join(` ${value.kind} `);
    return kept.length < 2 ? kept : [value.parenthesized ? `(${text})` : text];
  };
  const [text] = needs ? write(needs) : [];
  if (!needs || text === undefined) return undefined;
  return replaceKeepingComments(declaration, withParentheses(declaration, needs.span), text);
}

const spaceOrComments = /(?:\s|(?:#|\/\/)[^\n]*\n|\/\*(?:(?!\*\/)[^])*\*\/)*/.source;
const openingParentheses = new RegExp(`=${spaceOrComments}((?:\\(${spaceOrComments})+)$`);
const closingParentheses = new RegExp(`^(?:${spaceOrComments}\\))*`);

/** Returns the span of a whole expression. That of `(A) and B` begins inside the parentheses, and that of `A and (B)` ends there. */
export function withParentheses({ text }: Declaration, { start, end }: Place['span']): Place['span'] {
  const before = openingParentheses.exec(text.slice(0, start))?.[1] ?? '';
  const after = closingParentheses.exec(text.slice(end))?.[0] ?? '';
  return { start: start - before.length, end: end + after.length };
}
