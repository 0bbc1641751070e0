/** Completion: chooses the proposals for a position, and builds the snippets for attributes and new blocks. */

import { CompletionItemKind, type CompletionItem, type CompletionList } from 'vscode-languageserver';
import { describeRange, describeType } from '../../../language/reference/describe';
import { expectAllServices } from '../../../language/schema/actions';
import { blockSchema, topKeywords } from '../../../language/schema/schema';
import type { AttributeSchema, BlockSchema } from '../../../language/schema/types';
import { writeSize } from '../../../language/schema/units';
import { isAtLeast } from '../../../language/schema/version';
import type { Position } from '../../../language/span';
import { plainInSnippet, writeName } from '../../../language/tokens';
import type { Cluster, Collection } from '../../../model/cluster';
import type { Design } from '../../../model/design';
import type { Disk } from '../../../model/elements';
import { freeMemoryOfNodes } from '../free-memory';
import { attributeSchemaOf, type NamedSubject } from '../lookup';
import { completionPlaceAt, type CompletionPlace, type OpenBlock, type TypedWord } from './context';
import { rankByRelease, completionItemOf, maxProposedNames, nameProposals, wordProposal, type Proposal } from './item';
import { statementProposals } from './statements';
import { diskProposals, keyProposals, pathProposals, replicaProposals, valueProposals } from './values';

function labelProposals(design: Design, keyword: string, { frames, typed }: CompletionPlace): readonly Proposal[] {
  const label = blockSchema(keyword)?.label;
  if (label === 'disk') return diskProposals(design, keyword, typed);
  const question = { design, frames, typed, listed: new Set<string>() };
  if (keyword === 'replica') return replicaProposals(question);
  // A node overrides an adapter in `defaults` by using its name.
  if (keyword === 'adapter') return nameProposals(design, 'adapter', typed, question.listed);
  return label === 'path' ? pathProposals(question) : [];
}

function proposalsAt(design: Design, place: CompletionPlace): readonly Proposal[] {
  const { frames, typed, expected } = place;
  const frame = frames.at(-1);
  if (!frame) return [];
  switch (expected.kind) {
    case 'item': {
      if (typed.kind === 'number' || typed.kind === 'string') return [];
      const operators = expected.operators ? ['and', 'or'].map((word) => wordProposal(word, { rank: 0 })) : [];
      return [...operators, ...itemProposals(frame, design.cluster, typed.beforeEquals)];
    }
    case 'label':
      return labelProposals(design, expected.keyword, place);
    case 'key': {
      const schema = attributeSchemaOf(frame.keyword, expected.attribute);
      return schema ? keyProposals(schema, { design, frames, typed, listed: new Set() }) : [];
    }
    case 'value': {
      const schema = attributeSchemaOf(frame.keyword, expected.attribute);
      const question = { design, frames, typed, listed: expected.listed };
      return schema ? valueProposals(expected.attribute, schema, question) : [];
    }
    case 'statement':
      return statementProposals(design, expected.words, typed);
  }
}

/** Returns the range that a proposal replaces: the typed word, with or without its quotation marks. */
function replaced(typed: TypedWord, text: string, insideQuotes: boolean): TypedWord['span'] {
  if (!insideQuotes || typed.kind !== 'string') return typed.span;
  const { start, end } = typed.span;
  return { start: start + 1, end: end - start > 1 && text[end - 1] === '"' ? end - 1 : end };
}

/** Converts a snippet to plain text for clients without snippets, by cutting it off at the first placeholder. */
function withoutPlaceholders(proposal: Proposal): Proposal {
  const { snippet, ...plain } = proposal;
  if (!snippet) return proposal;
  return { ...plain, text: proposal.text.split(/\$(?:\{|\d)/)[0]?.replace(/\\(.)/g, '$1') ?? proposal.label };
}

/** Returns the proposals at a position. `snippets`: whether the client supports placeholders. */
export function completionAt(
  { document, design }: NamedSubject,
  position: Position,
  snippets: boolean,
): CompletionList {
  const spot = document.spotAt(position);
  const place = completionPlaceAt(spot);
  if (!place) return { isIncomplete: false, items: [] };
  const proposals = proposalsAt(design, place);
  const items = proposals.flatMap((proposal, index): CompletionItem[] => {
    const span = replaced(place.typed, spot.declaration.text, proposal.insideQuotes === true);
    const range = document.rangeOf({ declaration: spot.declaration, span });
    return range ? [completionItemOf(snippets ? proposal : withoutPlaceholders(proposal), range, index)] : [];
  });
  return { isIncomplete: proposals.length >= maxProposedNames, items };
}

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
  if (schema.label === 'file' || schema.label === 'disk' || (keyword === 'replica' && !isDefault))
    return `${keyword}${label}`;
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

function blocksFor({ keyword, blocks }: OpenBlock, cluster: Cluster): readonly Proposal[] {
  const schema = keyword === undefined ? undefined : blockSchema(keyword);
  const allowed: readonly string[] = keyword === undefined ? [...topKeywords] : (schema?.blocks ?? []);
  const isTop = keyword === undefined;
  const found = allowed.flatMap((one) => {
    const inner = blockSchema(one);
    if (!inner || (inner.single === true && blocks.has(one))) return [];
    if (one === 'cluster' && cluster.settings) return [];
    const text = (isTop ? blockOfDesign(one, cluster) : undefined) ?? blockText(one, inner, keyword === 'defaults');
    return [rankByRelease(blockProposal(one, inner, text), inner.since, cluster.version)];
  });
  return isTop ? [...found, machineProposal(cluster)] : found;
}

/**
 * Proposes attributes that the block does not have yet, and inner blocks. Those of later releases come last. If the
 * user is changing the name of an attribute, only attributes are proposed.
 */
function itemProposals(frame: OpenBlock, cluster: Cluster, beforeEquals: boolean): readonly Proposal[] {
  const schema = frame.keyword === undefined ? undefined : blockSchema(frame.keyword);
  const attributes = Object.entries(schema?.attributes ?? {})
    .filter(([name, one]) => one.keyed !== undefined || !frame.given.has(name))
    .map(([name, one]) => rankByRelease(attributeProposal(name, one, beforeEquals), one.since, cluster.version));
  return beforeEquals ? attributes : [...attributes, ...blocksFor(frame, cluster)];
}

interface Named {
  readonly name: string;
}

/**
 * Returns the next name in a series: `HV-03` after `HV-02`, `HostC` after `HostB`. If there is none yet, returns
 * `first`.
 */
function nextName(known: Collection<Named>, first: string): string {
  const last = known.all.at(-1)?.name ?? '';
  const [, stem = '', end = ''] = /^(.*?)(\d+|(?<=[a-z ])[A-Y])$/.exec(last) ?? [];
  if (end === '') return known.get(first.toLowerCase()) ? `${first}2` : first;
  for (let step = 1; ; step += 1) {
    const next = /\d/.test(end)
      ? String(Number(end) + step).padStart(end.length, '0')
      : String.fromCharCode(Math.min(end.charCodeAt(0) + step, 90)) + (step > 25 ? String(step) : '');
    if (!known.get(`${stem}${next}`.toLowerCase())) return stem + next;
  }
}

/** Returns a placeholder with a default text. */
function field(number: number, text: string): string {
  return `\${${number}:${plainInSnippet(text)}}`;
}

/** Returns a placeholder for a new name. It is in quotes, so that the user can type any name. */
function label(text: string): string {
  return `"${field(1, text)}"`;
}

const letters = 'E F G H I J K L M N O P Q R S T U V W X Y Z'.split(' ');

/**
 * Returns the volume of a new disk: a Cluster Shared Volume if the design has some, or else the next free drive letter.
 */
function newVolume({ volumes, disks }: Cluster): string {
  const taken = new Set(volumes.map(({ path }) => path?.text.toLowerCase()));
  if (disks.all.some(({ values }) => values.shared_volume)) {
    let number = 1;
    while (taken.has(`c:\\clusterstorage\\volume${number}`)) number += 1;
    return `  shared_volume = true\n  volume "C:\\\\ClusterStorage\\\\Volume${number}" { }\n`;
  }
  const letter = letters.find((one) => !taken.has(`${one.toLowerCase()}:`));
  return letter === undefined ? '' : `  volume "${letter}:" { }\n`;
}

/** Returns a disk for a new virtual machine: a Cluster Shared Volume, or a clustered disk without a group. */
function diskForMachine({ disks, diskResources, quorum }: Cluster): Disk | undefined {
  const usable = disks.all.filter(({ values, volumes }) => values.clustered && volumes.some(({ path }) => path));
  const witness = quorum?.values.witness?.key;
  return (
    usable.find(({ values }) => values.shared_volume) ??
    usable.find(({ key }) => key !== witness && !diskResources.get(key))
  );
}

/** Returns a group with a virtual machine on an existing disk. Its owner is the host with the most free memory. */
function machineGroup(cluster: Cluster): string {
  const name = nextName(cluster.virtualMachines, 'VM1');
  const free = freeMemoryOfNodes(cluster);
  const [owner] = cluster.nodes.all.toSorted((one, other) => (free.get(other.key) ?? 0) - (free.get(one.key) ?? 0));
  const disk = diskForMachine(cluster);
  const path = disk?.volumes.find((volume) => volume.path)?.path?.text ?? 'G:';
  const folder = `${plainInSnippet(path)}\\\\\${1}`;
  const format = isAtLeast(cluster.version, '2012') ? 'vhdx' : 'vhd';
  return [
    `group ${label(name)} {`,
    ...(owner ? [`  owner = ${field(2, writeName(owner.name))}`, ''] : []),
    '  virtual_machine "${1}" {',
    '    memory     = ${3:4GB}',
    '    processors = ${4:2}',
    `    vhd "${folder}\\\\os.${format}" { size = \${5:40GB} }`,
    '  }',
    '}',
  ].join('\n');
}

function newNode({ nodes }: Cluster): string {
  const last = nodes.all.at(-1)?.values;
  const memory = last?.memory === undefined ? '64GB' : writeSize(last.memory);
  return `node ${label(nextName(nodes, 'HV-01'))} {\n  memory     = ${field(2, memory)}\n  processors = ${field(3, String(last?.processors ?? 16))}\n}`;
}

function newNetwork({ networks }: Cluster): string {
  const taken = new Set(networks.all.map(({ values }) => values.subnet));
  let number = 0;
  while (taken.has(`10.0.${number}.0/24`)) number += 1;
  return `network ${label(nextName(networks, 'LAN'))} {\n  subnet = "${field(2, `10.0.${number}.0/24`)}"\n  role   = \${3|cluster_and_client,cluster,client,none|}\n}`;
}

function newDisk(cluster: Cluster): string {
  const { disks, storages } = cluster;
  const storage = storages.all.at(-1);
  const isPool = storage?.values.kind === 'storage_spaces_direct';
  const luns = disks.all.flatMap(({ values }) => values.lun ?? []);
  const lun = isPool ? '' : `  lun = ${field(3, String(Math.max(0, ...luns) + 1))}\n`;
  const where = field(2, storage ? writeName(storage.name) : 'SAN');
  return `disk ${label(nextName(disks, 'LUN1'))} {\n  storage = ${where}\n${lun}  size = ${field(4, '500GB')}\n${newVolume(cluster)}}`;
}

/** Returns a scenario in which the first host fails and all services come back. */
function newScenario({ nodes, scenarios }: Cluster): string {
  const host = nodes.all[0]?.name ?? 'HV-01';
  const title = scenarios.get(`${host} fails`.toLowerCase()) ? `${host} fails again` : `${host} fails`;
  return `scenario ${label(title)} {\n  at 0s fail node ${field(2, writeName(host))}\n\n  ${expectAllServices(field(3, '10m'))}\n}`;
}

const writers: Readonly<Partial<Record<string, (cluster: Cluster) => string>>> = {
  node: newNode,
  network: newNetwork,
  storage: ({ storages }) =>
    `storage ${label(nextName(storages, 'SAN1'))} {\n  kind = \${2|fibre_channel,iscsi,sas,smb|}\n}`,
  disk: newDisk,
  group: machineGroup,
  scenario: newScenario,
};

/**
 * Returns the snippet of a top-level block that refers to hosts, disks and volumes of this design and has new names;
 * undefined for other blocks.
 */
function blockOfDesign(keyword: string, cluster: Cluster): string | undefined {
  return writers[keyword]?.(cluster);
}

/** Proposes `vm` as an abbreviation for a virtual machine together with its group, which makes it highly available. */
function machineProposal(cluster: Cluster): Proposal {
  return {
    label: 'vm',
    kind: CompletionItemKind.Snippet,
    text: machineGroup(cluster),
    snippet: true,
    detail: 'clustered virtual machine',
    doc: 'A role with a virtual machine and its files on a disk of this design.',
    rank: 6,
  };
}
