/** Deletes elements from a design, together with the references that mean nothing without them. */

import type { Edit, Place } from '../../language/declaration';
import { blockSchema } from '../../language/schema/schema';
import { endOfLine } from '../../language/span';
import { writeName } from '../../language/tokens';
import type { Attribute, Block, Item } from '../../language/tree';
import { affinityRulesOf } from '../../model/affinity';
import { blocksIn } from '../../model/bind/element';
import type { Cluster } from '../../model/cluster';
import { collectionOf } from '../../model/collection';
import type { Design } from '../../model/design';
import { isAvailabilityGroup, type ClusterNode, type Group, type Resource, type Scenario } from '../../model/elements';
import { arraysOf, isPreferredArrayUnknown, mirrorOf, mirrorsOf, type Mirror } from '../../model/mirrors';
import { filePathsOf, providersOfPath } from '../../model/needs/storage';
import { networkOfAddress } from '../../model/networks';
import { nodesThatCanTake } from '../../model/owners';
import { declaredVolumeOf, hostVolumeOf, resolvePath } from '../../model/paths';
import { dependencyKeys } from '../../model/values';
import { distinct, groupBy } from '../../util/arrays';
import { formatList, formatSome } from '../../util/text';
import { groupMbAtStart } from '../queries/load';
import { nameIndexOf, referencesOf, resolveReference } from '../queries/names';
import { pathNamesOf } from '../queries/path-names';
import { blocksAround } from '../queries/syntax';
import { classKeysOf } from './anti-affinity';
import { nodesByFreeMemory } from './change-element';
import { removeNeeds } from './dependency';
import { resourcesAndMachines } from './machine-folder';
import { withValues } from './new-blocks';
import {
  declarationBefore,
  isBlank,
  keepInList,
  removal,
  removeKeepingComments,
  removeStatement,
  startOfNextLine,
  type BlockAt,
} from './text';

/** An attribute, statement or label that names a deleted element, with the blocks around it, outermost first. */
interface Mention {
  readonly declaration: Place['declaration'];
  readonly blocks: readonly Block[];
  readonly item: Item;
  readonly places: Place[];
  /** Where the elements that it names are declared. */
  readonly declared: Place[];
}

/** What a deletion takes out of a design, by name. */
export interface Deleted {
  readonly chosen: readonly string[];
  /** The blocks that go with them, such as scenarios. */
  readonly dependents: readonly string[];
  /** The `expect` lines of scenarios that stay. */
  readonly expectations: readonly { readonly scenario: string; readonly text: string }[];
}

export type Deletion =
  | { readonly summary: string; readonly edits: readonly Edit[]; readonly deleted: Deleted }
  | { readonly refused: string };

/** Attributes that only state a preference or a location, so that the element works without them. */
const dispensable: ReadonlySet<string> = new Set([
  'owner',
  'preferred_owners',
  'preferred_site',
  'starts_after',
  'lower_quorum_priority_node',
  'maintenance_order',
  'site',
  'rack',
  'witness_site',
  'guid_on',
  'tier',
  'protected_by',
]);

/** Returns a function that checks whether text is inside one of the blocks. */
function insideOf(blocks: readonly BlockAt[]): (place: Place) => boolean {
  const byDeclaration = groupBy(blocks, ({ declaration }) => declaration);
  return ({ declaration, span }) =>
    byDeclaration.get(declaration)?.some(({ block }) => span.start >= block.span.start && span.end <= block.span.end) ??
    false;
}

function placeOf({ block, declaration }: BlockAt): Place {
  return { declaration, span: block.span };
}

/** Finds the references to the deleted elements, and to those inside them, from the rest of the design. */
function mentionsOf(design: Design, isDeleted: (place: Place) => boolean): readonly Mention[] {
  const names = nameIndexOf(design);
  const mentions = new Map<Item, Mention>();
  for (const reference of referencesOf(design)) {
    const { place } = reference.ref;
    const declared = resolveReference(names, reference);
    // Nodes share the names of their adapters, and the name leads to that of the first node.
    if (!declared || !isDeleted(declared.place) || isDeleted(place) || isKeptAdapter(design, declared, isDeleted))
      continue;
    const isAround = ({ span }: Item): boolean => span.start <= place.span.start && place.span.end <= span.end;
    const blocks: Block[] = [];
    let item: Item | undefined = place.declaration.blocks.find(isAround);
    for (let inner; item?.kind === 'block' && (inner = item.items.find(isAround)); item = inner) blocks.push(item);
    if (!item) continue;
    const mention = mentions.get(item) ?? { declaration: place.declaration, blocks, item, places: [], declared: [] };
    mention.places.push(place);
    mention.declared.push(declared.place);
    mentions.set(item, mention);
  }
  return [...mentions.values()];
}

function isKeptAdapter(
  { cluster }: Design,
  { kind, key }: { readonly kind: string; readonly key: string },
  isDeleted: (place: Place) => boolean,
): boolean {
  return (
    kind === 'adapter' &&
    cluster.nodes.all.some(({ adapters }) => adapters.some((one) => one.key === key && !isDeleted(placeOf(one))))
  );
}

/** Removes a block, and the blank line after it if there is also one before it. Comments around it stay. */
function removeBlock({ documents }: Design, { block, declaration }: BlockAt): Edit {
  const { text } = declaration;
  const edit = removeStatement(declaration, block.span);
  const { start, end } = edit.place.span;
  const above = start > 0 ? text.slice(0, start) : (declarationBefore(documents, declaration)?.text ?? '');
  const isBetweenBlankLines = /\n[ \t]*\r?\n$/.test(above) && isBlank(text, { start: end, end: endOfLine(text, end) });
  return isBetweenBlankLines ? removal(declaration, { start, end: startOfNextLine(text, end) }) : edit;
}

/** Returns those who need a deleted element without naming it: by a path, or by an address in its subnet. What they need is added to `needed`. */
function unnamedUsers(cluster: Cluster, isDeleted: (place: Place) => boolean, needed: Place[]): readonly string[] {
  const isGone = (element: BlockAt | undefined): boolean => element !== undefined && isDeleted(placeOf(element));
  const isMissed = (element: BlockAt | undefined): boolean => {
    if (element && isGone(element)) needed.push(placeOf(element));
    return isGone(element);
  };
  const isLost = (path: string, group: string): boolean => {
    const found = resolvePath(cluster, path);
    // A GUID in `guid_on` goes with the last node that knows it.
    const knowing =
      found.kind === 'volume' && found.by === 'node_guid'
        ? (found.onlyOn ?? []).map((key) => cluster.nodes.get(key))
        : [];
    return [
      ...(knowing.every(isGone) ? knowing : []),
      ...providersOfPath(cluster, path, group),
      // The volume can go while its disk stays.
      declaredVolumeOf(found)?.volume,
    ].some(isMissed);
  };
  // A dependency can name a Cluster Shared Volume, which is not a resource.
  const isLostDisk = (key: string): boolean => !cluster.resources.get(key) && isMissed(cluster.disks.get(key));
  const needsOne = (one: Resource): boolean =>
    filePathsOf(cluster, one).some(({ text }) => isLost(text, one.group)) ||
    isMissed(networkOfAddress(cluster, one)) ||
    dependencyKeys(one.values.depends_on).some(isLostDisk);
  const ofGuests = cluster.guestClusters.all.flatMap(({ groups }) => groups.flatMap(({ resources }) => resources));
  const users = [...resourcesAndMachines(cluster), ...ofGuests].filter(
    (one) => !one.isImplied && !isGone(one) && needsOne(one),
  );
  const mounted = cluster.disks.all.filter(({ volumes }) =>
    volumes.some((volume) => !isGone(volume) && isMissed(hostVolumeOf(cluster, volume))),
  );
  const witnesses = [cluster, ...cluster.guestClusters.all].filter(
    ({ quorum }) => !isGone(quorum) && isLost(quorum?.values.witness?.text ?? '', ''),
  );
  return [
    ...[...users, ...mounted].map(({ name }) => name),
    ...witnesses.map((one) => (one === cluster ? 'the witness' : `the witness of ${one.name}`)),
  ];
}

/** Returns the storages that have an array in a deleted site, rack or node. What they need is added to `needed`. */
function mirrorUsers(cluster: Cluster, isDeleted: (place: Place) => boolean, needed: Place[]): readonly string[] {
  return arraysOf(cluster).flatMap(({ storage, place }) => {
    if (!place || !isDeleted(placeOf(place)) || isDeleted(placeOf(storage))) return [];
    needed.push(placeOf(place));
    return storage.name;
  });
}

/** The places of `mirrored = true` follow from the nodes. Returns the mirrors for which the other nodes imply others. */
function mirrorsThatWouldMove(cluster: Cluster, isDeleted: (place: Place) => boolean): readonly Mirror[] {
  const implied = mirrorsOf(cluster).filter(
    ({ storage }) => storage.values.mirrored === true && !isDeleted(placeOf(storage)),
  );
  if (implied.length === 0) return [];
  const remaining = { ...cluster, nodes: collectionOf(cluster.nodes.all.filter((node) => !isDeleted(placeOf(node)))) };
  return implied.filter(({ storage, arrays }) => {
    const later = mirrorOf(remaining, storage.key)?.arrays;
    return arrays.some(({ place }, index) => place && place !== later?.[index]?.place);
  });
}

function writePlaces({ storage, arrays }: Mirror): readonly Edit[] {
  const names = arrays.flatMap(({ place }) => (place ? writeName(place.name) : []));
  return withValues(storage, { mirrored: `[${names.join(', ')}]` });
}

/** Returns those whose paths name a deleted computer or share. What they need is added to `needed`. */
function usersInPaths(design: Design, isDeleted: (place: Place) => boolean, needed: Place[]): readonly string[] {
  return pathNamesOf(design).flatMap(({ place, elements }) => {
    const missed = isDeleted(place) ? [] : elements.map(placeOf).filter(isDeleted);
    if (missed.length === 0) return [];
    needed.push(...missed);
    return userOfPath(design.cluster, place);
  });
}

function userOfPath(cluster: Cluster, place: Place): string {
  const blocks = blocksAround(place);
  const isWitness = blocks.at(-1)?.keyword.text === 'quorum';
  const user = blocks.findLast(({ keyword }) => blockSchema(keyword.text)?.label === 'name')?.label?.text;
  if (!isWitness) return user ?? 'the defaults';
  return blocks[0] === cluster.settings?.block ? 'the witness' : `the witness of ${user ?? ''}`;
}

/**
 * Returns new owners for the roles of deleted nodes, by their blocks. The largest go first, to the nodes with the fewest
 * roles that they should be apart from, and then with the most free memory.
 */
function newOwners(cluster: Cluster, isDeleted: (place: Place) => boolean): ReadonlyMap<Block, string> {
  const owners = new Map<Block, string>();
  const gone = new Set(cluster.nodes.all.filter((node) => isDeleted(placeOf(node))).map(({ key }) => key));
  if (gone.size === 0) return owners;
  const others = nodesByFreeMemory(cluster).filter(({ node }) => !gone.has(node.key));
  const groups = cluster.groups.all.filter(
    (group) => gone.has(group.values.owner?.key ?? '') && !isDeleted(placeOf(group)),
  );
  const rulesOf = affinityRulesOf(cluster);
  const apartKeys = (group: Group): readonly string[] => [
    ...classKeysOf(group).map((key) => `class ${key}`),
    ...rulesOf(group.key).flatMap(({ key, values }) => (values.kind?.startsWith('different') ? `rule ${key}` : [])),
  ];
  const onNode = groupBy(cluster.groups.all, ({ values }) => values.owner?.key);
  const taken = new Map(others.map(({ node }) => [node, onNode.get(node.key)?.flatMap(apartKeys) ?? []]));
  for (const group of groups.toSorted((one, other) => groupMbAtStart(other) - groupMbAtStart(one))) {
    const able = nodesThatCanTake(cluster, group);
    const keys = apartKeys(group);
    const conflicts = (node: ClusterNode): number =>
      keys.length === 0 ? 0 : (taken.get(node)?.filter((key) => keys.includes(key)).length ?? 0);
    const best = others
      .sort((one, other) => conflicts(one.node) - conflicts(other.node) || other.freeMb - one.freeMb)
      .find(({ node }) => able.includes(node));
    if (!best) continue;
    taken.get(best.node)?.push(...keys);
    best.freeMb -= groupMbAtStart(group);
    owners.set(group.block, best.node.name);
  }
  return owners;
}

function keptItems({ places }: Mention, { value }: Attribute) {
  const items = value?.kind === 'list' ? value.items : [];
  return items.filter((item) => !places.some((place) => place.span.start === item.span.start));
}

/** Takes the deleted elements out of an attribute; undefined if the attribute cannot do without them. */
function withoutMention(mention: Mention, attribute: Attribute, hasOtherCopies: boolean): readonly Edit[] | undefined {
  const { declaration } = mention;
  const { name, value, span } = attribute;
  const kept = keptItems(mention, attribute);
  const needs = name.text === 'needs' && removeNeeds(declaration, value, mention.places);
  if (needs) return [needs];
  // Without its empty list, a role could inherit a copy that it never had.
  const staysEmpty = name.text === 'protected_by' && hasOtherCopies;
  if (value?.kind === 'list' && (kept.length > 0 || staysEmpty)) return keepInList(declaration, value, kept);
  return dispensable.has(name.text) ? [removeKeepingComments(declaration, span)] : undefined;
}

/** Returns the block that makes no sense without the elements that it mentions, if there is one. */
function dependentBlock(mention: Mention): Block | undefined {
  const { item, blocks } = mention;
  const parent = blocks.at(-1);
  if (item.kind === 'at') return blocks[0];
  if (item.kind === 'block') {
    const isSpareReplica = parent?.keyword.text === 'availability_group' && blocksIn(parent, 'replica').length > 1;
    return isSpareReplica ? item : undefined;
  }
  if (item.kind !== 'attribute') return undefined;
  if (item.name.text === 'witness') return parent;
  return item.name.text === 'groups' && keptItems(mention, item).length < 2 ? parent : undefined;
}

/** Returns the scenarios that fail over to a deleted replica. */
function scenariosWithReplica(
  { scenarios, disks, resources }: Cluster,
  isDeleted: (place: Place) => boolean,
): readonly BlockAt[] {
  const usesOne = (statement: Scenario['statements'][number]): boolean => {
    const given = statement.kind === 'at' ? (statement.action?.arguments ?? []) : [];
    const [owner, target] = ['NAME', 'REPLICA'].map((name) =>
      given.find(({ slot }) => slot === name)?.words[0]?.text.toLowerCase(),
    );
    const resource = resources.get(owner);
    const replica =
      resource && isAvailabilityGroup(resource)
        ? resource.replicas.find(({ key }) => key === target)
        : disks.get(owner)?.replica;
    return replica !== undefined && isDeleted(placeOf(replica));
  };
  return scenarios.all.filter((scenario) => scenario.statements.some(usesOne) && !isDeleted(placeOf(scenario)));
}

function nameOf({ keyword, label }: Block): string {
  if (keyword.text === 'quorum') return 'the witness';
  if (!label) return `the ${keyword.text}`;
  if (keyword.text === 'scenario') return `the scenario “${label.text}”`;
  return keyword.text === 'replica' ? `the replica on ${label.text}` : label.text;
}

/** Names the block with a mention: a resource or adapter, or else the top-level block. */
function userOf({ blocks, item }: Mention): string {
  const [top = item] = blocks;
  const parent = blocks.at(-1);
  if (top.kind !== 'block') return 'the design';
  if (top.keyword.text === 'cluster' && item.kind === 'attribute')
    return `the cluster (${item.name.text.replaceAll('_', ' ')})`;
  if (parent?.keyword.text !== 'adapter') return nameOf(item.kind === 'attribute' && parent?.label ? parent : top);
  return `adapter ${nameOf(parent)} of ${top.label?.text ?? 'every node'}`;
}

/** Removals of neighbors can share the white space between them. */
export function withoutOverlaps(edits: readonly Edit[]): readonly Edit[] {
  return [...groupBy(edits, ({ place }) => place.declaration)].flatMap(([declaration, own]) => {
    let done = 0;
    return own
      .sort((one, other) => one.place.span.start - other.place.span.start)
      .map(({ place: { span }, newText }) => {
        const start = Math.max(done, span.start);
        done = Math.max(start, span.end);
        return { place: { declaration, span: { start, end: done } }, newText };
      });
  });
}

/**
 * Deletes top-level or nested blocks. Lists and needs lose their names, the roles of a node get other owners, and scenarios lose their
 * expectations about them. A scenario that acts on them is deleted too, as is an affinity rule that is left with one role.
 * Refuses if another element needs one of them.
 */
export function deleteElements(design: Design, elements: readonly BlockAt[]): Deletion {
  const { cluster } = design;
  const isChosen = insideOf(elements);
  const mentions = mentionsOf(design, isChosen);
  const dependents = [
    ...mentions.flatMap((mention) => {
      const block = dependentBlock(mention);
      return block ? [{ block, declaration: mention.declaration }] : [];
    }),
    ...scenariosWithReplica(cluster, isChosen),
  ];
  const deleted = [...new Map([...elements, ...dependents].map((one) => [one.block, one])).values()];
  const isDeleted = insideOf(deleted);
  const owners = newOwners(cluster, isDeleted);
  const needed: Place[] = [];
  const users = [
    ...unnamedUsers(cluster, isDeleted, needed),
    ...usersInPaths(design, isDeleted, needed),
    ...mirrorUsers(cluster, isDeleted, needed),
  ];
  const hasOtherCopies = [...cluster.replications.all, ...cluster.backups.all].some(
    (copy) => !isDeleted(placeOf(copy)),
  );
  const moving = mirrorsThatWouldMove(cluster, isDeleted);
  const edits = [...deleted.map((one) => removeBlock(design, one)), ...moving.flatMap(writePlaces)];
  for (const mention of mentions) {
    const { item, blocks, declaration, places } = mention;
    const [[top], [place]] = [blocks, places];
    if (!place || isDeleted(place)) continue;
    const owner = item.kind === 'attribute' && item.name.text === 'owner' && top ? owners.get(top) : undefined;
    const own =
      owner !== undefined
        ? [{ place, newText: writeName(owner) }]
        : item.kind === 'attribute'
          ? withoutMention(mention, item, hasOtherCopies)
          : item.kind === 'expect' && [removeKeepingComments(declaration, item.span)];
    if (own) edits.push(...own);
    else {
      users.push(userOf(mention));
      needed.push(...mention.declared);
    }
  }
  const namesOf = (some: readonly BlockAt[]): readonly string[] => distinct(some.map(({ block }) => nameOf(block)));
  const cannot = (names: readonly string[]): string => `${formatSome(names).replace(/^the/, 'The')} cannot be deleted`;
  const chosen = namesOf(elements);
  if (cluster.nodes.all.length > 0 && cluster.nodes.all.every((node) => isDeleted(placeOf(node)))) {
    return { refused: `${cannot(chosen)}: a cluster needs at least one node.` };
  }
  if (users.length > 0) {
    const byDeclaration = groupBy(needed, ({ declaration }) => declaration);
    const names = namesOf(deleted.filter((one) => byDeclaration.get(one.declaration)?.some(insideOf([one]))));
    return {
      refused: `${cannot(names)}: ${names.length > 1 ? 'they are' : 'it is'} needed by ${formatSome(distinct(users))}.`,
    };
  }
  // A list of places also says which array is preferred, and only the user knows that.
  const undecided = moving.find(isPreferredArrayUnknown)?.storage.name;
  if (undecided !== undefined) {
    const remedy = "Name their places in 'mirrored', the preferred one first.";
    return { refused: `${cannot(chosen)}: the nodes say where the arrays of ${undecided} are. ${remedy}` };
  }
  const also = distinct(dependents.map(({ block }) => nameOf(block)));
  const summary = `Deleted ${formatList([formatSome(chosen), ...(also.length > 0 ? [formatSome(also)] : [])])}.`;
  const expectations = mentions.flatMap(({ item: { kind, span }, blocks: [top], declaration }) =>
    kind === 'expect' && top && !isDeleted({ declaration, span })
      ? { scenario: nameOf(top), text: declaration.text.slice(span.start, span.end) }
      : [],
  );
  return { summary, edits: withoutOverlaps(edits), deleted: { chosen, dependents: also, expectations } };
}
