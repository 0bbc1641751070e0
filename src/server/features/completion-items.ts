import { CompletionItemKind } from 'vscode-languageserver';
import { blockSchema, topKeywords } from '../../language/schema/schema';
import type { AttributeSchema, BlockSchema } from '../../language/schema/types';
import type { Cluster } from '../../model/cluster';
import { describeRange, describeType } from '../../language/reference/describe';
import { blockOfDesign, machineProposal } from './completion-blocks';
import { inRelease } from './completion-item';
import type { Proposal } from './completion-item';
import type { Frame } from './completion-place';

const ranks = { required: 1, attribute: 3, block: 6 } as const;

/** Snippets for the value of an attribute, by type. `#` is replaced by the number of the placeholder. */
const starts: Readonly<Partial<Record<AttributeSchema['type'], string>>> = {
  string: '"${#}"',
  path: '"${#}"',
  strings: '["${#}"]',
  references: '[${#}]',
};

function valueStart(schema: AttributeSchema, number: string): string {
  return (starts[schema.type] ?? '${#}').replace('#', number);
}

function attributeProposal(name: string, schema: AttributeSchema, nameOnly: boolean): Proposal {
  const key = schema.keyed === undefined ? '' : ` \${1:${schema.keyed}}`;
  const value = valueStart(schema, schema.keyed === undefined ? '1' : '2');
  const range = describeRange(schema);
  return {
    label: name,
    kind: CompletionItemKind.Property,
    text: nameOnly ? name : `${name}${key} = ${value}`,
    ...(!nameOnly && { snippet: true }),
    detail: [describeType(schema), ...(range === undefined ? [] : [range])].join(', '),
    doc: schema.doc,
    rank: schema.required ? ranks.required : ranks.attribute,
  };
}

const labels: Readonly<Record<BlockSchema['label'], string>> = {
  none: '',
  name: ' "${1:name}"',
  path: ' "${1:path}"',
  'optional path': ' "${1:G:}"',
  disk: ' ${1:disk}',
  'storage or node': ' ${1:name}',
  file: ' "${1:file.hacluster}"',
};

/** Returns the snippet for a block with its required attributes. */
function blockText(keyword: string, schema: BlockSchema, isDefault: boolean): string {
  const label = isDefault ? '' : labels[schema.label];
  if (schema.label === 'file' || schema.label === 'disk') return `${keyword}${label}`;
  const required = Object.entries(schema.attributes).filter(([, one]) => one.required === true && !isDefault);
  const lines = required.map(([name, one], index) => `  ${name} = ${valueStart(one, String(index + 2))}\n`);
  return `${keyword}${label} {\n${lines.join('')}  $0\n}`;
}

function blockProposal(keyword: string, schema: BlockSchema, text: string): Proposal {
  return {
    label: keyword,
    kind: CompletionItemKind.Keyword,
    text,
    snippet: true,
    detail: 'block',
    doc: schema.doc,
    rank: ranks.block,
  };
}

function blocksFor({ keyword, blocks }: Frame, cluster: Cluster): readonly Proposal[] {
  const schema = keyword === undefined ? undefined : blockSchema(keyword);
  const allowed: readonly string[] = keyword === undefined ? [...topKeywords] : (schema?.blocks ?? []);
  const isTop = keyword === undefined;
  const found = allowed.flatMap((one) => {
    const inner = blockSchema(one);
    if (!inner || (inner.single === true && blocks.has(one))) return [];
    if (one === 'cluster' && cluster.settings) return [];
    const text = (isTop ? blockOfDesign(one, cluster) : undefined) ?? blockText(one, inner, keyword === 'defaults');
    return [inRelease(blockProposal(one, inner, text), inner.since, cluster.version)];
  });
  return isTop ? [...found, machineProposal(cluster)] : found;
}

/**
 * Proposes attributes that the block does not have yet, and inner blocks. Those of later releases come last. If the
 * user is changing the name of an attribute, only attributes are proposed.
 */
export function itemProposals(frame: Frame, cluster: Cluster, beforeEquals: boolean): readonly Proposal[] {
  const schema = frame.keyword === undefined ? undefined : blockSchema(frame.keyword);
  const attributes = Object.entries(schema?.attributes ?? {})
    .filter(([name, one]) => one.keyed !== undefined || !frame.given.has(name))
    .map(([name, one]) => inRelease(attributeProposal(name, one, beforeEquals), one.since, cluster.version));
  return beforeEquals ? attributes : [...attributes, ...blocksFor(frame, cluster)];
}
