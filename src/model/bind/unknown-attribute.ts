/** Reports an attribute that its block does not have, and says what to write instead. */
import type { Fix } from '../../language/declaration';
import { blockSchema } from '../../language/schema/schema';
import type { BlockSchema } from '../../language/schema/types';
import type { Attribute, Block } from '../../language/tree';
import { capitalised, withArticle } from '../../util/text';
import { readValue } from './read-value';
import { createReporter, type Reporter } from './report';
import {
  certainAttribute,
  certainBlock,
  isDependsOn,
  suggestAttribute,
  suggestInnerBlock,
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

function placeHint(name: string, block: Block, schema: BlockSchema): string {
  if ('tier' in schema.attributes && /^(?:disaster_)?r[tp]o$/i.test(name))
    return ` Write tier NAME { ${name.toLowerCase()} = … } at the top of the file, and tier = NAME here.`;
  if ('destination' in schema.attributes && /^(?:vms|roles|groups|members|protects|source)$/i.test(name))
    return ' Write protected_by = […] in the roles that it copies, or in defaults.';
  if (certainAttribute(name, schema) === 'protected_by') return ' List all its copies in protected_by = […].';
  if (block.keyword.text === 'application' && name === 'protected_by') return ' Write it in the roles that it needs.';
  if (block.keyword.text === 'group' && isDependsOn(name))
    return ' To start it after other roles, write starts_after = […]. Only its resources have dependencies.';
  if (block.keyword.text === 'node' && /sockets$/i.test(name))
    return ' Write the cores of all sockets together as cores, or the logical processors as processors.';
  if (block.keyword.text === 'cluster' && /^domain$/i.test(name))
    return ' The name of the domain is not needed. To say what the cluster depends on, write domain_controllers = […].';
  if (block.keyword.text === 'virtual_machine' && /^auto_?start$/i.test(name))
    return ' The cluster starts a virtual machine in a group block by itself, unless the group has priority = no_auto_start.';
  if (block.keyword.text === 'virtual_machine' && /^(?:clustered|highly_?available)$/i.test(name))
    return ' It is clustered if it is inside a group block.';
  if (block.keyword.text === 'group' && /^possible_?owners?$/i.test(name))
    return ' Write possible_owners = […] in one of its resources.';
  if (/^ip(?:_?address)?$/i.test(name))
    return block.keyword.text === 'group'
      ? ' Write ip_address NAME { address = "…" }.'
      : ' Only the addresses of roles are needed, as ip_address blocks in their groups.';
  const inner = suggestInnerBlock(name, schema);
  if (inner !== undefined) return ` Put it in a ${inner} block.`;
  if (block.keyword.text === 'quorum') return ' Name the disk, file share or account with witness = ….';
  const isOfRole = block.keyword.text === 'virtual_machine' && suggestRoleSetting(name) !== undefined;
  return isOfRole ? ' It is a setting of a role, and belongs in a group block around the virtual machine.' : '';
}

/** Reports an attribute that is not in the schema of its block. */
export function reportUnknownAttribute(item: Attribute, block: Block, schema: BlockSchema, reporter: Reporter): void {
  const name = item.name.text;
  const given = new Set(block.items.flatMap((other) => (other.kind === 'attribute' ? [other.name.text] : [])));
  const meant = suggestAttribute(name, schema, given);
  const advice =
    meant === undefined ? blockWithPath(item, block, reporter) : otherName(item, block, schema, meant, reporter);
  const hint = advice?.hint ?? placeHint(name, block, schema);
  const message = `${capitalised(withArticle(block.keyword.text))} has no attribute '${name}'.${hint}`;
  reporter.report('language/unknown-attribute', message, item.name.span, advice?.fixes);
}
