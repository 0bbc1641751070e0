/** The rule `storage/not-shared`, explained in docs/rules/storage/not-shared.md. */

import type { Edit, Fix } from '../../../language/declaration';
import { isAtLeast } from '../../../language/schema/version';
import { writeName } from '../../../language/tokens';
import type { Cluster } from '../../../model/cluster';
import { isVirtualMachine, type ClusterNode, type Storage } from '../../../model/elements';
import { possibleOwners, reaches } from '../../../model/owners';
import { storagesOf, usableReplicaOf } from '../../../model/replicas';
import { siteOf } from '../../../model/sites';
import { distinct } from '../../../util/arrays';
import { formatList, shortListOf } from '../../../util/text';
import { addToList, attributeIn, attributeText, insertStatements } from '../../edits/text';
import type { DisksOfGroup } from '../../facts/types';
import { formatSomeNames } from '../../phrases';
import { isPartlyConnected } from '../../queries/disks';
import { elementsIn } from '../../queries/elements';
import { blockLabelOf, writtenValueOf } from '../../queries/syntax';
import type { DeclarationRule, Found } from '../../rule';

/**
 * Finds storage to which some possible owners of a group with disks on it have no path. Reported once for each storage,
 * because its zoning is the cause.
 */
export const notShared: DeclarationRule = {
  code: 'storage/not-shared',
  severity: 'error',
  about: ['storage'],
  check: (declaration, { cluster, facts }) =>
    elementsIn(declaration, 'storage')
      .filter((storage) => isPartlyConnected(cluster, storage) && cluster.storages.get(storage.key) === storage)
      .flatMap((storage) => unreached(cluster, storage, facts.zoned(storage.key))),
};

interface AffectedGroup extends DisksOfGroup {
  /** Possible owners with and without a path to the storage. */
  readonly owners: readonly ClusterNode[];
  readonly cutOff: readonly ClusterNode[];
}

function unreached(cluster: Cluster, storage: Storage, groups: readonly DisksOfGroup[]): readonly Found[] {
  // Thousands of roles can be on a few disks.
  const limited = new Set(
    distinct(groups.flatMap(({ disks }) => disks)).filter((disk) => {
      const storages = storagesOf(cluster, disk);
      return !cluster.nodes.all.every((node) => storages.some((holder) => reaches(node, holder)));
    }),
  );
  const affected = groups.flatMap(({ group, disks }): readonly AffectedGroup[] => {
    if (!disks.some((disk) => limited.has(disk))) return [];
    // A replica on a wrong storage is reported there, and may be the missing path.
    if (disks.some((disk) => disk.replica && !usableReplicaOf(cluster, disk))) return [];
    const possible = possibleOwners(cluster, group);
    const hasPath = (node: ClusterNode): boolean =>
      disks.every((disk) => storagesOf(cluster, disk).some((one) => reaches(node, one)));
    const owners = possible.filter(hasPath);
    const cutOff = possible.filter((node) => !hasPath(node));
    return cutOff.length > 0 ? [{ group, disks, owners, cutOff }] : [];
  });
  if (affected.length === 0) return [];
  const nodes = cluster.nodes.all.filter((node) => affected.some(({ cutOff }) => cutOff.includes(node)));
  const names = formatSomeNames(nodes);
  const lost = affected.map(({ group }) => group.name);
  return [
    {
      message: `${names} ${nodes.length > 1 ? 'have' : 'has'} no path to storage ${storage.name}, but can own ${shortListOf(lost, maxShown)}.`,
      detail: `${describeEffect(affected)}.`,
      place: writtenValueOf(storage, storage.values.nodes ? 'nodes' : 'networks'),
      related: affected.flatMap(({ disks, group }) =>
        disks.map((disk) => ({
          place: blockLabelOf(disk),
          message: `Disk ${disk.name} is used by role ${group.name}.`,
        })),
      ),
      fixes: [addReplicas(cluster, storage, affected, nodes), connect(storage, nodes), ...narrow(affected)].filter(
        (fix) => fix !== undefined,
      ),
    },
  ];
}

/**
 * Describes the effect: a disk of the group has to come online on the node; a Cluster Shared Volume is accessible through its coordinator node.
 */
function describeEffect(affected: readonly AffectedGroup[]): string {
  const group = affected.length > 1 ? 'such a role' : 'it';
  const withOwn = affected.filter(({ disks }) => disks.some((disk) => !disk.values.shared_volume));
  if (withOwn.length === affected.length) {
    return `If ${group} fails over there, its disk cannot come online, and nothing in it starts`;
  }
  if (withOwn.length === 0) {
    return `If ${group} fails over there, its Cluster Shared Volume is only accessible over the network, through the coordinator node`;
  }
  return 'If a role with a disk of its own fails over there, the disk cannot come online, and nothing in the role starts; Cluster Shared Volumes are only accessible over the network';
}

/** Maximum number of groups to name in a message. */
const maxShown = 3;

/** Returns the fix for a stretched cluster: replicas on the storage of the other site, which the nodes can access. */
function addReplicas(
  cluster: Cluster,
  storage: Storage,
  affected: readonly AffectedGroup[],
  nodes: readonly ClusterNode[],
): Fix | undefined {
  const site = siteOf(cluster, storage);
  if (site === undefined || !isAtLeast(cluster.version, '2016')) return undefined;
  const serves = (other: Storage, node: ClusterNode): boolean =>
    reaches(node, other) && siteOf(cluster, node) === siteOf(cluster, other);
  const target = cluster.storages.all.find(
    (other) =>
      siteOf(cluster, other) !== site && other.values.kind !== 'smb' && nodes.every((node) => serves(other, node)),
  );
  const disks = distinct(affected.flatMap((group) => group.disks)).filter(
    ({ replica }) => replica?.key !== target?.key,
  );
  if (!target || storage.values.kind === 'smb' || disks.some(({ replica }) => replica)) return undefined;
  const edits = disks.map((disk) =>
    insertStatements(disk, [`replica ${writeName(target.name)}`], disk.block.items.at(-1)),
  );
  return { title: `Add a replica on ${target.name} to ${formatSomeNames(disks)}`, preferred: false, edits };
}

function connect(storage: Storage, nodes: readonly ClusterNode[]): Fix | undefined {
  const list = attributeIn(storage.block, 'nodes')?.value;
  // A node that is listed already lacks an adapter instead.
  if (list?.kind !== 'list' || nodes.some((node) => storage.values.nodes?.some(({ key }) => key === node.key)))
    return undefined;
  const names = nodes.map((node) => node.name);
  const edits = [addToList(storage.declaration, list, names.map(writeName))];
  return { title: `Connect ${formatList(names)} to ${storage.name}`, preferred: false, edits };
}

/**
 * Returns the fix that restricts the possible owners of the groups to nodes with a path. Not offered if a group would
 * have no owner, starts on another node, or has a list of owners already.
 */
function narrow(affected: readonly AffectedGroup[]): readonly Fix[] {
  const edits = affected.flatMap(({ group, owners }): readonly Edit[] => {
    const resource = group.resources.find(isVirtualMachine) ?? group.resources[0];
    if (!resource || owners.length === 0 || attributeIn(resource.block, 'possible_owners')) return [];
    const { owner } = group.values;
    if (owner && owners.every(({ key }) => key !== owner.key)) return [];
    const list = `[${owners.map((node) => writeName(node.name)).join(', ')}]`;
    const last = resource.block.items.findLast((item) => item.kind === 'attribute') ?? resource.block.items.at(-1);
    return [insertStatements(resource, [attributeText(resource, 'possible_owners', list, last)], last)];
  });
  if (edits.length < affected.length) return [];
  const groups = formatList(affected.map(({ group }) => group.name));
  return [{ title: `Limit the possible owners of ${groups} to nodes with a path`, preferred: false, edits }];
}
