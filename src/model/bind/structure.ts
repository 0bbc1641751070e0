/** Checks which blocks a declaration has: their keywords, places and labels. */
import { attributeSchema, blockSchema, mayContain } from '../../language/schema/schema';
import { writeName } from '../../language/tokens';
import type { Block } from '../../language/tree';
import { capitalised, formatList, withArticle } from '../../util/text';
import type { Reporter } from './report';
import {
  certainBlock,
  declarationNaming,
  kindOfRole,
  misplacedResource,
  specialBlock,
  suggestBlock,
} from './suggestions';
import { isUnusedFact } from './unused-facts';
import { adviceForWord } from './usual-words';

/**
 * Checks that a block and its inner blocks are known, allowed in their place, and have the required label. Attributes
 * are checked when they are read.
 */
export function checkStructure(block: Block, parent: Block | undefined, reporter: Reporter): void {
  const keyword = block.keyword.text;
  const schema = blockSchema(keyword);
  if (!schema || !mayContain(parent?.keyword.text, keyword)) {
    if (!isUnusedFact(block, parent?.keyword.text)) reportUnknownBlock(block, parent, reporter);
    return;
  }
  checkLabel(block, parent?.keyword.text === 'defaults', reporter);
  let singles: Map<string, Block> | undefined;
  for (const inner of block.items) {
    if (inner.kind !== 'block') continue;
    checkStructure(inner, block, reporter);
    if (blockSchema(inner.keyword.text)?.single !== true) continue;
    singles ??= new Map();
    const first = singles.get(inner.keyword.text);
    if (first) reportSecond(inner, first, reporter);
    else singles.set(inner.keyword.text, inner);
  }
}

function reportSecond(block: Block, first: Block, reporter: Reporter): void {
  const place = { declaration: reporter.declaration, span: first.header };
  const message = `Only one ${block.keyword.text} block is allowed here. The first one is used.`;
  reporter.report('language/duplicate-name', message, block.header, [], [{ place, message: 'The first one is here.' }]);
}

function hasAttribute(keyword: string, name: string): boolean {
  const schema = blockSchema(keyword);
  return schema !== undefined && attributeSchema(schema, name) !== undefined;
}

function reportUnknownBlock(block: Block, parent: Block | undefined, reporter: Reporter): void {
  const keyword = block.keyword.text;
  const parentKeyword = parent?.keyword.text;
  const where = parentKeyword === undefined ? 'at the top of a file' : `inside ${withArticle(parentKeyword)}`;
  const what = blockSchema(keyword)
    ? `${capitalised(withArticle(keyword))} block is not allowed ${where}.`
    : `'${keyword}' is not a valid block ${where}.`;
  const advice =
    howToKeepParent(keyword, parent) ??
    howToListRoles(block, reporter.declaration.text) ??
    howToWrite(keyword, parentKeyword);
  // With a path, a volume is a part of a disk. With a name, it stands for the disk.
  const hasPath = keyword === 'volume' && !/^[^:\\/]+$/.test(block.label?.text ?? '');
  const meant = advice === undefined && !hasPath ? suggestBlock(keyword, parentKeyword) : undefined;
  if (meant === undefined) {
    reporter.report('language/unknown-block', `${what} ${advice ?? placeOf(keyword)}`, block.keyword.span);
    return;
  }
  const special = specialBlock(keyword, parentKeyword);
  const role = meant === 'virtual_machine' && !parent ? ' It is only clustered inside a group.' : '';
  const hint = special
    ? `Write ${withArticle(meant)} with ${special.attribute} = ${special.value}.`
    : `Did you mean ${meant}?${role}`;
  const fits = !block.label || blockSchema(meant)?.label !== 'none';
  // In a role, `disk D { storage = SAN }` declares the disk, which its resource cannot.
  const isMisplaced = block.items.some(
    (item) =>
      item.kind === 'attribute' && hasAttribute(keyword, item.name.text) && !hasAttribute(meant, item.name.text),
  );
  if (isMisplaced) {
    reporter.report('language/unknown-block', `${what} ${placeOf(keyword)}`, block.keyword.span);
    return;
  }
  const preferred = fits && certainBlock(keyword, parentKeyword) !== undefined;
  const fix = reporter.replacement(`Change to ${meant}`, block.keyword.span, meant, preferred);
  reporter.report('language/unknown-block', `${what} ${hint}`, block.keyword.span, [fix]);
}

/** Returns the advice for a block whose place states a fact, such as its site, that moving it alone would lose. */
function howToKeepParent(keyword: string, parent: Block | undefined): string | undefined {
  if (!parent?.label || certainBlock(keyword, parent.keyword.text) !== undefined) return undefined;
  const around = parent.keyword.text;
  const name = writeName(parent.label.text);
  if (declarationNaming(keyword, around) !== undefined) return `Put it at the top of a file, with ${around} = ${name}.`;
  const list = `${keyword}s`;
  if (mayContain(undefined, keyword) && blockSchema(around)?.attributes[list])
    return `Declare it at the top of a file, and list it here in ${list} = […].`;
  if (certainBlock(keyword, undefined) !== 'virtual_machine' || mayContain('group', around)) return undefined;
  return `Put it inside a group at the top of a file${around === 'node' ? `, with owner = ${name}` : ''}.`;
}

/** In `anti_affinity A, B`, the names are those of the roles, and not that of the rule. */
function howToListRoles({ keyword, body, span }: Block, text: string): string | undefined {
  const isRule = certainBlock(keyword.text, undefined) === 'affinity_rule';
  if (!isRule || body || text[span.end] !== ',') return undefined;
  return `Write affinity_rule NAME { kind = ${specialBlock(keyword.text, undefined)?.value ?? 'same_node'}  groups = […] }.`;
}

/** Returns the advice for a known word that needs more than another keyword. */
function howToWrite(keyword: string, parent: string | undefined): string | undefined {
  const role = parent === undefined ? kindOfRole(keyword) : undefined;
  if (role)
    return `A role is written as a group. For a complete one, type ${role.completion} on an empty line and accept the completion.`;
  if (certainBlock(keyword, parent) !== undefined) return undefined;
  const resource = misplacedResource(keyword, parent);
  if (resource === undefined) return adviceForWord(keyword, parent)?.advice;
  const place = parent === undefined ? 'inside a group' : `beside the ${parent}, in its group`;
  return resource === keyword ? `Put it ${place}.` : `Write ${withArticle(resource)} ${place}.`;
}

/** Describes where a block is allowed. `defaults` is left out, because it only describes blocks that are elsewhere. */
function placeOf(keyword: string): string {
  if (keyword === 'witness') return 'Write quorum { witness = … } inside the cluster.';
  if (keyword === 'replica')
    return 'Put it inside a disk or availability_group. For Hyper-V Replica, write replication.';
  const parents = [
    undefined,
    'cluster',
    'node',
    'disk',
    'group',
    'virtual_machine',
    'availability_group',
    'guest_cluster',
  ];
  const meant = blockSchema(keyword) ? keyword : parents.flatMap((parent) => certainBlock(keyword, parent) ?? [])[0];
  if (meant === undefined) return 'Use a block from the language reference, or keep it as a comment.';
  const outer = parents.filter((parent) => parent !== undefined).filter((parent) => mayContain(parent, meant));
  const places = [
    ...(mayContain(undefined, meant) ? ['at the top of a file'] : []),
    ...(outer.length > 0 ? [`inside ${withArticle(formatList(outer, 'or'))}`] : []),
  ].join(' or ');
  return meant === keyword ? `Put it ${places}.` : `Did you mean ${withArticle(meant)} ${places}?`;
}

const labels: Readonly<Record<string, string>> = {
  name: 'a name',
  path: 'a path in quotes',
  disk: 'the name of a disk',
  'storage or node': 'the name of a storage or node',
  file: 'the name of a file in quotes',
};

/** Checks the name of a block. Blocks inside `defaults` have none, because they apply to all blocks of their kind. */
function checkLabel(block: Block, isDefault: boolean, reporter: Reporter): void {
  const keyword = block.keyword.text;
  const schema = blockSchema(keyword);
  if (!schema || schema.label === 'optional path') return;
  const nameless = isDefault || schema.label === 'none';
  if (block.label && nameless) {
    const fix = reporter.replacement(
      'Remove the name',
      { start: block.keyword.span.end, end: block.label.span.end },
      '',
      // Without its name, a block in `defaults` applies to other elements too. A figure is rather a value.
      !isDefault && !/^\d/.test(block.label.text),
    );
    reporter.report(
      'language/syntax',
      `${capitalised(withArticle(keyword))} block cannot have a name.`,
      block.label.span,
      [fix],
    );
  }
  if (!block.label && !nameless) {
    reporter.report(
      'language/syntax',
      `Expected ${labels[schema.label] ?? 'a name'} after '${keyword}'.`,
      block.keyword.span,
    );
  }
  const wantsQuotes = schema.label === 'path' || schema.label === 'file';
  if (block.label && wantsQuotes && !block.label.quoted) {
    const fix = reporter.replacement('Put it in quotes', block.label.span, `"${block.label.text}"`);
    reporter.report('language/syntax', `Expected ${labels[schema.label] ?? ''} after '${keyword}'.`, block.label.span, [
      fix,
    ]);
  }
}
