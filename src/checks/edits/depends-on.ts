/** *Depends On…*: what a resource can depend on or an application can need, and the edits that set it. */

import type { Declaration, Edit } from '../../language/declaration';
import { writeName, writeString } from '../../language/tokens';
import type { Attribute } from '../../language/tree';
import type { Member } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import {
  isConfiguration,
  isDiskResource,
  isVirtualMachine,
  type Application,
  type Group,
  type Resource,
} from '../../model/elements';
import { allGroups, findGroup } from '../../model/guest-clusters';
import { collectionOfKind } from '../../model/kinds';
import { findMember, memberKinds } from '../../model/member-names';
import type { Dependency } from '../../model/values';
import { unique } from '../../util/arrays';
import { dependencyTermsOf, waitsFor } from '../queries/dependencies';
import { offeredResources, servingResourceOf } from '../queries/serving-resources';
import type { DesignEdit } from './change-element';
import { dependencyPlace, withParentheses, writeTerm } from './dependency';
import { expandShortForm } from './short-form';
import {
  attributeIn,
  attributeText,
  insertStatements,
  removeKeepingComments,
  replaceKeepingComments,
  setAttribute,
} from './text';

/** Returns the names that a resource depends on, right or wrong, and then the others of its role that make no cycle. */
export function possibleProviders(cluster: Cluster, resource: Resource): readonly Pick<Resource, 'key' | 'name'>[] {
  const others = (findGroup(cluster, resource.group)?.resources ?? []).filter(
    (other) => !waitsFor(cluster, other, resource.key),
  );
  return [
    ...new Map([...dependencyTermsOf(resource.values.depends_on), ...others].map((one) => [one.key, one])).values(),
  ];
}

interface Expression {
  readonly text: string;
  /** It needs parentheses before an `and`. */
  readonly isOpenOr: boolean;
}

function textOf(expression: Dependency): string {
  const { declaration, span } = dependencyPlace(expression);
  return declaration.text.slice(span.start, span.end);
}

/** Writes an expression with only the `kept` names. One that `isWritten` keeps its spelling and its line breaks. */
function keepTerms(expression: Dependency, kept: ReadonlySet<string>, isWritten: boolean): Expression | undefined {
  if (expression.kind === 'resource') {
    const { key, name } = expression.ref;
    return kept.has(key) ? { text: isWritten ? textOf(expression) : writeTerm(name), isOpenOr: false } : undefined;
  }
  const { kind, operands, parenthesized, place } = expression;
  const parts = operands.flatMap((operand, index) => {
    const part = keepTerms(operand, kept, isWritten);
    const from = dependencyPlace(operands[index - 1] ?? operand).span.end;
    const gap = isWritten ? place.declaration.text.slice(from, dependencyPlace(operand).span.start) : '';
    return part ? [{ ...part, operator: /^[ \t]+(?:and|or)\s+$/.test(gap) ? gap : ` ${kind} ` }] : [];
  });
  if (parts.length < 2) return parts[0];
  const text = parts.map((part, index) => (index === 0 ? '' : part.operator) + part.text).join('');
  return { text: parenthesized ? `(${text})` : text, isOpenOr: kind === 'or' && !parenthesized };
}

function withTerms(rest: Expression | undefined, terms: readonly string[]): string {
  const first = rest ? [rest.isOpenOr && terms.length > 0 ? `(${rest.text})` : rest.text] : [];
  return [...first, ...terms].join(' and ');
}

interface ExpressionChange {
  /** The terms that stay. */
  readonly rest: Expression | undefined;
  readonly added: readonly string[];
  readonly removes: boolean;
}

/** Changes the expression of an attribute, and keeps its comments. The attribute goes with its last term. */
function rewriteExpression(
  declaration: Declaration,
  attribute: Attribute,
  { rest, added, removes }: ExpressionChange,
): Edit {
  const span = withParentheses(declaration, (attribute.value ?? attribute).span);
  const value = withTerms(rest, added);
  if (value === '') return removeKeepingComments(declaration, { start: attribute.span.start, end: span.end });
  if (removes || !rest) return replaceKeepingComments(declaration, span, value);
  const newText = withTerms({ ...rest, text: declaration.text.slice(span.start, span.end) }, added);
  return { place: { declaration, span }, newText };
}

/** Declares a disk or configuration that a virtual machine implies, before that machine. */
function declareImplied(group: Group, resource: Resource, value: string): readonly Edit[] | undefined {
  const path = isConfiguration(resource) ? resource.values.path : undefined;
  if (isDiskResource(resource) ? resource.key !== resource.disk.key : !path) return undefined;
  const lines = [...(path ? [`path = ${writeString(path.text)}`] : []), ...(value ? [`depends_on = ${value}`] : [])];
  const block = [`${resource.kind} ${writeName(resource.name)} {`, ...lines.map((line) => `  ${line}`), '}'].join('\n');
  const before = group.block.items.findLast(({ span }) => span.end < resource.block.span.end);
  return [insertStatements(group, [block], before)];
}

/** Sets dependencies that the block of the resource does not state; undefined if they cannot be written there. */
function stateDependencies(cluster: Cluster, resource: Resource, value: string): readonly Edit[] | undefined {
  const group = findGroup(cluster, resource.group);
  if (resource.isImplied) return group && declareImplied(group, resource, value);
  if (isVirtualMachine(resource) && resource.shortForm)
    return group && expandShortForm(cluster, group, [resource], { depends_on: value });
  const last = resource.block.items.findLast((item) => item.kind === 'attribute');
  return [insertStatements(resource, [attributeText(resource, 'depends_on', value, last)], last)];
}

/** Makes a resource depend on exactly these names. Those that stay keep their `and` and `or`; new ones are all needed. */
export function setDependencies(cluster: Cluster, resource: Resource, names: readonly string[]): DesignEdit {
  const { name, block, declaration, values } = resource;
  const wanted = new Set(names.map((one) => one.toLowerCase()));
  const providers = possibleProviders(cluster, resource).filter(({ key }) => wanted.has(key));
  if (providers.length < wanted.size) return { refused: `${name} can no longer depend on all of these resources.` };
  const before = new Set(dependencyTermsOf(values.depends_on).map(({ key }) => key));
  const added = providers.filter(({ key }) => !before.has(key)).map((one) => writeTerm(one.name));
  const removes = [...before].some((key) => !wanted.has(key));
  const own = isVirtualMachine(resource) ? resource.values.configuration : undefined;
  if (own && before.has(own.key) && !wanted.has(own.key) && cluster.resources.get(own.key))
    return { refused: `${name} cannot start without ${own.name}.` };

  const attribute = attributeIn(block, 'depends_on');
  const rest = values.depends_on && keepTerms(values.depends_on, wanted, attribute !== undefined);
  const value = withTerms(rest, added);
  const summary = `Changed the dependencies of ${name}.`;
  if (!removes && added.length === 0) return { summary, edits: [] };
  if (attribute?.value)
    return { summary, edits: [rewriteExpression(declaration, attribute, { rest, added, removes })] };
  if (value === '' && !resource.isImplied)
    return { refused: `${name} has its dependencies from defaults. Remove them there.` };
  const edits = stateDependencies(cluster, resource, value);
  return edits
    ? { summary, edits }
    : { refused: 'The automatic resources of this role cannot be written out. Declare them in the text first.' };
}

function needsApplication(cluster: Cluster, user: Application, needed: Application): boolean {
  const found = new Set([user]);
  // The loop also visits what it adds.
  for (const { values } of found)
    for (const { key } of dependencyTermsOf(values.needs)) {
      const member = findMember(cluster, key);
      if (member?.kind === 'application') found.add(member);
    }
  return found.has(needed);
}

/** Returns the names that an application needs, right or wrong, and then the others that make no cycle. */
export function possibleNeeds(cluster: Cluster, application: Application): readonly Pick<Member, 'key' | 'name'>[] {
  const serving = allGroups(cluster).flatMap((role) => servingResourceOf(cluster, role) ?? []);
  const others = memberKinds
    .filter((kind) => kind !== 'resource')
    .flatMap((kind): readonly Member[] => (kind === 'group' ? allGroups(cluster) : collectionOfKind(cluster, kind).all))
    .filter((member) => member.kind !== 'application' || !needsApplication(cluster, member, application));
  return unique(
    [...dependencyTermsOf(application.values.needs), ...serving, ...others, ...offeredResources(cluster)],
    ({ key }) => key,
  );
}

/** Like `setDependencies`, for the `needs` of an application. */
export function setNeeds(cluster: Cluster, application: Application, names: readonly string[]): DesignEdit {
  const { name, block, declaration, values } = application;
  const wanted = new Set(names.map((member) => member.toLowerCase()));
  const members = possibleNeeds(cluster, application).filter(({ key }) => wanted.has(key));
  if (wanted.size === 0)
    return { refused: `${name} must need something. Tick at least one row, or delete the application.` };
  if (members.length < wanted.size) return { refused: `${name} can no longer need all of these elements.` };
  const before = new Set(dependencyTermsOf(values.needs).map(({ key }) => key));
  const added = members.filter(({ key }) => !before.has(key)).map((member) => writeTerm(member.name));
  const removes = [...before].some((key) => !wanted.has(key));
  const attribute = attributeIn(block, 'needs');
  const rest = values.needs && keepTerms(values.needs, wanted, attribute !== undefined);
  const edit = attribute?.value
    ? rewriteExpression(declaration, attribute, { rest, added, removes })
    : setAttribute(application, 'needs', withTerms(rest, added));
  return { summary: `Changed what ${name} needs.`, edits: [edit] };
}
