/** Why a node cannot own or reach the disks of a row in the Storage view. */

import type { ClusterNode } from '../../../model/elements';
import { isWorking } from '../../../run/status/states';
import { groupBy } from '../../../util/arrays';
import { joinDetails } from '../../labels';
import type { ColorRole } from '../../paint/theme';
import { hasPathToCopy, hasWorkingPath, type OwnedDisk } from '../elements';
import { someNames } from '../image-names';
import { isOff } from '../roles';
import type { StorageRow } from './matrix';
import { nameOrCount, type StorageInput } from './ownership';

interface RestrictionLook {
  /** For a cell, such as "no path". */
  readonly words: string;
  /** For the legend, if the cell is too narrow for words. */
  readonly legend: string;
  readonly color: ColorRole;
}

export interface Restriction extends RestrictionLook {
  readonly reason: string;
}

/** Only a missing path of a possible owner is a fault. */
const looks = {
  excluded: { words: 'cannot own', legend: 'not a possible owner', color: 'muted' },
  partlyExcluded: { words: 'not all', legend: 'not a possible owner of all these disks', color: 'warning' },
  replica: { words: 'via replica', legend: 'no path to this storage', color: 'muted' },
  unconnected: { words: 'no path', legend: 'no path to this storage', color: 'muted' },
  redirected: { words: 'redirected', legend: 'redirected', color: 'warning' },
  missingPath: { words: 'no path', legend: 'lacks a path', color: 'failed' },
} as const satisfies Record<string, RestrictionLook>;

/** Whether the roles of a node without a path still reach their Cluster Shared Volumes, through the owners. */
function isRedirected(node: ClusterNode, { disks, users, storage }: StorageRow, input: StorageInput): boolean {
  const isServed = ({ disk, owner }: OwnedDisk): boolean => {
    const ownerNode = input.cluster.nodes.get(owner?.toLowerCase());
    if (!ownerNode || !disk.values.shared_volume) return false;
    return !['down', 'no_quorum'].includes(input.nodeState(ownerNode)) && hasWorkingPath(ownerNode, storage, input);
  };
  if (!input.source.run) return false;
  const wanted = users.filter((role) => role.node === node.name && !isOff(role));
  return wanted.length > 0 && wanted.every(isWorking) && disks.every(isServed);
}

/** Returns the possible owners that lack a path to a disk of the row. */
function nodesWithoutPath({ disks }: StorageRow, { ownership }: StorageInput): ReadonlySet<ClusterNode> {
  return new Set(disks.flatMap((disk) => ownership.nodesWithoutPath(disk)));
}

/** Returns the restriction of each node, in the order of the nodes. */
export function restrictionsOf(row: StorageRow, input: StorageInput): readonly (Restriction | undefined)[] {
  const { disks, storage } = row;
  const cut = nodesWithoutPath(row, input);
  const restricted = disks.flatMap((disk) => {
    const owners = input.ownership.restrictedOwnersOf(disk);
    return owners ? { name: disk.name, owners } : [];
  });
  return input.cluster.nodes.all.map((node) => {
    const excluded = restricted.filter(({ owners }) => !owners.includes(node));
    if (excluded.length > 0 && excluded.length === disks.length)
      return { ...looks.excluded, reason: `${node.name} is not a possible owner of ${nameOrCount(disks)}` };
    if (!storage || hasWorkingPath(node, storage, input)) {
      const reason = `${node.name} is not a possible owner of ${someNames(excluded, 'disk', input)}`;
      return excluded.length > 0 ? { ...looks.partlyExcluded, reason } : undefined;
    }
    const noPath = `${node.name} has no path to ${storage.name}`;
    if (disks.every(({ disk }) => hasPathToCopy(node, disk, input)))
      return { ...looks.replica, reason: `${node.name} only has a path to the replica` };
    if (!cut.has(node)) return { ...looks.unconnected, reason: noPath };
    if (isRedirected(node, row, input))
      return { ...looks.redirected, reason: `${noPath}, so its I/O goes through the owner` };
    return { ...looks.missingPath, reason: noPath };
  });
}

/** Says which possible owners have no path, or a redirected one. */
export function describePaths(row: StorageRow, input: StorageInput): string {
  const byWords = groupBy(nodesWithoutPath(row, input), (node) =>
    isRedirected(node, row, input) ? looks.redirected.words : looks.missingPath.words,
  );
  return joinDetails(...[...byWords].map(([words, nodes]) => `${words} from ${someNames(nodes, 'node', input)}`));
}

const maxOwnersNamed = 4;

/** Names the possible owners of a single disk, if they are restricted. */
export function describePossibleOwners([disk, second]: readonly OwnedDisk[], input: StorageInput): string | undefined {
  const owners = disk && !second ? input.ownership.restrictedOwnersOf(disk) : undefined;
  if (!owners) return undefined;
  return owners.length === 0 ? 'no possible owner' : `only on ${someNames(owners, 'node', input, maxOwnersNamed)}`;
}
