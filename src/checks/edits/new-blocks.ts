/** Writes new blocks and copies of blocks in the style of their neighbors. */

import type { Declaration, Edit } from '../../language/declaration';
import { lex } from '../../language/lexer';
import { endOfLine } from '../../language/span';
import { standardText } from '../../language/spelling/edits';
import { isBareName, writeName, writeString } from '../../language/tokens';
import type { Item } from '../../language/tree';
import type { Design } from '../../model/design';
import { groupBy } from '../../util/arrays';
import { endWithComments } from './groups';
import {
  attributeIn,
  attributeText,
  editedText,
  indentationOf,
  insertion,
  insertStatements,
  isBlank,
  isOneLine,
  lineBreakOf,
  lineStartAt,
  removal,
  removeStatement,
  type BlockAt,
} from './text';

/** Values by attribute, as they are written in a design: `12GB`, `[A, B]`. Undefined ones are left out. */
export type WrittenValues = Readonly<Record<string, string | undefined>>;

/** A block that is not written yet. */
export interface NewBlock {
  readonly keyword: string;
  readonly label: string | undefined;
  readonly attributes?: WrittenValues;
  readonly blocks?: readonly NewBlock[];
  /** The lines of a scenario. */
  readonly statements?: readonly string[];
}

/** Returns the value of an attribute in the block, in the standard spelling; undefined if a default applies. */
export function writtenValue(at: BlockAt | undefined, name: string): string | undefined {
  const value = at && attributeIn(at.block, name)?.value;
  return value && standardText(at.declaration, value.span);
}

/** Returns the block for a keyword in the `defaults` of the file that has the declaration. */
export function defaultsBeside({ bound }: Design, { file }: Declaration, keyword: string): BlockAt | undefined {
  return bound.find(({ declaration }) => declaration.file === file)?.defaults.blocks.get(keyword);
}

/** Returns the value of an attribute as it is written in the block or in `defaults`. */
export function statedValue(design: Design, at: BlockAt | undefined, name: string): string | undefined {
  return (
    writtenValue(at, name) ?? (at && writtenValue(defaultsBeside(design, at.declaration, at.block.keyword.text), name))
  );
}

interface Style {
  readonly quotesLabels: boolean;
  /** Whether a top-level block with a single attribute takes one line, as an inner one does. */
  readonly isOneLine: boolean;
  /** Of one level. */
  readonly indentation: string;
  /** Values that `defaults` give are not repeated. */
  readonly isInherited: (keyword: string, name: string, value: string) => boolean;
}

const plainStyle: Style = { quotesLabels: false, isOneLine: true, indentation: '  ', isInherited: () => false };

function declarationsBeside({ documents }: Design, { file }: Declaration): readonly Declaration[] {
  return documents.find((document) => document.file === file)?.declarations ?? [];
}

function styleOf(design: Design, neighbor: BlockAt, { keyword }: NewBlock): Style {
  const { block, declaration } = neighbor;
  const indented = /\{[^\n]*\n([ \t]+)\S/;
  const example = [declaration, ...declarationsBeside(design, declaration)].find(({ text }) => indented.test(text));
  return {
    // Quotes that a name needs say nothing about the style.
    quotesLabels: block.label?.quoted === true && isBareName(block.label.text) && block.keyword.text !== 'cluster',
    isOneLine: block.keyword.text === keyword && isOneLine(declaration.text, block.span),
    indentation: indented.exec(example?.text ?? '')?.[1] ?? plainStyle.indentation,
    isInherited: (kind, name, value) => writtenValue(defaultsBeside(design, declaration, kind), name) === value,
  };
}

/** So many characters fit between the side bar and the diagram. */
const lineWidth = 54;

/** Returns the lines of an attribute. A dependency that is wider than `width` continues after its operators. */
function attributeLines(text: string, width: number, indentation: string): readonly string[] {
  if (text.length <= width) return [text];
  const operators = lex(text).tokens.filter(({ start, end }) => ['and', 'or'].includes(text.slice(start, end)));
  const ends = [...operators.map(({ end }) => end), text.length];
  const lines: string[] = [];
  let line = '';
  for (const [index, end] of ends.entries()) {
    const term = text.slice(ends[index - 1] ?? 0, end);
    if (line !== '' && line.length + term.length > width) {
      lines.push(line);
      line = indentation + term.trimStart();
    } else line += term;
  }
  return [...lines, line];
}

/** Returns the lines of a block with one attribute on each. `depth` is the number of blocks around it. */
function linesOf(block: NewBlock, style: Style, depth: number): string[] {
  const { keyword, label, attributes = {}, blocks = [], statements = [] } = block;
  const { indentation } = style;
  const header = label === undefined ? keyword : `${keyword} ${(style.quotesLabels ? writeString : writeName)(label)}`;
  const given = Object.entries(attributes).flatMap(([name, value]) =>
    value === undefined || style.isInherited(keyword, name, value) ? [] : [{ name, value }],
  );
  const width = lineWidth - depth * indentation.length;
  const column = Math.max(...given.map(({ name }) => name.length));
  const own = given.flatMap(({ name, value }) =>
    attributeLines(`${name.padEnd(column)} = ${value}`, width - indentation.length, indentation),
  );
  const inner = [...blocks.flatMap((child) => linesOf(child, style, depth + 1)), ...statements];
  if (own.length + inner.length === 0) return [label === undefined ? `${header} { }` : header];
  const short = `${header} { ${own[0] ?? ''} }`;
  if (own.length === 1 && inner.length === 0 && short.length <= width && (depth > 0 || style.isOneLine)) return [short];
  const gap = keyword === 'group' && own.length > 0 && inner.length > 0 ? [''] : [];
  return [`${header} {`, ...[...own, ...gap, ...inner].map((line) => line && indentation + line), '}'];
}

/** Returns the lines of a block that follows no neighbor. `depth` is the number of blocks around it. */
export function plainLines(block: NewBlock, depth = 0): readonly string[] {
  return linesOf(block, plainStyle, depth);
}

/** Inserts lines after a block and the comment at its end. `isApart`: with a blank line between them. */
export function insertAfter(neighbor: BlockAt, lines: readonly string[], isApart: boolean): Edit {
  const { declaration } = neighbor;
  const { text } = declaration;
  const lineBreak = lineBreakOf(declaration);
  const end = endWithComments(neighbor);
  const lineEnd = endOfLine(text, end);
  const endsLine = isBlank(text, { start: end, end: lineEnd });
  const added = [...(isApart ? [''] : []), ...lines, ...(endsLine ? [] : [''])];
  return insertion(declaration, endsLine ? lineEnd : end, added.map((line) => lineBreak + line).join(''));
}

/** Whether a block has several lines and is followed by a blank line, a comment or the end of the file. */
function isSetApart({ block, declaration: { text } }: BlockAt): boolean {
  if (isOneLine(text, block.span)) return false;
  return text.slice(lineStartAt(text, block.span.end)).split('\n').length > 2 || text.endsWith('}');
}

/** The order in which designs usually declare their blocks. */
const usualOrder = [
  'cluster',
  'server',
  'site',
  'rack',
  'network',
  'switch',
  'defaults',
  'node',
  'storage',
  'disk',
  'group',
  'affinity_rule',
  'guest_cluster',
  'nlb_cluster',
  'application',
  'tier',
  'replication',
  'backup',
  'scenario',
] as const;

/** A block that has a place in that order. */
export interface NewTopBlock extends NewBlock {
  readonly keyword: (typeof usualOrder)[number];
}

function lastBlock(declarations: readonly Declaration[], keyword: string): BlockAt | undefined {
  const isWanted = (block: BlockAt['block']): boolean => block.keyword.text === keyword;
  const declaration = declarations.findLast(({ blocks }) => blocks.some(isWanted));
  const block = declaration?.blocks.findLast(isWanted);
  return declaration && block && { block, declaration };
}

/**
 * Returns the last top-level block with this keyword. The first of its kind goes into the file of the cluster, after the
 * kinds that usually come before it.
 */
function neighborFor(design: Design, keyword: NewTopBlock['keyword']): BlockAt | undefined {
  const alike = design.documents.flatMap(({ declarations }) => lastBlock(declarations, keyword) ?? []).at(-1);
  const { settings } = design.cluster;
  if (alike ?? !settings) return alike;
  const declarations = declarationsBeside(design, settings.declaration);
  for (const earlier of usualOrder.slice(0, usualOrder.indexOf(keyword)).reverse()) {
    const found = lastBlock(declarations, earlier);
    if (found) return found;
  }
  return undefined;
}

/** Adds blocks after the last of their kinds. A design without a cluster block may get no edit. */
export function addBlocks(design: Design, blocks: readonly NewTopBlock[]): readonly Edit[] {
  const byKeyword = groupBy(blocks, ({ keyword }) => keyword);
  return usualOrder.flatMap((keyword) => {
    const alike = byKeyword.get(keyword);
    const neighbor = alike && neighborFor(design, keyword);
    if (!neighbor) return [];
    const style = styleOf(design, neighbor, alike[0]);
    const written = alike.map((block) => linesOf(block, style, 0));
    const isApart = written.some((lines) => lines.length > 1);
    const lines = written.flatMap((one, index) => (isApart && index > 0 ? ['', ...one] : one));
    return insertAfter(neighbor, lines, isApart || neighbor.block.keyword.text !== keyword);
  });
}

/** Returns the number of blocks around the items of a block. */
function depthInside({ block, declaration }: BlockAt): number {
  const depthAmong = (items: readonly Item[]): number => {
    const around = items.find(({ span }) => span.start <= block.span.start && block.span.start < span.end);
    return around?.kind === 'block' ? 1 + depthAmong(around.items) : 0;
  };
  return depthAmong(declaration.blocks);
}

/** Returns the text of a block for a place that the caller chooses: in `parent`, or else at the top level. */
export function writeBlock(design: Design, block: NewBlock, parent?: BlockAt): string {
  const keyword = usualOrder.find((one) => one === block.keyword);
  const neighbor = parent ?? (keyword && neighborFor(design, keyword));
  return neighbor ? linesOf(block, styleOf(design, neighbor, block), parent ? depthInside(parent) : 0).join('\n') : '';
}

/** Adds blocks to the end of another. */
export function addInnerBlocks(design: Design, parent: BlockAt, blocks: readonly NewBlock[]): Edit {
  const statements = blocks.map((block) => writeBlock(design, block, parent));
  return insertStatements(parent, statements, parent.block.items.at(-1));
}

/** Sets or, for undefined, removes attributes of a block. */
export function withValues(at: BlockAt, values: WrittenValues): readonly Edit[] {
  const { block, declaration } = at;
  const isRemoved = (name: string): boolean => Object.hasOwn(values, name) && values[name] === undefined;
  const last = block.items.findLast((item) => item.kind === 'attribute' && !isRemoved(item.name.text));
  const missing: string[] = [];
  const edits = Object.entries(values).flatMap(([name, newText]): readonly Edit[] => {
    const own = attributeIn(block, name);
    if (newText === undefined) return own ? [removeStatement(declaration, own.span)] : [];
    if (own?.value) return [{ place: { declaration, span: own.value.span }, newText }];
    missing.push(attributeText(at, name, newText, last));
    return [];
  });
  // A removal can begin where the new attributes go, and then has to follow them.
  return missing.length > 0 ? [insertStatements(at, missing, last), ...edits] : edits;
}

/** Sets attributes in the `defaults` from which a block inherits. Undefined for an included file that has none. */
export function addDefault(design: Design, heir: BlockAt, values: WrittenValues): readonly Edit[] | undefined {
  const keyword = heir.block.keyword.text;
  const common = defaultsBeside(design, heir.declaration, keyword);
  if (common) return withValues(common, values);
  const inner = { keyword, label: undefined, attributes: values };
  const declarations = declarationsBeside(design, heir.declaration);
  const [defaults, settings] = [lastBlock(declarations, 'defaults'), lastBlock(declarations, 'cluster')];
  if (defaults) return [addInnerBlocks(design, defaults, [inner])];
  const added = { keyword: 'defaults', label: undefined, blocks: [inner] };
  return settings && [insertAfter(settings, linesOf(added, styleOf(design, settings, added), 0), true)];
}

/** Replaces the label of a block, in quotes if it had them. */
export function withLabel({ block, declaration }: BlockAt, text: string): Edit {
  const { label, header } = block;
  if (!label) return insertion(declaration, header.end, ` ${writeName(text)}`);
  return { place: { declaration, span: label.span }, newText: (label.quoted ? writeString : writeName)(text) };
}

/**
 * Adds a changed copy of a block, without its comments. It stays in the same file, because `defaults` only apply there, and
 * follows the last of its kind, because the order of the nodes gives them their numbers.
 */
export function addCopy(design: Design, original: BlockAt, changes: readonly Edit[]): Edit {
  const { block, declaration } = original;
  const comments = declaration.comments.map(({ span }) => removeStatement(declaration, span));
  const isChanged = ({ place: { span } }: Edit): boolean =>
    changes.some(({ place }) => place.span.start < span.end && span.start < place.span.end);
  // Only the comment itself goes where the white space before it is removed already.
  const removals = comments.map((edit, at) =>
    isChanged(edit) ? removal(declaration, declaration.comments[at]?.span ?? edit.place.span) : edit,
  );
  const copy =
    indentationOf(declaration.text, block.span.start) + editedText(declaration, block.span, [...changes, ...removals]);
  const lines = copy.split(/\r?\n/).map((line) => line.trimEnd());
  const isTop = declaration.blocks.includes(block);
  const neighbor = lastBlock(isTop ? declarationsBeside(design, declaration) : [], block.keyword.text) ?? original;
  return insertAfter(neighbor, lines, isSetApart(neighbor));
}

/** Gives new text the line breaks of its file. A declaration at the end of a file can have none to go by. */
export function inLineBreaksOf(design: Design, edits: readonly Edit[]): readonly Edit[] {
  return edits.map(({ place, newText }) => {
    const example = declarationsBeside(design, place.declaration).find(({ text }) => text.includes('\n'));
    return { place, newText: newText.replaceAll(/\r?\n/g, example ? lineBreakOf(example) : '\n') };
  });
}
