/** Reports an attribute that its block does not have, and says what to write instead. */
import type { Fix } from '../../language/declaration';
import { blocks, blockSchema } from '../../language/schema/schema';
import type { BlockSchema } from '../../language/schema/types';
import { sizeUnits, writeSize } from '../../language/schema/units';
import type { Attribute, Block } from '../../language/tree';
import { capitalised, formatList, withArticle } from '../../util/text';
import { readValue, truthOf } from './read-value';
import { figuresIn } from './readings';
import { createReporter, type Reporter } from './report';
import {
  adviceForAttribute,
  attributeByValue,
  attributeElsewhere,
  attributeNamed,
  certainAttribute,
  certainBlock,
  isDependsOn,
  longerOrShorterWords,
  suggestAttribute,
  suggestRoleSetting,
} from './suggestions';
import { isUnusedFact } from './unused-facts';
import { witnessNameAdvice } from './usual-words';
import { windowsTime } from './windows-units';

interface Advice {
  readonly hint: string;
  readonly fixes?: readonly Fix[];
}

/** Returns the size in `MemoryMB = 512`, whose unit is in the name. */
function sizeWithUnitOfName({ name, value }: Attribute): string | undefined {
  const unit = /(?:[mgt]b|bytes)$/i.exec(name.text)?.[0].toUpperCase();
  if (unit === undefined || value?.kind !== 'number' || value.unit !== undefined || value.isAmbiguous) return undefined;
  if (unit !== 'BYTES') return value.text + unit;
  return value.value % sizeUnits.MB === 0 ? writeSize(value.value) : undefined;
}

/** Returns the fixes that change the name to `meant`. If the value does not fit there, each also chooses a value. */
function renamings(
  item: Attribute,
  schema: BlockSchema,
  meant: string,
  isCertain: boolean,
  reporter: Reporter,
): readonly Fix[] {
  const { name, value } = item;
  const attribute = schema.attributes[meant];
  const renaming = reporter.replacement(`Change to ${meant}`, name.span, meant, isCertain);
  if (!attribute || !value) return [renaming];
  const withValue = (newText: string, preferred: boolean): Fix => ({
    title: `Write ${meant} = ${newText}`,
    preferred,
    edits: [...renaming.edits, { place: { declaration: reporter.declaration, span: value.span }, newText }],
  });
  const withUnit = attribute.type === 'size' ? sizeWithUnitOfName(item) : windowsTime(item, attribute, reporter)?.text;
  if (withUnit !== undefined) return [withValue(withUnit, isCertain)];
  const trial = createReporter(reporter.declaration);
  readValue(attribute, value, { name: meant, reporter: trial, uses: [] });
  const misfit = trial.findings.find(({ fixes }) => !fixes.some(({ preferred }) => preferred));
  if (!misfit) return [renaming];
  // A choice among the parts of a list or of a range would lose the others.
  const hasParts = !('text' in value) || figuresIn(value.text).length > 1;
  const choices = hasParts
    ? []
    : misfit.fixes.flatMap(({ edits }) => edits.map(({ newText }) => withValue(newText, false)));
  return choices.length > 0 ? choices : [{ ...renaming, preferred: false }];
}

function otherName(item: Attribute, block: Block, schema: BlockSchema, meant: string, reporter: Reporter): Advice {
  const { name, value } = item;
  // The value of `anti_affinity` is often the other role, which as a class would keep nothing apart.
  if (meant === 'anti_affinity_class_names' && !/class/i.test(name.text))
    return {
      hint: ` Did you mean ${meant}? It lists classes, not roles: give the same class to all roles that are to be kept apart.`,
      fixes: [reporter.replacement(`Change to ${meant}`, name.span, meant, false)],
    };
  if (meant === 'auto_failback' && value?.kind === 'string' && figuresIn(value.text).length > 1)
    return { hint: ' Write auto_failback = true, and whole hours as failback_window_start and failback_window_end.' };
  const mayBeSockets = block.keyword.text === 'node' && meant === 'processors' && /cpu/i.test(name.text);
  if (mayBeSockets) {
    const free = ['processors', 'cores'].filter(
      (word) => !block.items.some((other) => other.kind === 'attribute' && other.name.text === word),
    );
    return {
      hint: ' Write processors for its logical processors, or cores for the cores of all sockets.',
      fixes: free.flatMap((word) => renamings(item, schema, word, false, reporter)),
    };
  }
  const isCertain = certainAttribute(name.text, schema) === meant;
  return { hint: ` Did you mean ${meant}?`, fixes: renamings(item, schema, meant, isCertain, reporter) };
}

/** `vhdx = "…"` stands for the block `vhd "…"`. */
function blockWithPath({ name, value }: Attribute, block: Block, reporter: Reporter): Advice | undefined {
  const keyword = certainBlock(name.text, block.keyword.text);
  if (keyword === undefined || blockSchema(keyword)?.label.endsWith('path') !== true) return undefined;
  const hint = ` Write ${keyword} "PATH", without '='.`;
  if (value?.kind === 'number' && keyword === 'vhd') return undefined;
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
function placeHint(
  { name: { text: name }, value }: Attribute,
  keyword: string,
  schema: BlockSchema,
): string | undefined {
  const usual = adviceForAttribute(name, schema);
  if (usual) return usual.advice;
  const target = attributeNamed(name, blocks.tier);
  if (target !== undefined && /r[tp]o$/.test(target) && keyword !== 'tier') {
    const user = 'tier' in schema.attributes ? 'here' : 'in each group that has this target';
    const targets = target === 'rto' ? 'rto = …' : `rto = …  ${target} = …`;
    const isOfReplica = target === 'rpo' && (keyword === 'disk' || keyword === 'replica');
    const lag = isOfReplica ? ' What an asynchronous replica can lose is the lag in its replica block.' : '';
    return `Write tier NAME { ${targets} } at the top of the file, and tier = NAME ${user}.${lag}`;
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
  const elsewhere = attributeElsewhere(name, keyword, value && 'text' in value ? value.text : '');
  if (elsewhere) {
    const place = `${withArticle(formatList(elsewhere.keywords.slice(0, maxPlaces), 'or'))} block`;
    const hint =
      elsewhere.attribute === name ? `Put it in ${place}.` : `Did you mean ${elsewhere.attribute} in ${place}?`;
    const longer = Object.keys(schema.attributes).filter((own) => own.endsWith(`_${name.toLowerCase()}`));
    return longer.length > 0 ? `${hint} This block has ${formatList(longer)}.` : hint;
  }
  const inner = certainBlock(name, keyword);
  return inner === undefined ? undefined : `Write it as ${withArticle(inner)} block, without '='.`;
}

/** Maximum number of similar attributes to name. */
const maxNearest = 3;

/** Names the attributes or inner blocks whose name is a longer or shorter form of the unknown one. */
function nearestAttributes(
  item: Attribute,
  keyword: string,
  schema: BlockSchema,
  given: ReadonlySet<string>,
  reporter: Reporter,
): Advice {
  const attributes = Object.keys(schema.attributes);
  const free = attributes.filter((name) => !given.has(name));
  if (free.length === 0) return { hint: ' Keep it as a comment.' };
  const reference = `'hacluster explain ${keyword}' lists all attributes.`;
  const similar = longerOrShorterWords(item.name.text, free)
    .toSorted((left, right) => left.length - right.length)
    .slice(0, maxNearest);
  if (similar.length > 0)
    return {
      hint: ` Did you mean ${formatList(similar, 'or')}? ${reference}`,
      fixes: similar.flatMap((meant) => renamings(item, schema, meant, false, reporter).slice(0, 2)),
    };
  const inner = longerOrShorterWords(item.name.text, schema.blocks ?? []).slice(0, maxNearest);
  if (inner.length > 0) return { hint: ` Did you mean ${withArticle(formatList(inner, 'or'))} block? ${reference}` };
  if (attributes.length <= maxListed) return { hint: ` Use ${formatList(attributes, 'or')}, or keep it as a comment.` };
  return { hint: ` ${reference}` };
}

/** `cloud_witness = true` does not say where the witness is, so no other name for the attribute would help. */
function switchedWitness({ name, value }: Attribute): Advice | undefined {
  const isOn = value && 'text' in value ? truthOf(value.text) : undefined;
  if (isOn === undefined || attributeNamed(name.text, blocks.quorum) !== 'witness') return undefined;
  return { hint: isOn ? ` ${witnessNameAdvice}` : ' Leave it out: a cluster only has the witness that it names.' };
}

/** Reports an attribute that is not in the schema of its block, unless it cannot change any answer. */
export function reportUnknownAttribute(item: Attribute, block: Block, schema: BlockSchema, reporter: Reporter): void {
  if (isUnusedFact(item, block.keyword.text)) return;
  const name = item.name.text;
  const given = new Set(block.items.flatMap((other) => (other.kind === 'attribute' ? [other.name.text] : [])));
  const byValue = item.value && 'text' in item.value ? attributeByValue(name, item.value.text, schema) : undefined;
  const meant = byValue === undefined || given.has(byValue) ? suggestAttribute(name, schema, given) : byValue;
  const keyword = block.keyword.text;
  const inOtherPlace = (): Advice => {
    const hint = placeHint(item, keyword, schema);
    return hint === undefined ? nearestAttributes(item, keyword, schema, given, reporter) : { hint: ` ${hint}` };
  };
  const { hint, fixes } =
    switchedWitness(item) ??
    (meant === undefined
      ? (blockWithPath(item, block, reporter) ?? inOtherPlace())
      : otherName(item, block, schema, meant, reporter));
  const message = `${capitalised(withArticle(keyword))} has no attribute '${name}'.${hint}`;
  reporter.report('language/unknown-attribute', message, item.name.span, fixes);
}
