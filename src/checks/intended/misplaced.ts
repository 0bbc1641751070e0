/** Fixes that move an attribute or a witness to the block that it belongs in. */

import type { Declaration, Edit, Fix } from '../../language/declaration';
import { quorumModels } from '../../language/schema/cluster';
import { blockSchema, mayContain } from '../../language/schema/schema';
import type { Span } from '../../language/span';
import { spellingKey, vocabularyOfValues } from '../../language/spelling/vocabulary';
import { writeName } from '../../language/tokens';
import type { Attribute, Block, Value } from '../../language/tree';
import { readValue } from '../../model/bind/read-value';
import { createReporter, type ReferenceUse } from '../../model/bind/report';
import { attributeNamed, certainAttribute, isDependsOn, isWordForBlock } from '../../model/bind/suggestions';
import type { Cluster } from '../../model/cluster';
import {
  attributeIn,
  attributeText,
  containsComment,
  insertStatements,
  removeStatement,
  type BlockAt,
} from '../edits/text';
import { firstNamed } from '../queries/names';
import { witnessKindOfWord } from '../queries/quorum';
import { namesInValue } from '../queries/syntax';

/** A block with those around it, the innermost first. */
export type Nesting = readonly [BlockAt, ...BlockAt[]];

function innerBlocks({ block, declaration }: BlockAt): readonly BlockAt[] {
  return block.items.flatMap((item) =>
    item.kind === 'block' && mayContain(block.keyword.text, item.keyword.text) ? { block: item, declaration } : [],
  );
}

/** Returns the declarations that a block describes further: the storage of a disk, and the disk of a resource. */
function relatedBlocks(cluster: Cluster, { block }: BlockAt): readonly BlockAt[] {
  const disk = cluster.disks.get(block.label?.text.toLowerCase());
  const isDisk = block.keyword.text === 'disk';
  const related = isDisk ? cluster.storages.get(disk?.values.storage?.key) : disk;
  return related && (isDisk || blockSchema(block.keyword.text)?.label === 'disk') ? [related] : [];
}

/** Returns the blocks that an attribute may have been meant for, the nearest first. Those in one list are equally near. */
function neighbors(cluster: Cluster, [own, ...around]: Nesting): readonly (readonly BlockAt[])[] {
  const inner = innerBlocks(own);
  // In a guest cluster, the settings of the cluster around it are not meant.
  const isGuest = (around.at(-1) ?? own).block.keyword.text === 'guest_cluster';
  const settings = cluster.settings && !isGuest ? [cluster.settings] : [];
  return [
    inner,
    ...around.flatMap((outer) => [[outer], innerBlocks(outer).filter(({ block }) => block !== own.block)]),
    inner.flatMap(innerBlocks),
    relatedBlocks(cluster, own),
    settings,
    settings.flatMap(innerBlocks),
  ];
}

/** Where an attribute belongs: in a block, or in a `quorum` block that this one still lacks. */
interface Target {
  readonly at: BlockAt;
  readonly name: string;
  readonly isNewQuorum: boolean;
}

function targetIn(at: BlockAt, written: string): readonly Target[] {
  const { keyword } = at.block;
  const lacksQuorum = mayContain(keyword.text, 'quorum') && !innerBlocks(at).some(({ block }) => isQuorum(block));
  return [keyword.text, ...(lacksQuorum ? ['quorum'] : [])].flatMap((kind, index) => {
    const schema = blockSchema(kind);
    const name = schema && attributeNamed(written, schema);
    return name === undefined ? [] : { at, name, isNewQuorum: index > 0 };
  });
}

function isQuorum({ keyword }: Block): boolean {
  return keyword.text === 'quorum';
}

function describeTarget({ at: { block }, isNewQuorum }: Target): string {
  if (isNewQuorum) return 'a quorum block';
  return block.label ? `${block.keyword.text} ${writeName(block.label.text)}` : `the ${block.keyword.text} block`;
}

/** Text that is to become an attribute elsewhere. `rest`: what follows the name, such as `= 4GB`. */
interface Misplaced {
  readonly span: Span;
  readonly name: string;
  readonly rest: string;
  readonly value: Value;
}

/** Checks whether the target can have the value, apart from a spelling that has a fix of its own. */
function accepts(cluster: Cluster, declaration: Declaration, { at, name, isNewQuorum }: Target, value: Value): boolean {
  const schema = blockSchema(isNewQuorum ? 'quorum' : at.block.keyword.text)?.attributes[name];
  if (!schema) return false;
  if (schema.type === 'witness' && value.kind === 'name')
    return cluster.disks.get(value.text.toLowerCase()) !== undefined;
  const reporter = createReporter(declaration);
  const uses: ReferenceUse[] = [];
  readValue(schema, value, { name, reporter, uses });
  // The nodes of a guest cluster are virtual machines.
  const isDeclared = ({ namespaces, ref }: ReferenceUse): boolean =>
    [...namespaces, 'virtual_machine' as const].some((kind) => firstNamed(cluster, kind, ref.key));
  return reporter.findings.every(({ fixes }) => fixes.some(({ preferred }) => preferred)) && uses.every(isDeclared);
}

function moveEdits({ declaration, block }: BlockAt, { span, rest }: Misplaced, target: Target): readonly Edit[] {
  const { at, name, isNewQuorum } = target;
  const newQuorum = `quorum { ${name} ${rest} }`;
  if (isNewQuorum && at.block === block) return [{ place: { declaration, span }, newText: newQuorum }];
  const last = at.block.items.findLast((item) => item.kind === 'attribute');
  const text = isNewQuorum
    ? newQuorum
    : rest.startsWith('=')
      ? attributeText(at, name, rest.slice(1).trim(), last)
      : `${name} ${rest}`;
  return [removeStatement(declaration, span), insertStatements(at, [text], last)];
}

/** Checks whether a block has an attribute already, also under another name. */
function statesAttribute({ keyword, items }: Block, name: string, { span }: Misplaced): boolean {
  const schema = blockSchema(keyword.text);
  const others = items.filter((item) => item.kind === 'attribute').filter((item) => item.span !== span);
  return others.some(({ name: { text } }) => text === name || (schema && certainAttribute(text, schema) === name));
}

const maxTargets = 5;

/** The resources that a role exists for. */
const mainResources: ReadonlySet<string> = new Set([
  'virtual_machine',
  'file_server',
  'resource',
  'generic_service',
  'generic_application',
  'generic_script',
]);

/** The blocks in which a property of the cluster is understood as just that. A storage has a witness and a preferred site of its own. */
const partsOfCluster: ReadonlySet<string> = new Set([
  'cluster',
  'guest_cluster',
  'quorum',
  'witness',
  'node',
  'network',
]);

/** Checks whether a value can mean something else in its new place, as the `growth` of a disk does in the cluster. */
function changesMeaning({ disks }: Cluster, nesting: Nesting, { at: { block }, name, isNewQuorum }: Target): boolean {
  if (nesting.some((around) => around.block === block)) return false;
  const keyword = block.keyword.text;
  const from = nesting[0].block.keyword.text;
  if (keyword === 'storage')
    return disks.all.filter(({ values }) => values.storage?.key === block.label?.text.toLowerCase()).length > 1;
  if (keyword !== 'cluster' && keyword !== 'quorum') return false;
  if (!partsOfCluster.has(from)) return true;
  if (isNewQuorum || keyword === 'quorum') return false;
  // Windows has these only once for each cluster.
  const isClusterProperty = blockSchema(keyword)?.attributes[name]?.property !== undefined;
  return !isClusterProperty && !(name === 'version' && from === 'node');
}

/** A value that is there already is never replaced. If several blocks are equally near, no fix is preferred. */
function moveFixes(cluster: Cluster, nesting: Nesting, misplaced: Misplaced): readonly Fix[] {
  const [own] = nesting;
  const nearest = [[own], ...neighbors(cluster, nesting)]
    .map((blocks) => blocks.flatMap((at) => targetIn(at, misplaced.name)))
    .find((targets) => targets.length > 0);
  const { value } = misplaced;
  // After the move, `witness = cloud` still needs the name of the witness.
  const lacksName = ({ name }: Target): boolean =>
    name === 'witness' && value.kind === 'name' && witnessKindOfWord(value.text) !== undefined;
  const free = (nearest ?? [])
    .filter(({ at, name, isNewQuorum }) => isNewQuorum || !statesAttribute(at.block, name, misplaced))
    .filter((target) => lacksName(target) || accepts(cluster, own.declaration, target, value));
  return free.slice(0, maxTargets).map((target) => ({
    title: `Move ${target.name} to ${describeTarget(target)}`,
    preferred: free.length === 1 && !lacksName(target) && !changesMeaning(cluster, nesting, target),
    edits: moveEdits(own, misplaced, target),
  }));
}

/** `quorum = NodeMajority` names a model. Anything else after `quorum` is a witness, and so is a disk with such a name. */
function asQuorumAttribute({ disks }: Cluster, { text }: Declaration, span: Span, value: Value): Misplaced {
  const word = 'text' in value ? value.text : '';
  const namesWitness = disks.get(word.toLowerCase()) !== undefined || witnessKindOfWord(word) !== undefined;
  const model = namesWitness ? undefined : vocabularyOfValues(quorumModels).get(spellingKey(word));
  if (model === undefined)
    return { span, name: 'witness', rest: `= ${text.slice(value.span.start, value.span.end)}`, value };
  return { span, name: 'model', rest: `= ${model}`, value: { kind: 'name', span: value.span, text: model } };
}

/**
 * Returns the fixes for a `depends_on` of a role that names another role or one of its resources, which no resource can
 * depend on. Undefined for any other attribute. A start order is weaker than a dependency, so the user decides.
 */
function startOrderFixes(cluster: Cluster, at: BlockAt, { name, value, span }: Attribute): readonly Fix[] | undefined {
  const { block, declaration } = at;
  if (block.keyword.text !== 'group' || !value || !isDependsOn(name.text)) return undefined;
  const own = block.label?.text.toLowerCase();
  const names = namesInValue(value).map((one) => one.toLowerCase());
  const others = names.flatMap((key) => {
    const role = cluster.groups.get(cluster.resources.get(key)?.group ?? key);
    return role && role.key !== own ? writeName(role.name) : [];
  });
  if (others.length === 0) return undefined;
  if (others.length < names.length || value.kind === 'or' || attributeIn(block, 'starts_after')) return [];
  const newText = `starts_after = [${[...new Set(others)].join(', ')}]`;
  const edits = [{ place: { declaration, span }, newText }];
  return containsComment(declaration, span) ? [] : [{ title: `Change to ${newText}`, preferred: false, edits }];
}

/** Returns the fixes for an attribute that its block does not have. None if it is only another word for one that it has. */
export function attributeMoves(cluster: Cluster, nesting: Nesting, attribute: Attribute): readonly Fix[] {
  const [{ block, declaration }] = nesting;
  const { name, key, value, span } = attribute;
  const schema = blockSchema(block.keyword.text);
  if (!value || !schema || schema.statements || attributeNamed(name.text, schema) !== undefined) return [];
  if (containsComment(declaration, { start: span.start, end: value.span.start })) return [];
  const startOrder = startOrderFixes(cluster, nesting[0], attribute);
  if (startOrder) return startOrder;
  const textOf = ({ start, end }: Span): string => declaration.text.slice(start, end);
  if (name.text.toLowerCase() === 'quorum')
    return moveFixes(cluster, nesting, asQuorumAttribute(cluster, declaration, span, value));
  const rest = `${key ? `${textOf(key.span)} ` : ''}= ${textOf(value.span)}`;
  return moveFixes(cluster, nesting, { span, name: name.text, rest, value });
}

/**
 * Returns the fixes for the possible owners of a role. Those of any resource restrict the whole role, but an address
 * can be one of several, and an availability group has those of its replicas.
 */
export function possibleOwnersMoves(cluster: Cluster, [role]: Nesting, { value, span }: Attribute): readonly Fix[] {
  const { declaration } = role;
  if (!value || containsComment(declaration, span)) return [];
  const name = 'possible_owners';
  const misplaced = { span, name, rest: `= ${declaration.text.slice(value.span.start, value.span.end)}`, value };
  const targets = innerBlocks(role).flatMap((at) => targetIn(at, name));
  if (targets.some(({ at }) => statesAttribute(at.block, name, misplaced))) return [];
  const keywordOf = ({ at }: Target): string => at.block.keyword.text;
  const restricting = targets.filter((target) => !['ip_address', 'availability_group'].includes(keywordOf(target)));
  const main = restricting.findLast((target) => mainResources.has(keywordOf(target))) ?? restricting.at(-1);
  if (!main || !accepts(cluster, declaration, main, value)) return [];
  return [
    { title: `Move ${name} to ${describeTarget(main)}`, preferred: true, edits: moveEdits(role, misplaced, main) },
  ];
}

/** A word on the same line that is neither an attribute nor a block may be the rest of the label. */
function isFollowedByUnknownWord({ block: { span }, declaration }: BlockAt, parent: BlockAt | undefined): boolean {
  const nextWord = span.end + declaration.text.slice(span.end).search(/[^ \t]|$/);
  if (nextWord === span.end) return false;
  const next = parent?.block.items.find((item) => item.span.start === nextWord);
  if (next?.kind === 'block' && !isWordForBlock(next.keyword.text)) return true;
  return declaration.problems.some((problem) => problem.span.start === nextWord);
}

/** Returns the fixes for `witness "\\FS\Witness"` or `quorum Disk1`, which have the form of a block. */
export function witnessMoves(cluster: Cluster, [{ block, declaration }, ...around]: Nesting): readonly Fix[] {
  const { label, span } = block;
  if (!label || block.items.length > 0 || isFollowedByUnknownWord({ block, declaration }, around[0])) return [];
  const value: Value = { kind: label.quoted ? 'string' : 'name', text: label.text, span: label.span };
  const misplaced = asQuorumAttribute(cluster, declaration, span, value);
  const [parent, ...outer] = around;
  if (!parent) return isQuorum(block) ? [] : moveFixes(cluster, [{ block, declaration }], misplaced);
  // The block itself is not the quorum block that the witness goes to.
  const items = parent.block.items.filter((item) => item !== block);
  return moveFixes(cluster, [{ block: { ...parent.block, items }, declaration }, ...outer], misplaced);
}
