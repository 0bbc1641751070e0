/** A selection in the Storage view: the disks and storages that it needs, and the effect of its failure on merged cards. */

import { formatNumber } from '../../../util/text';
import { locationKey } from '../../files';
import { ids } from '../../ids';
import type { Card } from '../../layout/card';
import { mergeEffects, type Effect } from '../../preview';
import { ownerAfterFailure, type OwnedDisk } from '../elements';
import { isOff, type Role } from '../roles';
import { withEffect } from '../selection';
import { locationsOf } from './contents';
import { nameOrCountNodes, type Ownership, type StorageInput } from './ownership';

/** Returns the ids of the disks and storages that the selected role or disk needs. */
export function storageNeededBySelection({ input, roles, disks }: Ownership): ReadonlySet<string> {
  const { cluster, selected } = input;
  const needed = new Set<string>();
  if (selected === undefined) return needed;
  const role = roles.find(({ id }) => id === selected);
  const keys = new Set(role ? locationsOf(cluster, role.info).map(locationKey) : []);
  for (const { id, disk, storage } of disks) {
    if (id !== selected && !keys.has(disk.key)) continue;
    needed.add(id);
    if (storage) needed.add(ids.storage(storage.name));
  }
  return needed;
}

/** Marks the card of a storage, or of one or several disks. */
export function markStorageCard(card: Card, input: StorageInput): Card {
  const { preview, needed } = input;
  const marked: Card = needed.has(card.id) ? { ...card, emphasis: 'marked' } : card;
  const merged = preview && card.members && mergeEffects(card.members.map(({ id }) => preview.effects.get(id)));
  return withEffect(marked, input, merged);
}

/** Roles that are off do not count. */
function effectOnRoles(roles: readonly Role[], { preview }: StorageInput): Effect | undefined {
  return preview && mergeEffects(roles.filter((role) => !isOff(role)).map(({ id }) => preview.effects.get(id)));
}

/** Marks the card of one or several roles. */
export function markRoleCard(card: Card, roles: readonly Role[], input: StorageInput): Card {
  return withEffect(card, input, effectOnRoles(roles, input));
}

/** A preview leaves the disks of a role with their former owner, so words say where they go. */
export function describePreviewedMove(
  disks: readonly OwnedDisk[],
  effect: Effect | undefined,
  input: StorageInput,
): string | undefined {
  if (!input.afterFailure) return undefined;
  const moving = disks.filter((disk) => ownerAfterFailure(disk, input) !== disk.owner);
  const targets = nameOrCountNodes(moving.map((disk) => ownerAfterFailure(disk, input)));
  if (targets === undefined) return undefined;
  if (disks.length > 1) return `${formatNumber(moving.length)} ${moving.length === 1 ? 'moves' : 'move'} to ${targets}`;
  return `${effect?.level === 'down' ? 'stays down on' : 'moves to'} ${targets}`;
}
