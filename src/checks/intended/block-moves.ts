/** Fixes that move a block to where it is allowed, and write down what its old place said about it. */

import type { Declaration, Edit, Fix } from '../../language/declaration';
import { blockSchema, mayContain } from '../../language/schema/schema';
import { endOfLine, type Span, spanTouches } from '../../language/span';
import { writeName, writeString } from '../../language/tokens';
import type { Attribute, Block } from '../../language/tree';
import { truthOf } from '../../model/bind/read-value';
import {
  certainAttribute,
  certainBlock,
  declarationNaming,
  misplacedResource,
  suggestRoleSetting,
} from '../../model/bind/suggestions';
import { adviceForWord } from '../../model/bind/usual-words';
import type { Cluster } from '../../model/cluster';
import { memoize } from '../../util/memoize';
import { correctedSpelling } from '../../util/text';
import { endWithComments } from '../edits/groups';
import {
  commentsIn,
  deeperIndentation,
  editedText,
  indentationOf,
  insertStatements,
  isBlank,
  isOneLine,
  leadingComments,
  lineBreakOf,
  lineStartAt,
  removeKeepingComments,
  removeStatement,
  setAttribute,
  type BlockAt,
} from '../edits/text';
import { namesInValue } from '../queries/syntax';
import { insertBeside } from './beside';
import type { Nesting } from './misplaced';
import { dependOn, type NewResource } from './providers';

/** Returns the text of a block after some edits, with another indentation of its further lines. */
function reindented({ block, declaration }: BlockAt, indentation: string, edits: readonly Edit[] = []): string {
  const old = indentationOf(declaration.text, block.span.start);
  const written = editedText(declaration, block.span, edits);
  return written.replaceAll(new RegExp(`\n${old}(?![\r\n])`, 'g'), `\n${indentation}`);
}

function indentationOfBlock({ block, declaration }: BlockAt): string {
  return indentationOf(declaration.text, block.span.start);
}

/** Returns an attribute of a block of a kind, also if it is written with another word. */
function statedAttribute({ items }: Block, kind: string, name: string): Attribute | undefined {
  const schema = blockSchema(kind);
  const attributes = items.filter((item) => item.kind === 'attribute');
  return schema && attributes.find((item) => certainAttribute(item.name.text, schema) === name);
}

function roleText({ declaration }: BlockAt, name: string, indentation: string, items: readonly string[]): string {
  const lines = items.map((item) => deeperIndentation(indentation) + item);
  return [`group ${writeName(name)} {`, ...lines, `${indentation}}`].join(lineBreakOf(declaration));
}

function intoRole({ block, declaration }: BlockAt, name: string, newText: string, preferred = true): Fix {
  const edits = [{ place: { declaration, span: block.span }, newText }];
  return { title: `Put it into group ${writeName(name)}`, preferred, edits };
}

/** Puts a resource at the top of a file into a role of the same name. */
function inOwnRole(at: BlockAt): readonly Fix[] {
  const name = at.block.label?.text;
  if (name === undefined) return [];
  const indentation = indentationOfBlock(at);
  return [intoRole(at, name, roleText(at, name, indentation, [reindented(at, deeperIndentation(indentation))]))];
}

function isMachine({ keyword }: Block): boolean {
  return certainBlock(keyword.text, undefined) === 'virtual_machine';
}

/** Returns a role around a virtual machine, owned by its `host` or else by `node`. Undefined if the name is taken. */
function roleOfMachine({ groups }: Cluster, at: BlockAt, indentation: string, node?: string): string | undefined {
  const { block, declaration } = at;
  if (!block.label || groups.get(block.label.text.toLowerCase())) return undefined;
  const host = statedAttribute(block, 'virtual_machine', 'host');
  const owner = host?.value ? editedText(declaration, host.value.span, []) : node;
  const machine = reindented(at, deeperIndentation(indentation), [
    { place: { declaration, span: block.keyword.span }, newText: 'virtual_machine' },
    ...(host ? [removeKeepingComments(declaration, host.span)] : []),
  ]);
  const items = owner === undefined ? [machine] : [`owner = ${owner}`, machine];
  if (isOneLine(declaration.text, block.span)) return `group ${writeName(block.label.text)} { ${items.join('  ')} }`;
  return roleText(at, block.label.text, indentation, items);
}

/** Returns what a virtual machine says with an attribute such as `clustered = false`; undefined if it has none. */
export function statedClustering({ items }: Block): boolean | undefined {
  const attributes = items.filter((item) => item.kind === 'attribute');
  const value = attributes.find(
    ({ name }) => adviceForWord(name.text, 'virtual_machine')?.rewrite === 'clustered',
  )?.value;
  return value && 'text' in value ? truthOf(value.text) : undefined;
}

/** Administrators also call the owner of a role its host, so `vm A { host = … }` can still be meant as clustered. */
function isUnclusteredOnPurpose({ settings }: Cluster, block: Block): boolean {
  const isClustered = statedClustering(block);
  if (isClustered !== undefined) return !isClustered;
  if (statedAttribute(block, 'virtual_machine', 'configuration_path')) return true;
  const hasKeyword = correctedSpelling(block.keyword.text, ['virtual_machine']) !== undefined;
  const isController = settings?.values.domain_controllers?.some(({ key }) => key === block.label?.text.toLowerCase());
  return (hasKeyword || isController === true) && statedAttribute(block, 'virtual_machine', 'host') !== undefined;
}

/** Checks whether a virtual machine says that it is clustered, or has a setting that only a role can have. */
function isStatedAsRole(block: Block): boolean {
  const hasRoleSetting = block.items.some(
    (item) => item.kind === 'attribute' && suggestRoleSetting(item.name.text) !== undefined,
  );
  return statedClustering(block) ?? hasRoleSetting;
}

/** Returns the text of a virtual machine at the top of a file. `node`: the node in which it was written. */
function machineAtTop(cluster: Cluster, at: BlockAt, indentation: string, node?: string): string | undefined {
  if (!isUnclusteredOnPurpose(cluster, at.block)) return roleOfMachine(cluster, at, indentation, node);
  const lacksHost = node !== undefined && !statedAttribute(at.block, 'virtual_machine', 'host');
  return reindented(at, indentation, lacksHost ? [setAttribute(at, 'host', node)] : []);
}

/** Returns the fixes for `vm A` at the top of a file, which `renamings` would leave outside the cluster. */
export function machineFixes(cluster: Cluster, at: BlockAt, renamings: readonly Fix[]): readonly Fix[] | undefined {
  const { block, declaration } = at;
  if (!isMachine(block) || isUnclusteredOnPurpose(cluster, block)) return undefined;
  const others = renamings.map((fix) => ({ ...fix, preferred: false }));
  if (!block.label) return others;
  const role = roleOfMachine(cluster, at, indentationOfBlock(at));
  const isBroken = declaration.problems.some(({ span }) => spanTouches(block.span, span.start));
  return role === undefined || isBroken
    ? others
    : [intoRole(at, block.label.text, role, isStatedAsRole(block)), ...others];
}

function sharesIn(block: Block): readonly Block[] {
  if (certainBlock(block.keyword.text, 'group') === 'file_share') return [block];
  return block.items.flatMap((item) => (item.kind === 'block' ? sharesIn(item) : []));
}

/** Returns the last folder of a path that is written in place of the name of a share. */
function folderInLabel(share: Block): string | undefined {
  const label = share.label?.text ?? '';
  if (!/^[a-z]:/i.test(label) || statedAttribute(share, 'file_share', 'path')) return undefined;
  return label.split(/[:\\/]/).findLast((part) => part !== '');
}

/** Names the shares of a declaration after their folders. Their fixes are applied together, so all are named at once. */
const shareNamesIn = memoize(({ blocks }: Declaration): ReadonlyMap<Block, string> => {
  const shares = blocks.flatMap(sharesIn);
  const taken = new Set(shares.map(({ label }) => label?.text.toLowerCase()));
  const names = new Map<Block, string>();
  for (const share of shares) {
    const folder = folderInLabel(share);
    if (folder === undefined) continue;
    let name = folder;
    for (let number = 2; taken.has(name.toLowerCase()); number++) name = `${folder}-${number}`;
    taken.add(name.toLowerCase());
    names.set(share, name);
  }
  return names;
});

/** Makes `share "F:\Office"` a share named Office with this path. */
export function sharePathEdits(at: BlockAt): readonly Edit[] {
  const { block, declaration } = at;
  const { label } = block;
  const name = shareNamesIn(declaration).get(block);
  if (!label || name === undefined) return [];
  return [
    { place: { declaration, span: label.span }, newText: writeName(name) },
    setAttribute(at, 'path', writeString(label.text)),
  ];
}

/** A block, and its text in the new place. */
interface Move extends BlockAt {
  readonly text: string;
}

/** Each finding in a block has the fix for all of them, so their number is limited. */
const maxMoved = 200;

/** Returns the moves of the inner blocks for which `textOf` has a text. */
function movesIn({ block, declaration }: BlockAt, textOf: (inner: BlockAt) => string | undefined): readonly Move[] {
  if (block.items.length > maxMoved) return [];
  return block.items
    .filter((item) => item.kind === 'block')
    .flatMap((inner) => {
      const text = textOf({ block: inner, declaration });
      return text === undefined ? [] : { block: inner, declaration, text };
    });
}

/**
 * Moves blocks out of `parent`, in their order, if `own` is among them. Their keywords have fixes of their own there.
 * The comments above and after a block go with it, because they can mark a value as assumed or hide a finding.
 */
function movedOut(own: BlockAt, parent: BlockAt, title: string, moves: readonly Move[]): readonly Fix[] {
  const { declaration } = parent;
  if (!moves.some(({ block }) => block === own.block)) return [];
  const { text } = declaration;
  const spanOf = hasOwnLines(parent) ? spanWithComments : ({ block }: BlockAt): Span => block.span;
  const texts = moves.map((move) => {
    const { start, end } = spanOf(move);
    const above = text.slice(start, move.block.span.start).replaceAll(/\n[ \t]*/g, `\n${indentationOfBlock(parent)}`);
    return above + move.text + text.slice(move.block.span.end, end);
  });
  const removals = moves.map((move) => removeStatement(declaration, spanOf(move)));
  // A keyword without a name is more likely a part of a value, as in `tolerates = 1 site`.
  const preferred = moves.every(({ block }) => block.label !== undefined || block.body !== undefined);
  return [{ title, preferred, edits: [...removals, insertBeside(parent, texts)] }];
}

function spanWithComments(at: BlockAt): Span {
  const { block, declaration } = at;
  const above = hasOwnLines(at) ? leadingComments([], declaration, block) : undefined;
  const [first = block] = above ? commentsIn(declaration, above.span) : [];
  return { start: first.span.start, end: endWithComments(at) };
}

function hasOwnLines(at: BlockAt): boolean {
  const { text } = at.declaration;
  const { start } = at.block.span;
  const end = endWithComments(at);
  return (
    isBlank(text, { start: lineStartAt(text, start), end: start }) &&
    isBlank(text, { start: end, end: endOfLine(text, end) })
  );
}

/** The order in which resources come online. All others are services, which come last. */
const startOrder = [['physical_disk', 'storage_class', 'ip_address'], ['network_name']];

function startsBefore(first: string, second: string): boolean {
  const rankOf = (keyword: string): number => [...startOrder, [keyword]].findIndex((kinds) => kinds.includes(keyword));
  return rankOf(first) < rankOf(second);
}

/** Of two nested resources, the one that comes online later depends on the other. */
function outOfResource(cluster: Cluster, own: BlockAt, parent: BlockAt): readonly Fix[] {
  const around = parent.block.keyword.text;
  const resourceOf = ({ block: { keyword, label } }: BlockAt): readonly NewResource[] =>
    label ? [{ keyword: certainBlock(keyword.text, 'group') ?? '', name: label.text }] : [];
  const moves = movesIn(parent, (inner) => {
    const kind = misplacedResource(inner.block.keyword.text, around);
    if (kind === undefined) return undefined;
    const dependency = dependOn(cluster, inner, startsBefore(around, kind) ? resourceOf(parent) : []);
    // Two edits cannot both add the braces of a block. The fix of the keyword writes the path then.
    const path = dependency?.length === 0 || inner.block.body ? sharePathEdits(inner) : [];
    return dependency && reindented(inner, indentationOfBlock(parent), [...path, ...dependency]);
  });
  const providers = moves.flatMap(resourceOf).filter(({ keyword }) => startsBefore(keyword, around));
  const dependency = dependOn(cluster, parent, providers);
  if (!dependency) return [];
  const fixes = movedOut(own, parent, `Move it out of the ${around}`, moves);
  return fixes.map((fix) => ({ ...fix, edits: [...dependency, ...fix.edits] }));
}

function isDeclarationInCluster({ keyword: { text } }: Block): boolean {
  return certainBlock(text, 'cluster') === undefined && certainBlock(text, undefined) !== undefined;
}

function outOfCluster(cluster: Cluster, own: BlockAt, parent: BlockAt): readonly Fix[] {
  const indentation = indentationOfBlock(parent);
  const moves = movesIn(parent, (inner) => {
    if (!isDeclarationInCluster(inner.block)) return undefined;
    return isMachine(inner.block) ? machineAtTop(cluster, inner, indentation) : reindented(inner, indentation);
  });
  return movedOut(own, parent, 'Move the declarations out of the cluster', moves);
}

function outOfNode(cluster: Cluster, own: BlockAt, parent: BlockAt, name: string): readonly Fix[] {
  const moves = movesIn(parent, (inner) =>
    isMachine(inner.block) ? machineAtTop(cluster, inner, indentationOfBlock(parent), writeName(name)) : undefined,
  );
  const areClear = moves.every(({ block }) => isStatedAsRole(block) || isUnclusteredOnPurpose(cluster, block));
  const fixes = movedOut(own, parent, 'Move the virtual machines out of the node', moves);
  return fixes.map((fix) => ({ ...fix, preferred: fix.preferred && areClear }));
}

/** Moves blocks that can name their parent, as a storage names its site. One that names another is left to the user. */
function outOfNamed(own: BlockAt, parent: BlockAt, name: string): readonly Fix[] {
  const around = parent.block.keyword.text;
  const indentation = indentationOfBlock(parent);
  const moves = movesIn(parent, (inner) => {
    const kind = declarationNaming(inner.block.keyword.text, around);
    if (kind === undefined || !inner.block.label) return undefined;
    const stated = statedAttribute(inner.block, kind, around)?.value;
    if (!stated) return reindented(inner, indentation, [setAttribute(inner, around, writeName(name))]);
    const isSame = namesInValue(stated).join().toLowerCase() === name.toLowerCase();
    return isSame ? reindented(inner, indentation) : undefined;
  });
  return movedOut(own, parent, `Move the declarations out, with ${around} = ${writeName(name)}`, moves);
}

/** In a role or a scenario, the place of a network says nothing. Elsewhere it can say what is connected, so the user decides. */
function networkMoves({ networks }: Cluster, own: BlockAt, parent: BlockAt): readonly Fix[] {
  const { label, body } = own.block;
  const around = parent.block.keyword.text;
  if (!label || !body || networks.get(label.text.toLowerCase()) || adviceForWord('network', around)) return [];
  const move = { ...own, text: reindented(own, indentationOfBlock(parent)) };
  const preferred = around === 'group' || around === 'scenario';
  return movedOut(own, parent, `Move it out of the ${around}`, [move]).map((fix) => ({ ...fix, preferred }));
}

/** Returns the virtual machines of the role around a block, or else those of the design. */
function machinesAround({ virtualMachines }: Cluster, parent: BlockAt | undefined): readonly BlockAt[] {
  if (!parent) return virtualMachines.all;
  const { block, declaration } = parent;
  if (block.keyword.text !== 'group') return [];
  return block.items.flatMap((item) => (item.kind === 'block' && isMachine(item) ? { block: item, declaration } : []));
}

/** Moves a part of a virtual machine, such as a `vhd`, into the only one that it can belong to. */
function intoOnlyMachine(cluster: Cluster, own: BlockAt, parent: BlockAt | undefined): readonly Fix[] {
  const { block, declaration } = own;
  const [machine, other] = machinesAround(cluster, parent);
  if (!machine?.block.label || other || !block.label) return [];
  const end = hasOwnLines(own) ? endWithComments(own) : block.span.end;
  const text = reindented(own, '') + declaration.text.slice(block.span.end, end);
  const edits = [
    insertStatements(machine, [text], machine.block.items.at(-1)),
    removeStatement(declaration, { start: block.span.start, end }),
  ];
  const title = `Move it into virtual_machine ${writeName(machine.block.label.text)}`;
  return [{ title, preferred: machine.declaration === declaration, edits }];
}

/** Returns the fixes for a block that is known in another place; undefined if it is not. */
export function blockMoves(cluster: Cluster, [own, parent, outer]: Nesting): readonly Fix[] | undefined {
  const keyword = own.block.keyword.text;
  const around = parent?.block.keyword.text;
  const isResource = misplacedResource(keyword, around) !== undefined;
  if (!isResource && mayContain('virtual_machine', keyword)) return intoOnlyMachine(cluster, own, parent);
  if (!parent) return isResource ? inOwnRole(own) : undefined;
  if (outer)
    return isResource && outer.block.keyword.text === 'group' ? outOfResource(cluster, own, parent) : undefined;
  if (around === 'cluster' && isDeclarationInCluster(own.block)) return outOfCluster(cluster, own, parent);
  const name = parent.block.label?.text;
  if (name === undefined) return undefined;
  if (around === 'node' && isMachine(own.block)) return outOfNode(cluster, own, parent, name);
  if (declarationNaming(keyword, around) !== undefined) return outOfNamed(own, parent, name);
  return keyword === 'network' ? networkMoves(cluster, own, parent) : undefined;
}
