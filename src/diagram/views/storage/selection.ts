/** A selection in the Storage view: the disks and storages that it needs, and the effect of its failure on merged cards. */

import { locationKey } from '../../files';
import { ids } from '../../ids';
import { joinDetails } from '../../labels';
import type { Card } from '../../layout/card';
import { effectLooks } from '../../paint/effects';
import { describeAffectedCount, mergeEffects, type Effect } from '../../preview';
import { isOff, roleNoun, type Role } from '../roles';
import { withEffect } from '../selection';
import { locationsOf } from './contents';
import type { Ownership, StorageInput } from './ownership';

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
export function effectOnRoles(roles: readonly Role[], { preview }: StorageInput): Effect | undefined {
  return preview && mergeEffects(roles.filter((role) => !isOff(role)).map(({ id }) => preview.effects.get(id)));
}

/** Adds to the card of a node what happens to some of its roles. The node itself is not affected, so only words say it. */
export function withEffectOnRoles(card: Card, roles: readonly Role[], input: StorageInput): Card {
  const effect = effectOnRoles(roles, input);
  if (!effect) return card;
  const detail = joinDetails(card.detail, describeAffectedCount(effect, roleNoun(roles)));
  return { ...card, state: undefined, detail, detailColor: effectLooks[effect.level].color };
}

/** Marks the card of one or several roles. */
export function markRoleCard(card: Card, roles: readonly Role[], input: StorageInput): Card {
  return withEffect(card, input, effectOnRoles(roles, input));
}
