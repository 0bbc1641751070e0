/** Finds the block of an element by the id of its row or shape. */

import type { BlockAt } from '../../checks/edits/text';
import { firstNamed } from '../../checks/queries/names';
import { parseId } from '../../diagram/ids';
import type { Cluster } from '../../model/cluster';
import { isAvailabilityGroup } from '../../model/elements';
import { namespaces } from '../../model/kinds';

type NamedBlock = BlockAt & { readonly name: string; readonly key: string };

interface Owner {
  readonly owner: BlockAt;
  readonly parts: readonly NamedBlock[];
}

function ownersNamed({ nodes, disks, resources }: Cluster, kind: string, key: string): readonly Owner[] {
  const [node, disk, resource] = [nodes.get(key), disks.get(key), resources.get(key)];
  if (kind === 'adapter') return node ? [{ owner: node, parts: node.adapters }] : [];
  return [
    ...(disk ? [{ owner: disk, parts: disk.replica ? [disk.replica] : [] }] : []),
    ...(resource && isAvailabilityGroup(resource) ? [{ owner: resource, parts: resource.replicas }] : []),
  ];
}

/**
 * Finds an adapter or replica, and its owner. Both names can contain the slash between them. The copy of a disk on its
 * own storage has only an owner.
 */
export function findPart(
  cluster: Cluster,
  id: string,
): { readonly owner: BlockAt; readonly part: NamedBlock | undefined } | undefined {
  const { kind, key } = parseId(id);
  if (kind !== 'adapter' && kind !== 'replica') return undefined;
  const found = [...key.matchAll(/\//g)].flatMap(({ index }) =>
    ownersNamed(cluster, kind, key.slice(0, index)).map(({ owner, parts }) => ({
      owner,
      part: parts.find((one) => one.key === key.slice(index + 1)),
    })),
  );
  return found.find(({ part }) => part) ?? found[0];
}

/** Finds an element that has a name of its own, or the `quorum` block of a witness. */
export function findElement(cluster: Cluster, id: string): NamedBlock | undefined {
  const { kind, key } = parseId(id);
  if (kind === 'witness') return cluster.quorum;
  if (kind === 'adapter' || kind === 'replica') return findPart(cluster, id)?.part;
  const namespace = namespaces.find((one) => one === kind);
  return namespace && firstNamed(cluster, namespace, key);
}
