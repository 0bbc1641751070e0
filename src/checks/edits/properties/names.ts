/** The names that a field of a form can refer to. */

import type { RefKind } from '../../../language/schema/types';
import { namespacesOfAttribute } from '../../../model/bind/report';
import type { Cluster } from '../../../model/cluster';
import { findGroup, membersOf } from '../../../model/guest-clusters';
import { collectionOfKind } from '../../../model/kinds';
import { diskHomeOf, isWitness } from '../../queries/disks';
import { enclosingBlock, type FormAttribute, type FormBlock } from './blocks';

interface Named {
  readonly name: string;
  readonly key: string;
}

/** In a guest cluster, nodes are its members and roles are its own. Resources are those of the same role. */
function elementsOf(cluster: Cluster, kind: RefKind, block: FormBlock | undefined): readonly Named[] {
  const keyOf = (keyword: string): string | undefined => enclosingBlock(block, keyword)?.label.toLowerCase();
  const guest = cluster.guestClusters.get(keyOf('guest_cluster'));
  if (kind === 'resource') return findGroup(cluster, keyOf('group'))?.resources ?? [];
  if (guest && kind === 'node') return membersOf(cluster, guest);
  return guest && kind === 'group' ? guest.groups : collectionOfKind(cluster, kind).all;
}

/** Returns the elements that an attribute can name. For a witness, these are the disks that no role uses. */
export function candidatesFor(cluster: Cluster, { schema }: FormAttribute, block?: FormBlock): readonly Named[] {
  switch (schema.type) {
    case 'reference':
    case 'references':
      return namespacesOfAttribute(schema).flatMap((kind) => elementsOf(cluster, kind, block));
    case 'dependency':
      return elementsOf(cluster, 'resource', block).filter(({ key }) => key !== block?.label.toLowerCase());
    case 'witness':
      return cluster.disks.all.filter(
        (disk) =>
          isWitness(cluster, disk) || ['available', 'reserved', 'unclustered'].includes(diskHomeOf(cluster, disk).kind),
      );
    default:
      return [];
  }
}
