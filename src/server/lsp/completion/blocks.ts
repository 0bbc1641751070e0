/** Proposes new blocks: the templates of the side bar, under the words that administrators type, and a first cluster. */

import { CompletionItemKind } from 'vscode-languageserver';
import { isAddableKind } from '../../../checks/edits/add-elements';
import type { WrittenValues } from '../../../checks/edits/new-blocks';
import { blockSchema, topKeywords } from '../../../language/schema/schema';
import { defaultVersion } from '../../../language/schema/version';
import type { Position } from '../../../language/span';
import { allAdditions } from '../../../protocol/additions';
import { distinct, present } from '../../../util/arrays';
import type { NamedSubject } from '../lookup';
import type { OpenBlock, TypedWord } from './context';
import { matchesTypedLetters, rankByRelease, type Proposal } from './item';
import { smallCluster } from './small-cluster';
import { templateWriter, type TemplateChoice } from './templates';

/** Further words under which a kind is found. */
const otherWords: Readonly<Partial<Record<string, string>>> = {
  virtual_machine: 'role',
  file_server: 'role',
  sql_server: 'role fci',
  availability_group: 'ag sql role',
  dtc: 'msdtc role',
  group: 'role',
  node: 'host',
  disk: 'lun',
  storage: 'san array pool',
  adapter: 'nic',
  file_share: 'share',
  resource: 'sql dtc',
  scenario: 'test',
};

/** Stand-ins for what the form of the side bar leaves empty. */
const exampleValues: Readonly<Partial<Record<string, WrittenValues>>> = { resource: { type: '"SQL Server"' } };

/** A template with the texts of its entry in the list. */
interface Entry extends TemplateChoice {
  readonly label: string;
  readonly detail: string;
}

const csv: Entry = {
  kind: 'disk',
  label: 'csv',
  detail: 'Cluster Shared Volume',
  name: 'CSV1',
  values: { shared_volume: 'true' },
};

const labels: Readonly<Partial<Record<string, string>>> = {
  virtual_machine: 'vm',
  sql_server: 'sql',
  quorum: 'witness',
  switch: 'switch (with cables)',
};

const topEntries: readonly Entry[] = [
  ...allAdditions.flatMap(({ adds: kind, label, description }): readonly Entry[] =>
    kind === 'switches' || isAddableKind(kind)
      ? [{ kind, label: labels[kind] ?? kind, detail: `${label}: ${description}` }]
      : [],
  ),
  csv,
];

/** These blocks name a disk or a place that exists. Their keyword is proposed beside the template, with a list of names. */
function refersToName(keyword: string): boolean {
  return blockSchema(keyword)?.label === 'disk' || keyword === 'replica';
}

function innerEntry(kind: string): readonly Entry[] {
  if (!isAddableKind(kind) || kind === 'replica') return [];
  const values = exampleValues[kind] ?? {};
  return [{ kind, label: refersToName(kind) ? `${kind} (new disk)` : (labels[kind] ?? kind), detail: 'block', values }];
}

/** Returns the text for a block that has no template here. */
function keywordText(keyword: string, isDefault: boolean): Pick<Proposal, 'text' | 'continues'> {
  if (isDefault || blockSchema(keyword)?.label === 'none') return { text: `${keyword} {\n  $0\n}` };
  return { text: `${keyword} \${1}`, continues: true };
}

/** Every role needs the cluster first, so their words lead to it. */
function clusterProposal({ document }: NamedSubject, typed: TypedWord): Proposal {
  const shared = {
    label: 'cluster',
    filter: 'cluster role vm sql dtc file_server',
    kind: CompletionItemKind.Snippet,
    snippet: true,
    rank: 0,
  } as const;
  const others = document.declarations.flatMap(({ blocks }) => blocks).filter(({ label }) => label);
  return others.length === 0 && typed.kind !== 'string'
    ? { ...shared, text: smallCluster, detail: 'A small cluster: two nodes, networks, a SAN and a witness' }
    : { ...shared, text: `cluster "\${1:CLUSTER1}" {\n  version = "\${2:${defaultVersion}}"\n}`, detail: 'block' };
}

const blockRank = 6;

/** Proposes the blocks that can be written in `frame`. A keyword stands alone if the design lacks what its template needs. */
export function blockProposals(
  subject: NamedSubject,
  position: Position,
  frame: OpenBlock,
  typed: TypedWord,
): readonly Proposal[] {
  const { settings, version } = subject.design.cluster;
  const [isTop, isDefault] = [frame.keyword === undefined, frame.keyword === 'defaults'];
  const inner: readonly string[] = blockSchema(frame.keyword ?? '')?.blocks ?? [];
  const keywords = (isTop ? [...topKeywords] : inner).filter(
    (one) => one !== 'cluster' && !(blockSchema(one)?.single === true && frame.blocks.has(one)),
  );
  const proposal = (keyword: string, own: Omit<Proposal, 'kind'>, kind: CompletionItemKind): Proposal => {
    const { doc, since } = blockSchema(keyword) ?? {};
    return rankByRelease({ kind, snippet: true, rank: blockRank, ...(doc && { doc }), ...own }, since, version);
  };
  const write = templateWriter(subject, position, frame, typed);
  const refusals = new Map<string, string>();
  const entries = isTop ? topEntries : isDefault ? [] : keywords.flatMap(innerEntry);
  const templates = entries.flatMap((entry) => {
    const { kind, label, detail } = entry;
    const filter = entry === csv ? label : distinct([label, kind, ...present(otherWords[kind])]).join(' ');
    // Templates read the whole design, so only those are written that the editor would show.
    if (!matchesTypedLetters(filter, typed.prefix)) return [];
    const written = write(entry);
    if (!('refused' in written))
      return [
        { keyword: kind, made: proposal(kind, { label, detail, filter, ...written }, CompletionItemKind.Snippet) },
      ];
    refusals.set(kind, written.refused);
    return [];
  });
  const alone = keywords
    // A switch can also have cables that the user writes.
    .filter((one) => one === 'switch' || refersToName(one) || !templates.some(({ keyword }) => keyword === one))
    .map((label) => {
      const detail = (settings && !refersToName(label) ? refusals.get(label) : undefined) ?? 'block';
      return proposal(label, { label, detail, ...keywordText(label, isDefault) }, CompletionItemKind.Keyword);
    });
  return [
    ...(isTop && !settings ? [clusterProposal(subject, typed)] : []),
    ...templates.map(({ made }) => made),
    ...alone,
  ];
}
