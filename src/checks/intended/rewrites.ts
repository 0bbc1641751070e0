/** Fixes for facts that the language writes in another way than administrators do, such as `disks = […]` in a role. */

import type { Fix } from '../../language/declaration';
import { attributeSchema, blockSchema } from '../../language/schema/schema';
import { writeName, writeString } from '../../language/tokens';
import type { Attribute, Block, Value } from '../../language/tree';
import { readAddress, readSubnet } from '../../model/addresses';
import { truthOf } from '../../model/bind/read-value';
import { adviceForAttribute, certainBlock, isWordForBlock, specialBlock } from '../../model/bind/suggestions';
import { adviceForWord, normalizeWord, type Rewrite } from '../../model/bind/usual-words';
import type { Cluster } from '../../model/cluster';
import type { VirtualMachine } from '../../model/elements';
import { findGroup } from '../../model/guest-clusters';
import { isDistributed } from '../../model/reconnect';
import { antiAffinityClassesOf } from '../edits/anti-affinity';
import { newNetworkName } from '../edits/network-name';
import {
  attributeIn,
  containsComment,
  insertion,
  removeKeepingComments,
  removeStatement,
  setAttribute,
  type BlockAt,
} from '../edits/text';
import { UnusedValues } from '../edits/unused-values';
import { hasSyntaxErrors } from '../queries/syntax';
import { insertBeside, replaceBy, textsOf } from './beside';
import { blockMoves, statedClustering } from './block-moves';
import { asComment } from './comment';
import { drivesToPool } from './drives';
import { dynamicMemoryFixes, vhdFixes, virtualSwitchFixes } from './machine-parts';
import { possibleOwnersMoves, type Nesting } from './misplaced';
import { dependOn, type NewResource } from './providers';
import { asReconnectTime, splitFailbackWindow, splitMemoryRange } from './quantities';
import { witnessFixes } from './witness';

/** An attribute that its block does not have. */
interface Unknown {
  readonly cluster: Cluster;
  readonly nesting: Nesting;
  readonly attribute: Attribute;
}

function isYesOrNo(text: string): boolean {
  return /^(?:true|yes|on|enabled)$/i.test(text) || isNo(text);
}

function isNo(text: string): boolean {
  return /^(?:false|no|off|none|disabled)$/i.test(text);
}

interface WrittenResource extends NewResource {
  /** The text between its braces. */
  readonly body?: string;
}

function roleIn(nesting: Nesting): BlockAt | undefined {
  return nesting.find(({ block }) => block.keyword.text === 'group');
}

function hasMachine({ block }: BlockAt): boolean {
  return block.items.some(
    (item) => item.kind === 'block' && certainBlock(item.keyword.text, 'group') === 'virtual_machine',
  );
}

/** Replaces an attribute by resources of its role. A resource that had the attribute depends on the `providers` among them. */
function asResources(
  { cluster, nesting, attribute }: Unknown,
  title: string,
  resources: readonly WrittenResource[],
  providers = resources,
): readonly Fix[] {
  const [own] = nesting;
  const role = roleIn(nesting);
  if (!role?.block.label || resources.length === 0 || containsComment(own.declaration, attribute.span)) return [];
  const texts = resources.map(
    ({ keyword, name, body }) => `${keyword} ${writeName(name)}${body ? ` { ${body} }` : ''}`,
  );
  // In the role of a virtual machine, an address or name is probably that of the guest.
  const preferred = !hasMachine(role) && own.block.keyword.text !== 'resource';
  if (role === own) return [{ title, preferred, edits: [replaceBy(own, attribute, texts)] }];
  const dependency = dependOn(cluster, own, providers, attribute);
  return dependency ? [{ title, preferred, edits: [...dependency, insertBeside(own, texts)] }] : [];
}

const accessPointRewrites: readonly (Rewrite | undefined)[] = ['network name', 'name of role', 'addresses'];

/** Checks whether a role or resource has a network name, or another attribute whose fix can write one. */
function mayGetName(block: Block, except: Attribute): boolean {
  const schema = blockSchema(certainBlock(block.keyword.text, 'group') ?? block.keyword.text);
  return block.items.some((item) => {
    if (item.kind === 'block')
      return certainBlock(item.keyword.text, 'group') === 'network_name' || mayGetName(item, except);
    if (item.kind !== 'attribute' || item === except || !schema) return false;
    if (attributeSchema(schema, item.name.text)) return false;
    return accessPointRewrites.includes(adviceForAttribute(item.name.text, schema)?.rewrite);
  });
}

/** Clients need a name to find a role that has several addresses. */
function nameForAddresses({ cluster, nesting, attribute }: Unknown, addresses: readonly string[]) {
  const role = roleIn(nesting);
  const wanted = role?.block.label?.text;
  if (!role || wanted === undefined || addresses.length < 2) return undefined;
  const group = findGroup(cluster, wanted.toLowerCase());
  if (hasMachine(role) || group?.resources.some(isDistributed) || mayGetName(role.block, attribute)) return undefined;
  const { keyword, label, attributes } = newNetworkName(new UnusedValues(cluster), wanted, addresses);
  const statements = Object.entries(attributes).map(([name, value]) => `${name} = ${value}`);
  return { keyword, name: label, body: statements.join('  ') };
}

function asAddresses(unknown: Unknown): readonly Fix[] {
  const addresses = textsOf(unknown.attribute.value);
  if (!addresses.every((address) => /^[\da-f.:]+(?:\/\d+)?$/i.test(address))) return [];
  const resources = addresses.map((text) => {
    const [address = '', length] = text.split('/');
    const prefix = length === undefined ? '' : `  prefix_length = ${length}`;
    return { keyword: 'ip_address', name: `IP Address ${address}`, body: `address = ${writeString(address)}${prefix}` };
  });
  const networkName = nameForAddresses(
    unknown,
    resources.map(({ name }) => name),
  );
  if (!networkName) return asResources(unknown, 'Write an ip_address for each address', resources);
  const title = 'Write a network_name, and an ip_address for each address';
  return asResources(unknown, title, [networkName, ...resources], [networkName]);
}

function asNetworkName(unknown: Unknown): readonly Fix[] {
  const names = textsOf(unknown.attribute.value).filter((name) => !isYesOrNo(name));
  const resources = names.map((name) =>
    unknown.cluster.resources.get(name.toLowerCase())
      ? { keyword: 'network_name', name: `${name} Name`, body: `computer_name = ${writeString(name)}` }
      : { keyword: 'network_name', name },
  );
  return asResources(unknown, 'Change to a network_name', resources);
}

function byChoice(fixes: readonly Fix[]): readonly Fix[] {
  return fixes.map((fix) => ({ ...fix, preferred: false }));
}

/** Writes the main resource for `type = sql server`. Not preferred, because it still lacks its dependencies. */
function asMainResource(unknown: Unknown): readonly Fix[] {
  const word = textsOf(unknown.attribute.value).join();
  const { label, items } = unknown.nesting[0].block;
  const keyword = certainBlock(word, 'group');
  const isDeclared = items.some(
    (item) => item.kind === 'block' && certainBlock(item.keyword.text, 'group') === keyword,
  );
  const special = specialBlock(word, 'group');
  if (keyword === undefined || !label || isDeclared || (!special && keyword !== 'file_server')) return [];
  const body = special ? `${special.attribute} = ${special.value}` : '';
  const title = `Write a ${keyword}${special ? ` with ${body}` : ''}`;
  return byChoice(asResources(unknown, title, [{ keyword, name: `${label.text} ${word}`, body }]));
}

/** A Cluster Shared Volume belongs to no role. */
function asDisks(unknown: Unknown): readonly Fix[] {
  const names = textsOf(unknown.attribute.value);
  const disks = names.map((name) => unknown.cluster.disks.get(name.toLowerCase()));
  if (!disks.every((disk) => disk && !disk.values.shared_volume)) return [];
  const resources = names.map((name) => ({ keyword: 'physical_disk', name }));
  return asResources(unknown, 'Write a physical_disk for each disk', resources);
}

/** Undefined in `defaults`, and in the second virtual machine of a name. */
function machineOf({ cluster, nesting: [{ block }] }: Unknown): VirtualMachine | undefined {
  const machine = cluster.virtualMachines.get(block.label?.text.toLowerCase());
  return machine?.block === block ? machine : undefined;
}

function inMachine(fixesFor: typeof vhdFixes): (unknown: Unknown) => readonly Fix[] {
  return (unknown) => {
    const machine = machineOf(unknown);
    return machine ? fixesFor(unknown.cluster, machine, unknown.attribute) : [];
  };
}

/** Returns what an attribute says with a word such as `yes`; undefined for any other value. */
function answerOf({ value }: Attribute): boolean | undefined {
  return value && 'text' in value ? truthOf(value.text) : undefined;
}

/** A virtual machine that is not running can be off or saved. */
function asState({ nesting: [own], attribute }: Unknown): readonly Fix[] {
  const isRunning = answerOf(attribute);
  if (isRunning === undefined || attributeIn(own.block, 'state')) return [];
  if (containsComment(own.declaration, attribute.span)) return [];
  return (isRunning ? ['state = running'] : ['state = off', 'state = saved']).map((statement) => ({
    title: `Write ${statement}`,
    preferred: isRunning,
    edits: [replaceBy(own, attribute, [statement])],
  }));
}

/** Not preferred, because the setting of Hyper-V is also off for a virtual machine that the cluster starts. */
function asAutoStart({ nesting, attribute }: Unknown): readonly Fix[] {
  const [own] = nesting;
  const role = roleIn(nesting);
  const comment = asComment(own.declaration, attribute, false);
  if (answerOf(attribute) !== false || !role || attributeIn(role.block, 'priority')) return comment;
  if (containsComment(own.declaration, attribute.span)) return comment;
  const edits =
    role === own
      ? [replaceBy(own, attribute, ['priority = no_auto_start'])]
      : [setAttribute(role, 'priority', 'no_auto_start'), removeKeepingComments(own.declaration, attribute.span)];
  return [{ title: 'Write priority = no_auto_start in the group', preferred: false, edits }, ...comment];
}

/** Not preferred, because the list does not say which replicas are synchronous. */
function asReplicas({ nesting: [own], attribute }: Unknown): readonly Fix[] {
  const replicas = textsOf(attribute.value).map((name) => `replica ${writeName(name)} { mode = synchronous }`);
  if (replicas.length === 0 || containsComment(own.declaration, attribute.span)) return [];
  const edits = [replaceBy(own, attribute, replicas)];
  return [{ title: 'Write a synchronous replica for each node', preferred: false, edits }];
}

function asPassthroughDisks({ cluster, nesting: [own], attribute }: Unknown): readonly Fix[] {
  const names = textsOf(attribute.value);
  const areDisks = names.length > 0 && names.every((name) => cluster.disks.get(name.toLowerCase()));
  if (!areDisks || containsComment(own.declaration, attribute.span)) return [];
  const disks = names.map((name) => `passthrough_disk ${writeName(name)}`);
  return [
    { title: 'Write a passthrough_disk for each disk', preferred: true, edits: [replaceBy(own, attribute, disks)] },
  ];
}

/** A single node, without brackets, can be the owner. Not preferred, because it can also be the only possible one. */
function asOwner({ nesting: [{ block, declaration }], attribute: { name, value } }: Unknown): readonly Fix[] {
  if (value?.kind !== 'name' || attributeIn(block, 'owner')) return [];
  const edits = [{ place: { declaration, span: name.span }, newText: 'owner' }];
  return [{ title: 'Change to owner', preferred: false, edits }];
}

/** Beside `sockets`, `cores` can be those of one socket or of all, so only `cores_per_socket` is certain. */
function asCores({ nesting: [own], attribute }: Unknown): readonly Fix[] {
  const { block, declaration } = own;
  const attributes = block.items.filter((item) => item.kind === 'attribute');
  const named = (pattern: RegExp): Attribute | undefined =>
    attributes.find(({ name }) => pattern.test(normalizeWord(name.text)));
  const sockets = named(/sockets$/) ?? named(/^cpus?$/);
  const cores = named(/^cores$/) ?? named(/^coresper/);
  if (sockets && !cores) return asComment(declaration, sockets, false);
  if (sockets?.value?.kind !== 'number' || cores?.value?.kind !== 'number') return [];
  if (containsComment(declaration, cores.span)) return [];
  const total = `cores = ${sockets.value.value * cores.value.value}`;
  const edits = [replaceBy(own, cores, [total]), ...asComment(declaration, sockets, true).flatMap((fix) => fix.edits)];
  const title = `Write ${total}, for ${cores.value.text} in each socket`;
  if (cores !== named(/^cores$/)) return [{ title, preferred: sockets === named(/sockets$/), edits }];
  return [...asComment(declaration, attribute, false), { title, preferred: false, edits }];
}

/** Returns the length of the prefix for `24` or `255.255.255.0`. */
function prefixLengthOf(value: Value | undefined): string | undefined {
  if (value?.kind === 'number') return value.text;
  const mask = readAddress(textsOf(value).join());
  const bits = mask?.bits === 8 ? mask.parts.map((part) => part.toString(2).padStart(8, '0')).join('') : '';
  return /^(1+)0*$/.exec(bits)?.[1]?.length.toString();
}

/** A subnet that has another length already is left to the user. */
function asPrefixLength({ nesting: [{ block, declaration }], attribute }: Unknown): readonly Fix[] {
  const written = attributeIn(block, 'subnet')?.value;
  const length = prefixLengthOf(attribute.value);
  if (written?.kind !== 'string' || length === undefined) return [];
  const subnet = written.text.endsWith(`/${length}`) ? written.text : `${written.text}/${length}`;
  if (subnet.split('/').length > 2 || !readSubnet(subnet)) return [];
  const newText = writeString(subnet);
  const edits = [
    { place: { declaration, span: written.span }, newText },
    removeKeepingComments(declaration, attribute.span),
  ];
  return [{ title: `Write subnet = ${newText}`, preferred: true, edits }];
}

function removed({ nesting: [own], attribute }: Unknown): readonly Fix[] {
  return [{ title: 'Remove it', preferred: true, edits: [removeKeepingComments(own.declaration, attribute.span)] }];
}

/** Splits the range of `dynamic_memory`, or offers one. Removes a yes or no if the virtual machine already says the same. */
function asKindOfMemory(unknown: Unknown): readonly Fix[] {
  const { nesting, attribute } = unknown;
  const machine = machineOf(unknown);
  const text = textsOf(attribute.value).join();
  if (!isYesOrNo(text)) return splitMemoryRange(nesting[0], attribute);
  if (!machine) return [];
  const { values } = machine;
  const meansDynamic = isNo(text) === /static/i.test(attribute.name.text);
  const isDynamic = values.minimum_memory !== undefined || values.maximum_memory !== undefined;
  if (meansDynamic === isDynamic) return removed(unknown);
  return meansDynamic ? dynamicMemoryFixes(machine, attribute) : [];
}

/** Removes `clustered = …` once the place of the virtual machine says the same. Until then, other fixes need it. */
function asClustering(unknown: Unknown): readonly Fix[] {
  const [{ block }, parent] = unknown.nesting;
  const isClustered = statedClustering(block);
  if (isClustered === undefined || block.keyword.text !== 'virtual_machine') return [];
  const isInPlace = isClustered ? parent?.block.keyword.text === 'group' : !parent;
  return isInPlace ? removed(unknown) : [];
}

function commentIf({ nesting: [own], attribute }: Unknown, addsNothing: boolean): readonly Fix[] {
  return addsNothing ? asComment(own.declaration, attribute, true) : [];
}

/** A list of the nodes only adds nothing if it has exactly those that are declared. */
function asListOfNodes(unknown: Unknown): readonly Fix[] {
  const { nodes } = unknown.cluster;
  const listed = new Set(textsOf(unknown.attribute.value).map((name) => nodes.get(name.toLowerCase())));
  return commentIf(unknown, listed.size > 0 && listed.size === nodes.all.length && !listed.has(undefined));
}

/** A workgroup has no domain controllers. */
function asWorkgroup({ nesting: [own], attribute }: Unknown): readonly Fix[] {
  if (own.block.keyword.text !== 'cluster' || attributeIn(own.block, 'domain_controllers')) return [];
  const statement = 'domain_controllers = []';
  return [{ title: `Write ${statement}`, preferred: false, edits: [replaceBy(own, attribute, [statement])] }];
}

/** `cluster_only = false` leaves open whether the cluster uses the network at all. */
function asNetworkRole({ nesting: [own], attribute }: Unknown): readonly Fix[] {
  const isClusterOnly = answerOf(attribute);
  if (isClusterOnly === undefined || attributeIn(own.block, 'role')) return [];
  if (containsComment(own.declaration, attribute.span)) return [];
  const statement = `role = ${isClusterOnly ? 'cluster' : 'cluster_and_client'}`;
  return [{ title: `Write ${statement}`, preferred: isClusterOnly, edits: [replaceBy(own, attribute, [statement])] }];
}

/** Replaces an attribute by a setting of the cluster that names a site. */
function asSiteSetting(
  { cluster, nesting, attribute }: Unknown,
  setting: string,
  name = '',
  preferred = true,
): readonly Fix[] {
  const { settings } = cluster;
  const site = cluster.sites.get(name.toLowerCase());
  const isOfGuest = nesting.some(({ block }) => block.keyword.text === 'guest_cluster');
  if (!settings || !site || isOfGuest || attributeIn(settings.block, setting)) return [];
  const edits = [
    setAttribute(settings, setting, writeName(site.name)),
    removeKeepingComments(nesting[0].declaration, attribute.span),
  ];
  return [{ title: `Write ${setting} = ${writeName(site.name)} in the cluster`, preferred, edits }];
}

function asPreferredSite(unknown: Unknown): readonly Fix[] {
  const {
    cluster,
    nesting: [own],
    attribute,
  } = unknown;
  const isPrimary = ({ block }: BlockAt): boolean => {
    const text = textsOf(attributeIn(block, attribute.name.text)?.value).join();
    return isYesOrNo(text) && !isNo(text);
  };
  const isNamedInCluster = cluster.settings?.values.preferred_site?.key === own.block.label?.text.toLowerCase();
  if (!isPrimary(own)) return commentIf(unknown, isNo(textsOf(attribute.value).join()) && !isNamedInCluster);
  return asSiteSetting(
    unknown,
    'preferred_site',
    own.block.label?.text,
    cluster.sites.all.filter(isPrimary).length === 1,
  );
}

/** Not preferred, because a class only keeps roles apart while another node has the memory. */
function asAntiAffinity({ cluster, nesting: [own], attribute }: Unknown): readonly Fix[] {
  const names = [own.block.label?.text ?? '', ...textsOf(attribute.value)];
  const roles = new Set(names.flatMap((name) => cluster.groups.get(name.toLowerCase()) ?? []));
  if (roles.size < 2 || roles.size < names.length || containsComment(own.declaration, attribute.span)) return [];
  const name = names.join('-');
  const edits = [...roles].map((role) => {
    const classes = [...antiAffinityClassesOf(role), name].map(writeString);
    return setAttribute(role, 'anti_affinity_class_names', `[${classes.join(', ')}]`);
  });
  const removal = removeStatement(own.declaration, attribute.span);
  return [{ title: `Give these roles the anti-affinity class ${name}`, preferred: false, edits: [...edits, removal] }];
}

const rewrites: Readonly<Record<Rewrite, (unknown: Unknown) => readonly Fix[]>> = {
  'comment if declared': asListOfNodes,
  'comment by choice': ({ nesting: [own], attribute }) => asComment(own.declaration, attribute, false),
  remove: removed,
  'reconnect time': ({ nesting: [own], attribute }) => asReconnectTime(own, attribute),
  addresses: asAddresses,
  'network name': asNetworkName,
  disks: asDisks,
  vhd: inMachine(vhdFixes),
  'virtual switches': inMachine(virtualSwitchFixes),
  state: asState,
  'auto start': asAutoStart,
  'passthrough disks': asPassthroughDisks,
  replicas: asReplicas,
  owner: asOwner,
  'possible owners': ({ cluster, nesting, attribute }) => possibleOwnersMoves(cluster, nesting, attribute),
  'kind of role': asMainResource,
  'name of role': (unknown) => byChoice(asNetworkName(unknown)),
  cores: asCores,
  drives: ({ cluster, attribute }) => drivesToPool(cluster, attribute),
  'prefix length': asPrefixLength,
  'cluster only': asNetworkRole,
  'dynamic memory': asKindOfMemory,
  clustered: asClustering,
  domain: asWorkgroup,
  'failback window': ({ nesting: [own], attribute }) =>
    own.block.keyword.text === 'group' ? splitFailbackWindow(own, attribute) : [],
  'keep apart': asAntiAffinity,
  'preferred site': asPreferredSite,
  'witness site': (unknown) => asSiteSetting(unknown, 'witness_site', textsOf(unknown.attribute.value).join()),
  witness: ({ cluster, nesting: [own] }) => witnessFixes(cluster, own),
};

/** Returns the fixes for an attribute in the table of usual words; undefined for any other. */
export function rewrittenAttribute(
  cluster: Cluster,
  nesting: Nesting,
  attribute: Attribute,
): readonly Fix[] | undefined {
  const [{ block }] = nesting;
  const schema = blockSchema(block.keyword.text);
  const advice = schema && adviceForAttribute(attribute.name.text, schema);
  if (!advice) return undefined;
  return advice.rewrite ? rewrites[advice.rewrite]({ cluster, nesting, attribute }) : [];
}

/** Returns the other meaning of a word that also stands for an attribute: the `cpus` of a node can be its sockets. */
export function otherMeanings(cluster: Cluster, nesting: Nesting, attribute: Attribute): readonly Fix[] {
  const word = normalizeWord(attribute.name.text);
  const { block } = nesting[0];
  if (word === 'antiaffinity') return asAntiAffinity({ cluster, nesting, attribute });
  const mayBeSockets = /^cpus?$/.test(word) && block.keyword.text === 'node' && attributeIn(block, 'cores');
  return mayBeSockets ? asCores({ cluster, nesting, attribute }) : [];
}

/** Returns the fixes for a block that no other keyword would correct. */
export function unknownBlockFixes(cluster: Cluster, nesting: Nesting): readonly Fix[] {
  const [{ block, declaration }, parent] = nesting;
  // A missing brace can be the reason for its place.
  if (hasSyntaxErrors(declaration)) return [];
  const moves = blockMoves(cluster, nesting);
  if (moves) return moves;
  const keyword = block.keyword.text;
  const advice = adviceForWord(keyword, parent?.block.keyword.text);
  if (blockSchema(keyword)) return [];
  if (!advice) return isWordForBlock(keyword) ? [] : asComment(declaration, block, false);
  return advice.rewrite === 'comment by choice' ? asComment(declaration, block, false) : [];
}

const labelAttributes: Readonly<Partial<Record<string, readonly string[]>>> = {
  replica: ['storage', 'node', 'server', 'destination', 'target'],
  vhd: ['path'],
};

/** Returns the fix for a name that is written as an attribute: `node { name = A }`, `replica { storage = B }`. */
export function labelFixes({ block, declaration }: BlockAt): readonly Fix[] {
  const keyword = block.keyword.text;
  const names = labelAttributes[keyword] ?? ['name'];
  const [attribute, second] = names.flatMap((name) => attributeIn(block, name) ?? []);
  const [name, secondName] = textsOf(attribute?.value);
  if (!attribute || name === undefined || second || secondName !== undefined) return [];
  const edits = [
    insertion(declaration, block.keyword.span.end, ` ${writeName(name)}`),
    removeKeepingComments(declaration, attribute.span),
  ];
  return [{ title: `Change to ${keyword} ${writeName(name)}`, preferred: true, edits, declaresBlocks: true }];
}
