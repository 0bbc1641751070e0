/** Reports an attribute that its block does not have, and says what to write instead. */
import type { Fix } from '../../language/declaration';
import { blocks, blockSchema } from '../../language/schema/schema';
import type { BlockSchema } from '../../language/schema/types';
import type { Attribute, Block } from '../../language/tree';
import { capitalised, formatList, withArticle } from '../../util/text';
import { readValue } from './read-value';
import { createReporter, type Reporter } from './report';
import {
  adviceForAttribute,
  attributeElsewhere,
  attributeNamed,
  certainAttribute,
  certainBlock,
  isDependsOn,
  suggestAttribute,
  suggestRoleSetting,
} from './suggestions';

interface Advice {
  readonly hint: string;
  readonly fixes?: readonly Fix[];
}

/** Up to this number, the `cpus` of a node are more likely its sockets than its logical processors. */
const maxSockets = 8;

/** Checks whether a name certainly stands for `meant`, and its value fits there, apart from how it is written. */
function isCertain({ name, value }: Attribute, schema: BlockSchema, meant: string, { declaration }: Reporter): boolean {
  const attribute = schema.attributes[meant];
  if (!attribute || certainAttribute(name.text, schema) !== meant) return false;
  const reporter = createReporter(declaration);
  if (value) readValue(attribute, value, { name: meant, reporter, uses: [] });
  // A list does not fit where one value is expected, although each of its values can be offered.
  const isList = value?.kind === 'list';
  return reporter.findings.every(({ fixes }) => fixes.some(({ preferred }) => preferred || !isList));
}

function otherName(item: Attribute, block: Block, schema: BlockSchema, meant: string, reporter: Reporter): Advice {
  const { name, value } = item;
  // The value of `anti_affinity` is often the other role, which as a class would keep nothing apart.
  if (meant === 'anti_affinity_class_names' && !/class/i.test(name.text))
    return {
      hint: ` Did you mean ${meant}? It lists classes, not roles: give the same class to all roles that are to be kept apart.`,
      fixes: [reporter.replacement(`Change to ${meant}`, name.span, meant, false)],
    };
  const isFew = value?.kind === 'number' && value.value <= maxSockets;
  const mayBeSockets = block.keyword.text === 'node' && meant === 'processors' && isFew && /^cpus?$/i.test(name.text);
  const preferred = !mayBeSockets && isCertain(item, schema, meant, reporter);
  return {
    hint: ` Did you mean ${meant}?${mayBeSockets ? ' It counts logical processors, not sockets.' : ''}`,
    fixes: [reporter.replacement(`Change to ${meant}`, name.span, meant, preferred)],
  };
}

/** `vhdx = "…"` stands for the block `vhd "…"`. */
function blockWithPath({ name, value }: Attribute, block: Block, reporter: Reporter): Advice | undefined {
  const keyword = certainBlock(name.text, block.keyword.text);
  if (keyword === undefined || blockSchema(keyword)?.label.endsWith('path') !== true) return undefined;
  const hint = ` Write ${keyword} "PATH", without '='.`;
  if (value?.kind !== 'string' && value?.kind !== 'name') return { hint };
  const isLetter = keyword === 'volume' && /^[a-z]$/i.test(value.text);
  if (!isLetter && !/[:\\/]/.test(value.text)) return { hint };
  const span = { start: name.span.start, end: isLetter ? value.span.end : value.span.start };
  const newText = isLetter ? `${keyword} "${value.text}:"` : `${keyword} `;
  const hasComment = reporter.declaration.comments.some(
    (one) => span.start < one.span.end && one.span.start < span.end,
  );
  return { hint, fixes: hasComment ? [] : [reporter.replacement(`Change to ${keyword}`, span, newText)] };
}

/** Up to this number, the attributes of a block fit into a message. */
const maxListed = 10;

/** Maximum number of blocks to name as the place of an attribute. */
const maxPlaces = 4;

/** Says where a fact belongs that no attribute of this block is free for. */
function placeHint(name: string, keyword: string, schema: BlockSchema): string {
  const usual = adviceForAttribute(name, schema);
  if (usual) return usual.advice;
  const target = attributeNamed(name, blocks.tier);
  if (target !== undefined && /r[tp]o$/.test(target) && keyword !== 'tier') {
    const user = 'tier' in schema.attributes ? 'here' : 'in each group that has this target';
    return `Write tier NAME { ${target} = … } at the top of the file, and tier = NAME ${user}.`;
  }
  const taken = certainAttribute(name, schema);
  if (taken === 'protected_by') return 'List all its copies in protected_by = […].';
  if (taken !== undefined) return `It stands for ${taken}, which this block has already.`;
  if (keyword === 'group' && isDependsOn(name))
    return 'To start it after other roles, write starts_after = […]. Only its resources have dependencies.';
  if (keyword === 'virtual_machine' && suggestRoleSetting(name) !== undefined)
    return 'It is a setting of a role, and belongs in a group block around the virtual machine.';
  if (/^(?:friendly_?)?name$/i.test(name) && schema.label === 'name')
    return `Write the name after the keyword: ${keyword} NAME { … }.`;
  const elsewhere = attributeElsewhere(name, keyword);
  if (elsewhere) {
    const place = `${withArticle(formatList(elsewhere.keywords.slice(0, maxPlaces), 'or'))} block`;
    return elsewhere.attribute === name ? `Put it in ${place}.` : `Did you mean ${elsewhere.attribute} in ${place}?`;
  }
  const inner = certainBlock(name, keyword);
  if (inner !== undefined) return `Write it as ${withArticle(inner)} block, without '='.`;
  const attributes = Object.keys(schema.attributes);
  if (attributes.length === 0) return 'Keep it as a comment.';
  const choice = attributes.length <= maxListed ? formatList(attributes, 'or') : 'one from the language reference';
  return `Use ${choice}, or keep it as a comment.`;
}

/** Reports an attribute that is not in the schema of its block. */
export function reportUnknownAttribute(item: Attribute, block: Block, schema: BlockSchema, reporter: Reporter): void {
  const name = item.name.text;
  const given = new Set(block.items.flatMap((other) => (other.kind === 'attribute' ? [other.name.text] : [])));
  const meant = suggestAttribute(name, schema, given);
  const advice =
    meant === undefined ? blockWithPath(item, block, reporter) : otherName(item, block, schema, meant, reporter);
  const hint = advice?.hint ?? ` ${placeHint(name, block.keyword.text, schema)}`;
  const message = `${capitalised(withArticle(block.keyword.text))} has no attribute '${name}'.${hint}`;
  reporter.report('language/unknown-attribute', message, item.name.span, advice?.fixes);
}
