/** The names that a field of a form can refer to. */

import type { RefKind, Referring } from '../../../language/schema/types';
import type { Block } from '../../../language/tree';
import { neededResources } from '../../../model/applications';
import { namespacesOfAttribute } from '../../../model/bind/report';
import type { Cluster } from '../../../model/cluster';
import { findGroup, membersOf, allGroups } from '../../../model/guest-clusters';
import { collectionOfKind } from '../../../model/kinds';
import { nameInRole } from '../../../model/share-names';
import { unique } from '../../../util/arrays';
import { diskHomeOf, isWitness } from '../../queries/disks';
import { offeredResources } from '../../queries/serving-resources';
import { enclosingBlock, type FormAttribute, type FormBlock } from './blocks';

interface Named {
  readonly name: string;
  readonly key: string;
  readonly block: Block;
}

/** In a guest cluster, nodes are its members and roles are its own. Resources are those of the same role. */
function elementsOf(cluster: Cluster, kind: RefKind, block: FormBlock | undefined): readonly Named[] {
  const keyOf = (keyword: string): string | undefined => enclosingBlock(block, keyword)?.label.toLowerCase();
  const guest = cluster.guestClusters.get(keyOf('guest_cluster'));
  if (kind === 'resource') {
    const resources = findGroup(cluster, keyOf('group'))?.resources ?? [];
    return resources.map((resource) => {
      const name = nameInRole(resource, resources);
      return { ...resource, name, key: name.toLowerCase() };
    });
  }
  if (guest && kind === 'node') return membersOf(cluster, guest);
  return guest && kind === 'group' ? guest.groups : collectionOfKind(cluster, kind).all;
}

/** Of equal names, the first counts. Where a virtual machine or a role can be named, so can the role of a guest cluster. */
function referableElements(
  cluster: Cluster,
  schema: Referring,
  block: FormBlock | undefined,
  isNeed: boolean,
): readonly Named[] {
  const all = namespacesOfAttribute(schema).flatMap((kind) => {
    if (kind === 'resource' && schema.orTo) return [...offeredResources(cluster), ...neededResources(cluster)];
    const elements = kind === 'group' && schema.orTo ? allGroups(cluster) : elementsOf(cluster, kind, block);
    const hasItself = isNeed && (kind === 'resource' || kind === block?.keyword);
    return hasItself ? elements.filter((one) => one.block !== block?.own?.block) : elements;
  });
  return schema.orTo ? unique(all, ({ key }) => key) : all;
}

/** Returns the elements that an attribute can name. For a witness, these are the disks that no role uses. */
export function candidatesFor(cluster: Cluster, { schema }: FormAttribute, block?: FormBlock): readonly Named[] {
  switch (schema.type) {
    case 'reference':
    case 'references':
    case 'dependency':
      return referableElements(cluster, schema, block, schema.type === 'dependency');
    case 'witness':
      return cluster.disks.all.filter(
        (disk) =>
          isWitness(cluster, disk) || ['available', 'reserved', 'unclustered'].includes(diskHomeOf(cluster, disk).kind),
      );
    default:
      return [];
  }
}
