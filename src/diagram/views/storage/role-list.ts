/** The roles that use a Cluster Shared Volume, listed below cells that only have space for counts. */

import { groupBy } from '../../../util/arrays';
import { mergeAlike, type MergedEntry } from '../../filter/merge';
import { joinDetails } from '../../labels';
import { cardBlock, cardGap, cardGrid, stack, type LayoutBlock } from '../../layout/blocks';
import { withListLines, type Card } from '../../layout/card';
import { ruledHeading } from '../../layout/heading';
import { countedInImage } from '../image-names';
import { changedFirst, movableRoleCard, roleKey, type Role } from '../roles';
import type { StorageRow } from './cells';
import { describeSpace } from './contents';
import type { StorageInput } from './ownership';
import { markRoleCard } from './selection';

type Entry = MergedEntry<Role>;

/** Up to this many roles have cards of their own. */
const maxAlwaysListed = 4;
const maxListedWithFiles = 12;

/** Of many roles in a run, a folded row lists the affected ones. */
export function listedRoles(row: StorageRow, isUnfolded: boolean, input: StorageInput): readonly Entry[] {
  const isComplete = isUnfolded || !input.foldsUnaffected || row.users.length <= maxAlwaysListed;
  const roles = isComplete
    ? changedFirst(row.users, (role) => role.isAffected)
    : row.users.filter((role) => role.isAffected || input.pinned.has(role.id));
  const over = isUnfolded ? maxListedWithFiles : maxAlwaysListed;
  return mergeAlike(roles, input, { scope: `roles:${row.id}`, over, keyOf: roleKey });
}

function listedCard(entry: Entry, row: StorageRow, namesNode: boolean, input: StorageInput): Card {
  const card = countedInImage(movableRoleCard(entry, input), input);
  if (entry.toggle)
    return markRoleCard(withListLines(card, input.source.run || row.disks.length > 1 ? 1 : 4), entry.members, input);
  const [{ info, from }] = entry.members;
  const place = namesNode ? card.description : from && `from ${from}`;
  const single: Card = {
    ...card,
    id: `${row.id}>${card.id}`,
    locations: row.keys,
    detail: joinDetails(describeSpace(info, row.keys, input.cluster), place),
    description: namesNode ? undefined : card.description,
    detailColor: card.style === 'moved' ? 'accent-text' : undefined,
  };
  return markRoleCard(single, entry.members, input);
}

/** For a view without columns: each card names its node. */
export function rolesInGrid(
  entries: readonly Entry[],
  row: StorageRow,
  width: number,
  input: StorageInput,
): LayoutBlock {
  return cardGrid(
    entries.map((entry) => listedCard(entry, row, true, input)),
    width,
  );
}

/**
 * For a view with columns, where a card in a grid would seem to belong to the node above it. Merged cards take the whole
 * width, and single roles follow under the name of their node.
 */
export function rolesByNode(
  entries: readonly Entry[],
  row: StorageRow,
  width: number,
  input: StorageInput,
): LayoutBlock {
  const cardOf = (entry: Entry): Card => listedCard(entry, row, false, input);
  const merged = entries.filter(({ toggle }) => toggle).map((entry) => cardBlock(cardOf(entry), width));
  const byNode = groupBy(
    entries.filter(({ toggle }) => !toggle),
    ({ members }) => members[0].node,
  );
  // The roles of a guest cluster run on virtual machines, which have no column.
  const nodes = new Set([...input.cluster.nodes.all.map(({ name }) => name), ...byNode.keys()]);
  const lists = [...nodes].map((node) => {
    const own = byNode.get(node);
    const title = node === undefined ? 'Not on any node' : `On ${node}`;
    return own && stack([ruledHeading(title, width), cardGrid(own.map(cardOf), width)], 2);
  });
  return stack([...merged, ...lists], cardGap);
}
