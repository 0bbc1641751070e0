/** Deletes an element from a design, together with the references that mean nothing without it. */

import type { Edit, Place } from '../../language/declaration';
import { endOfLine } from '../../language/span';
import { writeName } from '../../language/tokens';
import type { Attribute, Block, Item } from '../../language/tree';
import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import { disksOfMachine, groupOfDisk, nodesThatCanTake } from '../../model/owners';
import { formatList, formatSome } from '../../util/text';
import { groupMbAtStart } from '../queries/load';
import { nameIndexOf, referencesOf, resolveReference } from '../queries/names';
import { nodesByFreeMemory, type DesignEdit } from './change-element';
import {
  declarationBefore,
  isBlank,
  removal,
  removeFromList,
  removeStatement,
  startOfNextLine,
  type BlockAt,
} from './text';

/** A top-level element with a name. */
export type DeletableElement = BlockAt & { readonly name: string; readonly key: string; readonly kind: string };

/** An attribute or statement that names the deleted element, with the blocks around it, outermost first. */
interface Mention {
  readonly declaration: Place['declaration'];
  readonly blocks: readonly Block[];
  readonly item: Item;
  readonly places: Place[];
}

/** Attributes that only state a preference, so that the design means nearly the same without them. */
const preferences: ReadonlySet<string> = new Set([
  'owner',
  'preferred_owners',
  'starts_after',
  'lower_quorum_priority_node',
]);

function contains({ block, declaration }: BlockAt, place: Place): boolean {
  return place.declaration === declaration && place.span.start >= block.span.start && place.span.end <= block.span.end;
}

/** Finds the references to the element, and to the elements inside it, from the rest of the design. */
function mentionsOf(design: Design, element: BlockAt): readonly Mention[] {
  const names = nameIndexOf(design);
  const mentions = new Map<Item, Mention>();
  for (const reference of referencesOf(design)) {
    const { place } = reference.ref;
    const declared = resolveReference(names, reference);
    if (!declared || !contains(element, declared.place) || contains(element, place)) continue;
    const isAround = ({ span }: Item): boolean => span.start <= place.span.start && place.span.end <= span.end;
    const blocks: Block[] = [];
    let item: Item | undefined = place.declaration.blocks.find(isAround);
    for (let inner; item?.kind === 'block' && (inner = item.items.find(isAround)); item = inner) blocks.push(item);
    if (!item) continue;
    const mention = mentions.get(item) ?? { declaration: place.declaration, blocks, item, places: [] };
    mention.places.push(place);
    mentions.set(item, mention);
  }
  return [...mentions.values()];
}

/** Removes a top-level block, and the blank line after it if there is also one before it. Comments around it stay. */
function removeTopBlock({ documents }: Design, { block, declaration }: BlockAt): Edit {
  const { text } = declaration;
  const edit = removeStatement(declaration, block.span);
  const { start, end } = edit.place.span;
  const above = start > 0 ? text.slice(0, start) : (declarationBefore(documents, declaration)?.text ?? '');
  const isBetweenBlankLines = /\n[ \t]*\r?\n$/.test(above) && isBlank(text, { start: end, end: endOfLine(text, end) });
  return isBetweenBlankLines ? removal(declaration, { start, end: startOfNextLine(text, end) }) : edit;
}

/** Returns the roles whose files are on a disk. */
function usersOfDisk(cluster: Cluster, key: string): readonly string[] {
  const disk = cluster.disks.get(key);
  const group = disk && groupOfDisk(cluster, disk);
  if (!disk || group) return group ? [group.name] : [];
  return cluster.virtualMachines.all
    .filter((one) => disksOfMachine(cluster, one).includes(disk))
    .map(({ name }) => name);
}

/** Returns new owners for the groups of a node, by their blocks. The largest go first, to the nodes with the most free memory. */
function newOwners(cluster: Cluster, nodeKey: string): ReadonlyMap<Block, string> {
  const others = nodesByFreeMemory(cluster).filter(({ node }) => node.key !== nodeKey);
  const groups = cluster.groups.all.filter(({ values }) => values.owner?.key === nodeKey);
  const owners = new Map<Block, string>();
  for (const group of groups.toSorted((one, other) => groupMbAtStart(other) - groupMbAtStart(one))) {
    const able = nodesThatCanTake(cluster, group);
    const best = others.sort((one, other) => other.freeMb - one.freeMb).find(({ node }) => able.includes(node));
    if (!best) continue;
    best.freeMb -= groupMbAtStart(group);
    owners.set(group.block, best.node.name);
  }
  return owners;
}

/** Takes the element out of an attribute; undefined if the attribute cannot do without it. */
function withoutMention({ declaration, places }: Mention, { name, value, span }: Attribute): Edit | undefined {
  const items = value?.kind === 'list' ? value.items : [];
  const kept = items.filter((item) => !places.some((place) => place.span.start === item.span.start));
  if (value?.kind !== 'list' || kept.length === 0) {
    return preferences.has(name.text) ? removeStatement(declaration, span) : undefined;
  }
  const [only, ...more] = items.filter((item) => !kept.includes(item));
  const rewritten = `[${kept.map((item) => declaration.text.slice(item.span.start, item.span.end)).join(', ')}]`;
  const removed = only && more.length === 0 ? removeFromList(declaration, value, only) : undefined;
  return removed ?? { place: { declaration, span: value.span }, newText: rewritten };
}

function labelOf(block: Block | undefined): string {
  return block?.label?.text ?? `the ${block?.keyword.text ?? 'design'}`;
}

/**
 * Deletes an element. Lists lose its name, the roles of a node get other owners, and scenarios lose their expectations
 * about it; a scenario that acts on it is deleted too. Refuses if another element needs it.
 */
export function deleteElement(design: Design, element: DeletableElement): DesignEdit {
  const { cluster } = design;
  const mentions = mentionsOf(design, element);
  const owners = element.kind === 'node' ? newOwners(cluster, element.key) : undefined;
  const scenarios = new Map(
    mentions.flatMap(({ item, blocks: [block], declaration }) =>
      item.kind === 'at' && block ? [[block, declaration]] : [],
    ),
  );
  const users = element.kind === 'disk' ? [...usersOfDisk(cluster, element.key)] : [];
  const edits = [element, ...[...scenarios].map(([block, declaration]) => ({ block, declaration }))].map((one) =>
    removeTopBlock(design, one),
  );
  for (const mention of mentions) {
    const { item, blocks, declaration, places } = mention;
    const [top] = blocks;
    if (top && scenarios.has(top)) continue;
    const owner = item.kind === 'attribute' && item.name.text === 'owner' && top ? owners?.get(top) : undefined;
    const edit =
      owner !== undefined && places[0]
        ? { place: places[0], newText: writeName(owner) }
        : item.kind === 'attribute'
          ? withoutMention(mention, item)
          : item.kind === 'expect' && removeStatement(declaration, item.span);
    if (edit) edits.push(edit);
    else users.push(labelOf(top));
  }
  if (users.length > 0)
    return { refused: `${element.name} cannot be deleted: it is needed by ${formatSome([...new Set(users)])}.` };
  const also = [...scenarios.keys()].map((block) => `the scenario “${labelOf(block)}”`);
  return { summary: `Deleted ${formatList([element.name, ...also])}.`, edits };
}
