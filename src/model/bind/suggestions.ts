/**
 * Finds the word of the language that an unknown word stands for. An administrator's term, a Windows name and a slip of
 * spelling are certain. A word that is only similar is a guess, because it can mean the opposite. The words that are
 * read without an error are in src/language/spelling/vocabulary.ts.
 */
import { attributeSchema, blocks, blockSchema, mayContain, topKeywords } from '../../language/schema/schema';
import type { BlockSchema } from '../../language/schema/types';
import {
  attributeVocabulary,
  blockVocabulary,
  booleanVocabulary,
  vocabularyOfValues,
  type Vocabulary,
} from '../../language/spelling/vocabulary';
import { correctedSpelling, editDistance, nearest } from '../../util/text';
import { adviceForWord, normalizeWord, type WordAdvice } from './usual-words';

/** Other names for the words of the language, without case or separators. A name can stand for different words in different blocks. */
type Synonyms = Readonly<Record<string, readonly string[]>>;

const blockSynonyms: Synonyms = {
  node: ['host', 'hypervhost', 'hypervisor', 'vmhost'],
  group: ['resourcegroup'],
  virtual_machine: ['vm', 'machine', 'guest'],
  storage: ['san', 'nas', 'array', 'pool', 'storagepool'],
  disk: ['lun'],
  physical_disk: ['disk', 'lun', 'clusterdisk'],
  vhd: ['disk', 'vmdk', 'harddisk', 'harddrive', 'virtualdisk', 'vhdpath', 'newvhdpath'],
  passthrough_disk: ['passthrough', 'passthru', 'rdm'],
  volume: ['drive', 'partition', 'path', 'letter', 'driveletter', 'mount', 'mountpoint', 'accesspath'],
  network: ['vlan', 'subnet'],
  adapter: ['hba'],
  quorum: ['witness', 'filesharewitness', 'diskwitness', 'cloudwitness'],
  ip_address: ['ip', 'address'],
  network_name: ['listener', 'clientaccesspoint', 'netname'],
  file_share: ['share'],
  generic_service: ['service'],
  generic_application: ['application', 'app'],
  workload: ['application', 'app', 'service'],
  availability_group: ['ag', 'aag', 'alwayson', 'sqlag'],
  replica: ['secondary', 'secondaryreplica', 'availabilityreplica', 'storagereplica'],
  nlb_cluster: ['nlb', 'nlbfarm'],
  switch: ['tor', 'torswitch'],
  affinity_rule: ['affinity'],
  site: ['datacenter', 'location'],
  application: ['app', 'businessservice'],
  tier: ['sla', 'servicelevel'],
  replication: ['hypervreplica', 'vmreplication'],
  backup: ['backupjob'],
  scenario: ['test'],
};

/** Words for a block with a certain attribute: `csv` is a disk that is a Cluster Shared Volume. */
interface SpecialBlock {
  readonly words: readonly string[];
  readonly keyword: string;
  readonly attribute: string;
  readonly value: string;
}

function resourceOfType(type: string, words: readonly string[]): SpecialBlock {
  return { words: [normalizeWord(type), ...words], keyword: 'resource', attribute: 'type', value: `"${type}"` };
}

const sqlServerWords = ['sql', 'sqlserver', 'mssql', 'fci', 'sqlfci', 'sqlinstance'];

const dtcWords = ['dtc', 'msdtc'];

const specialBlocks: readonly SpecialBlock[] = [
  {
    words: ['csv', 'volume', 'datastore', 'sharedvolume', 'clustersharedvolume'],
    keyword: 'disk',
    attribute: 'shared_volume',
    value: 'true',
  },
  { words: ['antiaffinity', 'antiaffinityrule'], keyword: 'affinity_rule', attribute: 'kind', value: 'different_node' },
  { words: ['s2d', 'storagespacesdirect'], keyword: 'storage', attribute: 'kind', value: 'storage_spaces_direct' },
  { words: ['sofs', 'scaleoutfileserver'], keyword: 'file_server', attribute: 'scale_out', value: 'true' },
  resourceOfType('SQL Server', sqlServerWords),
  resourceOfType('SQL Server Agent', ['sqlagent']),
  resourceOfType('Distributed Transaction Coordinator', dtcWords),
  resourceOfType('Distributed Network Name', ['dnn']),
  resourceOfType('DHCP Service', ['dhcp', 'dhcpserver']),
  resourceOfType('Print Spooler', ['printserver']),
  resourceOfType('iSCSI Target Server', ['iscsitarget']),
  resourceOfType('Virtual Machine Replication Broker', ['replicabroker', 'hypervreplicabroker']),
];

const attributeSynonyms: Synonyms = {
  memory_reserve: ['reserve', 'reservedmemory', 'hostreserve'],
  processors: ['cpu', 'cpus', 'vcpu', 'vcpus', 'cores', 'cpucount', 'numcpu', 'processorcount'],
  cores: ['numberofcores'],
  processor_vendor: ['cpuvendor'],
  processor_generation: ['cpumodel', 'cpugeneration', 'processormodel'],
  offline_action: ['stopaction'],
  speed: ['bandwidth'],
  drives: ['disks', 'drivespernode', 'diskspernode', 'capacitydrives'],
  drive_size: ['disksize'],
  drive_type: ['media', 'disktype'],
  role: ['use', 'clusteruse'],
  cache_size: ['cache'],
  path_timeout: ['mpiotimeout', 'multipathtimeout'],
  minimum: ['min', 'minmembers', 'minhosts'],
  mode: ['commit', 'commitmode'],
  description: ['notes'],
  priority: ['startuppriority', 'startpriority'],
  owner: ['host', 'node', 'primary', 'primaryreplica', 'primarynode', 'activenode'],
  host: ['node', 'computername'],
  local_account: ['credential'],
  failover_threshold: ['maxfailures', 'maximumfailures', 'maxfailovers', 'maximumfailovers'],
  nodes: ['hosts'],
  members: ['nodes', 'hosts', 'vms'],
  groups: ['roles', 'vms'],
  depends_on: ['requires'],
  needs: ['dependson', 'dependencies', 'requires', 'members', 'roles', 'vms'],
  tier: ['sla', 'servicelevel'],
  protected_by: ['backup', 'backups', 'replication', 'protection', 'backedupby'],
  rto: ['maxdowntime'],
  rpo: ['maxdataloss'],
  disaster_rto: ['drrto'],
  disaster_rpo: ['drrpo'],
  reaction_time: ['responsetime'],
  destination: ['target', 'to', 'server', 'repository', 'replicaserver'],
  interval: ['frequency', 'every', 'schedule'],
  restore_speed: ['speed', 'restorerate', 'throughput'],
  lag: ['asyncrpo', 'delay'],
  anti_affinity_class_names: ['antiaffinity'],
  node_weight: ['weight'],
  virtual_tpm: ['tpm', 'vtpm'],
  version: ['release', 'windows'],
  tolerates: ['tolerance', 'ftt', 'failurestotolerate'],
  shared_volume: ['shared'],
  storage: ['san', 'array', 'pool', 'storagepool', 'storagepoolname', 'storagepoolfriendlyname'],
  witness: [
    'witnessshare',
    'witnessdisk',
    'filesharewitness',
    'diskwitness',
    'cloudwitness',
    'quorumdisk',
    'nodeanddiskmajority',
    'nodeandfilesharemajority',
  ],
  size: ['capacity'],
  state: ['status'],
  address: ['staticaddress'],
  subnet: ['ip'],
  kind: ['protocol'],
  type: ['kind'],
};

/**
 * Words that also mean something else, by the block that they are written in. A fix offers the usual meaning, but is not
 * preferred.
 */
const secondMeanings: Synonyms = {
  'top of the file': [
    'host',
    'hypervhost',
    'hypervisor',
    'vmhost',
    'nas',
    'pool',
    'storagepool',
    'vm',
    'machine',
    'guest',
  ],
  node: ['cpu', 'cpus', 'vcpu', 'vcpus', 'cpucount', 'numcpu', 'processorcount', 'numberofcores'],
  storage: ['disks'],
  disk: ['shared'],
  replica: ['delay'],
  virtual_machine: ['stopaction'],
  cluster: ['responsetime'],
  backup: ['speed', 'throughput'],
};

/** Checks whether a word in a block of kind `parent` (undefined: at the top of a file) can mean two things. */
export function hasSecondMeaning(word: string, parent: string | undefined): boolean {
  const place = parent ?? 'top of the file';
  return Object.hasOwn(secondMeanings, place) && secondMeanings[place]?.includes(normalizeWord(word)) === true;
}

/** Returns the word among `candidates` that a name is a spelling or a synonym of. */
function findByName(
  name: string,
  candidates: readonly string[],
  vocabulary: Vocabulary,
  synonyms: Synonyms,
): string | undefined {
  return candidates.find((word) => vocabulary.get(name) === word || synonyms[word]?.includes(name));
}

/** With more changes, a word is another word: `startup_delay` is not `restart_delay`. */
const maxTypingErrors = 2;

function nearSpelling(word: string, candidates: readonly string[]): string | undefined {
  const isNear = (candidate: string): boolean =>
    editDistance(normalizeWord(word), normalizeWord(candidate), maxTypingErrors) <= maxTypingErrors;
  return nearest(word, candidates.filter(isNear));
}

function blocksIn(parent: string | undefined): readonly string[] {
  return parent === undefined ? [...topKeywords] : (blockSchema(parent)?.blocks ?? []);
}

/** Returns the block with an attribute that a word stands for in a block of kind `parent`. */
export function specialBlock(word: string, parent: string | undefined): SpecialBlock | undefined {
  const name = normalizeWord(word);
  return specialBlocks.find(({ words, keyword }) => words.includes(name) && mayContain(parent, keyword));
}

/** A keyword of the language in the wrong place is not a misspelling, and neither is a word of administrators. */
function mayBeMisspeltBlock(keyword: string, parent: string | undefined): boolean {
  return !blockSchema(keyword) && !adviceForWord(keyword, parent);
}

/** Returns the keyword that was certainly meant in a block of kind `parent` (undefined: at the top of a file). */
export function certainBlock(keyword: string, parent: string | undefined): string | undefined {
  const allowed = blocksIn(parent);
  const named =
    findByName(normalizeWord(keyword), allowed, blockVocabulary(parent), blockSynonyms) ??
    specialBlock(keyword, parent)?.keyword;
  return named ?? (mayBeMisspeltBlock(keyword, parent) ? correctedSpelling(keyword, allowed) : undefined);
}

/** Like {@link certainBlock}, but also guesses. */
export function suggestBlock(keyword: string, parent: string | undefined): string | undefined {
  const certain = certainBlock(keyword, parent);
  if (certain !== undefined || !mayBeMisspeltBlock(keyword, parent)) return certain;
  const [longer, second] = blocksIn(parent).filter((word) => word.endsWith(`_${keyword}`));
  return nearSpelling(keyword, blocksIn(parent)) ?? (second === undefined ? longer : undefined);
}

/** Returns the resource that a block stands for, if it is written inside another resource or at the top of a file. */
export function misplacedResource(keyword: string, parent: string | undefined): string | undefined {
  if (certainBlock(keyword, parent) !== undefined) return undefined;
  const resource = certainBlock(keyword, 'group');
  // These two need no further resources to be a role.
  if (parent === undefined)
    return resource === 'availability_group' || specialBlock(keyword, 'group')?.keyword === 'file_server'
      ? resource
      : undefined;
  return parent !== 'virtual_machine' && mayContain('group', parent) ? resource : undefined;
}

/** Returns the declaration that a word stands for, if it names its `parent` in an attribute, as a node names its site. */
export function declarationNaming(keyword: string, parent: string | undefined): string | undefined {
  const kind = certainBlock(keyword, undefined);
  const schema = blockSchema(kind ?? '');
  return schema && attributeSchema(schema, parent ?? '')?.type === 'reference' ? kind : undefined;
}

/** Checks whether a word is a keyword, or certainly stands for one, in any place. */
export function isWordForBlock(keyword: string): boolean {
  return [undefined, ...Object.keys(blocks)].some((parent) => certainBlock(keyword, parent) !== undefined);
}

/** A role that is written as a `group`, but known by the name of its main resource. */
export interface KindOfRole {
  readonly words: readonly string[];
  /** The word under which completion offers the whole role. */
  readonly completion: string;
  readonly name: string;
  readonly keyword: 'resource' | 'file_server';
}

const kindsOfRoles: readonly KindOfRole[] = [
  { words: sqlServerWords, completion: 'sql', name: 'SQL Server', keyword: 'resource' },
  { words: dtcWords, completion: 'dtc', name: 'Distributed Transaction Coordinator', keyword: 'resource' },
  { words: ['fileserver'], completion: 'file_server', name: 'File Server', keyword: 'file_server' },
];

/** Returns the kind of role that a word stands for. */
export function kindOfRole(keyword: string): KindOfRole | undefined {
  return kindsOfRoles.find(({ words }) => words.includes(normalizeWord(keyword)));
}

/** Returns the attribute of a block that has this name, Windows name, synonym or label. Attributes in `taken` are left out. */
export function attributeNamed(name: string, block: BlockSchema, taken?: ReadonlySet<string>): string | undefined {
  const free = Object.entries(block.attributes).filter(([word]) => taken?.has(word) !== true);
  // PowerShell puts the unit in the name: MemoryStartupBytes, MemoryGB.
  const word = normalizeWord(name).replace(/(?<=.)(?:bytes|[mgt]b)$/, '');
  // Only with a model as its value does the `type` of a quorum stand for `model`, and it is then read.
  if (block === blocks.quorum && word === 'type') return undefined;
  const names = free.map(([attribute]) => attribute);
  const named = findByName(word, names, attributeVocabulary(keywordsOfSchemas.get(block)), attributeSynonyms);
  return named ?? free.find(([, { label }]) => normalizeWord(label) === word)?.[0];
}

const keywordsOfSchemas: ReadonlyMap<BlockSchema, string> = new Map(
  Object.entries(blocks).map(([keyword, schema]) => [schema, keyword]),
);

/** Returns the advice for an attribute that is not just another name for one of its block. */
export function adviceForAttribute(name: string, block: BlockSchema): WordAdvice | undefined {
  return attributeNamed(name, block) === undefined ? adviceForWord(name, keywordsOfSchemas.get(block)) : undefined;
}

/** Returns the attribute of a block that was certainly meant. */
export function certainAttribute(name: string, block: BlockSchema): string | undefined {
  if (adviceForAttribute(name, block)) return undefined;
  return attributeNamed(name, block) ?? correctedSpelling(name, Object.keys(block.attributes));
}

/** Returns the attribute of a block that was probably meant. Attributes in `taken` are not suggested. */
export function suggestAttribute(name: string, block: BlockSchema, taken?: ReadonlySet<string>): string | undefined {
  if (adviceForAttribute(name, block)) return undefined;
  const words = Object.keys(block.attributes).filter((word) => taken?.has(word) !== true);
  return attributeNamed(name, block, taken) ?? nearSpelling(name, words);
}

/** Words that only stand for an attribute with one of its values: `vendor = AMD`, but not `vendor = Dell`. */
const synonymsByValue: Synonyms = {
  processor_vendor: ['vendor', 'manufacturer', 'make'],
  kind: ['format'],
  resiliency: ['raid', 'raidlevel'],
};

/** Returns the attribute of a block that a name stands for because of its value. */
export function attributeByValue(name: string, value: string, { attributes }: BlockSchema): string | undefined {
  const meant = Object.keys(attributes).find((word) => synonymsByValue[word]?.includes(normalizeWord(name)));
  const schema = attributes[meant ?? ''];
  return schema?.type === 'keyword' && certainValue(value, schema.words) !== undefined ? meant : undefined;
}

/** Returns the attribute of a group that an attribute of a virtual machine was certainly meant as. */
export function suggestRoleSetting(name: string): string | undefined {
  if (Object.hasOwn(blocks.virtual_machine.attributes, name)) return undefined;
  return suggestAttribute(name, blocks.virtual_machine) === undefined
    ? certainAttribute(name, blocks.group)
    : undefined;
}

/** Checks whether a name is `depends_on`, or another word for it. */
export function isDependsOn(name: string): boolean {
  return attributeNamed(name, blocks.virtual_machine) === 'depends_on';
}

const valueSynonyms: Synonyms = {
  medium: ['normal'],
  cluster_and_client: ['both'],
  nested_two_way_mirror: ['nestedmirror'],
  // With two servers, this is nested.
  mirror_accelerated_parity: ['nestedparity', 'nestedmirroracceleratedparity'],
  four_copies: ['fourwaymirror', '4waymirror'],
  different_node: ['antiaffinity'],
  same_node: ['affinity'],
};

const activeStates: readonly string[] = ['running', 'online', 'up'];

/** Returns the values that a word such as `yes` or `off` can stand for. A number can be a value of Windows. */
function valuesForAnswer(text: string, words: readonly string[]): readonly string[] {
  const truth = /^\d/.test(text) ? undefined : booleanVocabulary().get(text.toLowerCase());
  if (truth === undefined) return [];
  const active = words.find((word) => activeStates.includes(word));
  if (active !== undefined) return truth === 'true' ? [active] : words.filter((word) => word !== active);
  const off = words.find((word) => word === 'off' || word === 'none');
  if (off === undefined) return [];
  return truth === 'true' ? words.filter((word) => word !== off) : [off];
}

/** Returns the word among the valid values that was certainly meant, such as `2022` for `Windows Server 2022`. */
export function certainValue(text: string, words: readonly string[]): string | undefined {
  const name = normalizeWord(text).replace(
    /^(?:windows|win|ws)?(?:server)?(20\d\d(?:r2)?)(?:standard|datacenter)?$/,
    '$1',
  );
  const answers = valuesForAnswer(text, words);
  if (answers.length === 1) return answers[0];
  return (
    findByName(name, words, vocabularyOfValues(words), valueSynonyms) ??
    correctedSpelling(text.replaceAll(' ', '_'), words)
  );
}

const closestReleases: readonly (readonly [RegExp, string])[] = [
  [/20h2$/, '2019'],
  [/2[1-3]h2$|^azurestackhci$/, '2022'],
  [/24h2$|^azurelocal$/, '2025'],
];

/** Returns the release of Windows Server that is closest to one of Azure Stack HCI or Azure Local. */
export function closestRelease(text: string): string | undefined {
  return closestReleases.find(([pattern]) => pattern.test(normalizeWord(text)))?.[1];
}

function partsOf(text: string): readonly string[] {
  return text.split(/[-_ ]|(?<=[a-z])(?=[A-Z])/).map(normalizeWord);
}

/** Returns the words that only add parts to a name, or only leave some out. A part can be shortened, as in `max`. */
export function longerOrShorterWords(name: string, words: readonly string[]): readonly string[] {
  const isShortFor = (short: string, long: string): boolean =>
    partsOf(short).every((part) =>
      partsOf(long).some((other) => other === part || (part.length > 2 && other.startsWith(part))),
    );
  return similarValues(
    name,
    words.filter((word) => isShortFor(name, word) || isShortFor(word, name)),
  );
}

/** Guesses a value: returns the valid ones that have the most parts in common with a text, as `parity` and `dual_parity` do. */
export function similarValues(text: string, words: readonly string[]): readonly string[] {
  const answers = valuesForAnswer(text, words);
  if (answers.length > 0) return answers;
  const parts = new Set(partsOf(text));
  const commonParts = (word: string): number => word.split('_').filter((part) => parts.has(part)).length;
  const most = Math.max(1, ...words.map(commonParts));
  return words.filter((word) => commonParts(word) === most);
}

/** An attribute, and the kinds of block that have it. */
interface OtherAttribute {
  readonly attribute: string;
  readonly keywords: readonly string[];
}

/**
 * Returns the attribute that a name stands for in other blocks: in the only one inside `keyword`, or else in one around
 * it, or else in the cluster, or else in the only kind of block that has it. Outside the blocks in and around
 * `keyword`, it must also take `value`, the word that is written.
 */
export function attributeElsewhere(name: string, keyword: string, value: string): OtherAttribute | undefined {
  const others = Object.keys(blocks).filter((other) => other !== 'defaults' && other !== keyword);
  const around = others.filter((outer) => mayContain(outer, keyword));
  const further = keyword === 'disk' ? ['storage', 'cluster'] : ['cluster', 'quorum'];
  const attributesIn = (kind: string): readonly OtherAttribute[] => {
    const schema = blockSchema(kind);
    const attribute = schema && attributeNamed(name, schema);
    return attribute === undefined ? [] : [{ attribute, keywords: [kind] }];
  };
  const takesValue = ({ attribute, keywords: [kind = ''] }: OtherAttribute): boolean => {
    const schema = blockSchema(kind)?.attributes[attribute];
    return schema?.type !== 'keyword' || certainValue(value, schema.words) !== undefined;
  };
  const inside = blocksIn(keyword).flatMap(attributesIn);
  const [inner, secondInner] = inside;
  if (inner && !secondInner) return inner;
  const nearby = around.flatMap(attributesIn)[0] ?? further.flatMap(attributesIn).find(takesValue);
  if (nearby) return nearby;
  if (inner) {
    const same = inside.filter(({ attribute }) => attribute === inner.attribute);
    return { attribute: inner.attribute, keywords: same.flatMap(({ keywords }) => keywords) };
  }
  const [only, second] = others.flatMap(attributesIn).filter(takesValue);
  return second ? undefined : only;
}

/** Checks whether the name of an unknown attribute stands for an attribute of any block, or for an inner block. */
export function isModelled(name: string, keyword: string): boolean {
  return (
    certainBlock(name, keyword) !== undefined ||
    Object.values(blocks).some((schema) => attributeNamed(name, schema) !== undefined)
  );
}
