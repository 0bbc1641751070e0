/** Looks up what applications need by name, so that a rule reads no other part of the design. */

import { blocks } from '../language/schema/schema';
import type { Member } from './applications';
import type { Cluster } from './cluster';
import { findGroup } from './guest-clusters';
import { collectionOfKind } from './kinds';

const { needs } = blocks.application.attributes;

/** In the order in which a name in `needs` is looked up. */
export const memberKinds = [needs.to, ...needs.orTo];

export function findMember(cluster: Cluster, key: string, kinds = memberKinds): Member | undefined {
  for (const kind of kinds) {
    const found = kind === 'group' ? findGroup(cluster, key) : collectionOfKind(cluster, kind).get(key);
    if (found) return found;
  }
  return undefined;
}
