/** What the Storage view draws: which disks move together, which are shared, who uses them, and what a run changes. */

import { Connectivity } from '../../../model/cabling';
import type { Cluster } from '../../../model/cluster';
import type { ClusterNode, Storage } from '../../../model/elements';
import { groupOfDisk, possibleOwners } from '../../../model/owners';
import { groupBy } from '../../../util/arrays';
import { formatCount } from '../../../util/text';
import { locationKey, type PathRoot } from '../../files';
import { countDisks, hasPathToCopy, hasWorkingPath, ownedDisksOf, type OwnedDisk } from '../elements';
import type { ViewInput } from '../input';
import { roleOf, rolesOf, type Role } from '../roles';
import type { PreviewInput } from '../selection';
import { diskContentsOf, locationsOf, mountPointsOf, type DiskContent } from './contents';

/** The disks in one storage that belong to a role, or to the available storage. */
export interface DiskGroup extends Pick<OwnedDisk, 'id' | 'storage' | 'owner' | 'from'> {
  readonly role: Role | undefined;
  readonly disks: readonly [OwnedDisk, ...OwnedDisk[]];
  /** Whether the run changes the role, a disk or a path. */
  readonly isAffected: boolean;
}

/** What is the same at every step. Numbers are indexes of roles and disks. */
interface DiskUse {
  /** By the key of a location. */
  readonly users: ReadonlyMap<string, readonly number[]>;
  readonly roots: readonly PathRoot[];
  readonly mountPoints: ReturnType<typeof mountPointsOf>;
  readonly ofRoles: readonly (readonly [role: number, disks: readonly number[]])[];
  readonly withoutRole: readonly number[];
  readonly shared: readonly number[];
  /** Filled on demand, by the key of a location. */
  readonly contents: Map<string, readonly DiskContent[]>;
}

const diskUses = new WeakMap<Cluster, DiskUse>();

function diskUseOf({ cluster, stateView }: ViewInput, roles: readonly Role[]): DiskUse {
  const users = new Map<string, number[]>();
  const roots = new Map<string, PathRoot>();
  for (const [index, { info }] of roles.entries()) {
    for (const location of locationsOf(cluster, info)) {
      const key = locationKey(location);
      const known = users.get(key);
      if (known) known.push(index);
      else users.set(key, [index]);
      if (typeof location !== 'string' && info.group?.guestCluster === undefined) roots.set(key, location);
    }
  }
  const indexes = new Map(roles.map(({ info }, index) => [info.group, index]));
  const holders = cluster.disks.all.map((disk) => {
    const { shared_volume, clustered, storage } = disk.values;
    const isWitness = cluster.quorum?.values.witness?.key === disk.key;
    if (shared_volume || isWitness || stateView.guestClusterOf(disk)) return 'shared';
    const group = groupOfDisk(cluster, disk);
    if (group) return indexes.get(group) ?? 'none';
    return clustered && cluster.storages.get(storage?.key)?.values.kind !== 'smb' ? 'none' : 'shared';
  });
  const byHolder = groupBy(holders.keys(), (index) => holders[index]);
  return {
    users,
    roots: [...roots.values()],
    mountPoints: mountPointsOf(cluster),
    ofRoles: [...byHolder].filter((entry): entry is [number, [number]] => typeof entry[0] === 'number'),
    withoutRole: byHolder.get('none') ?? [],
    shared: byHolder.get('shared') ?? [],
    contents: new Map(),
  };
}

function itemsAt<T>(items: readonly T[], indexes: readonly number[]): readonly T[] {
  return indexes.map((index) => items[index]).filter((item) => item !== undefined);
}

export function nameOrCount(disks: readonly OwnedDisk[]): string {
  return disks.length === 1 ? (disks[0]?.name ?? '') : countDisks(disks);
}

/** Returns the name of a single node, or else their number. */
export function nameOrCountNodes(names: readonly (string | undefined)[]): string | undefined {
  const [first, ...others] = new Set(names.filter((name) => name !== undefined));
  return others.length === 0 ? first : formatCount(others.length + 1, 'node');
}

/** The disks of a design at one step. */
export class Ownership {
  readonly input: ViewInput;
  /** Those of guest clusters too. */
  readonly roles: readonly Role[];
  readonly disks: readonly OwnedDisk[];
  readonly groups: DiskGroup[] = [];
  /** The disks that move with no role: CSVs, the witness, shares, and disks outside the host cluster. */
  readonly shared: readonly OwnedDisk[];
  /** The disks that the run changes, or whose roles it changes. */
  readonly affected: ReadonlySet<OwnedDisk>;
  readonly roots: readonly PathRoot[];
  readonly #use: DiskUse;
  readonly #withLostPath: ReadonlySet<Storage | undefined>;
  readonly #withoutPath: ReadonlyMap<Storage | undefined, readonly ClusterNode[]>;

  constructor(input: ViewInput) {
    const { cluster } = input;
    const guestRoles = cluster.guestClusters.all.flatMap(({ groups }) => groups.map((group) => roleOf(group, input)));
    this.input = input;
    this.roles = rolesOf(input).concat(guestRoles);
    this.disks = ownedDisksOf(input);
    this.#use = diskUses.get(cluster) ?? diskUseOf(input, this.roles);
    diskUses.set(cluster, this.#use);
    this.roots = this.#use.roots;
    this.shared = itemsAt(this.disks, this.#use.shared);
    const [storages, designed] = [cluster.storages.all, new Connectivity(cluster)];
    this.#withoutPath = new Map(
      storages.map((storage) => [storage, cluster.nodes.all.filter((node) => !hasWorkingPath(node, storage, input))]),
    );
    this.#withLostPath = new Set(
      storages.filter((one) => this.#withoutPath.get(one)?.some((node) => designed.reachesStorage(node, one))),
    );
    for (const [role, disks] of this.#use.ofRoles) this.#addGroups(this.roles[role], itemsAt(this.disks, disks));
    const others = itemsAt(this.disks, this.#use.withoutRole);
    for (const disks of groupBy(others, ({ owner, from }) => [owner, from].join('\n')).values())
      this.#addGroups(undefined, disks);
    this.affected = new Set([
      ...this.shared.filter((owned) => this.#changes(owned) || this.#hasAffectedUser(owned.disk.key)),
      ...this.groups.filter(({ isAffected }) => isAffected).flatMap(({ disks }) => disks),
    ]);
  }

  #addGroups(role: Role | undefined, all: readonly OwnedDisk[]): void {
    const only = all.length === 1 ? all[0] : undefined;
    for (const disks of only ? [[only] as const] : groupBy(all, ({ storage }) => storage).values()) {
      const { id, storage, owner, from } = disks[0];
      const isAffected =
        (role ? role.isAffected : disks.some(({ disk }) => this.#hasAffectedUser(disk.key))) ||
        disks.some((one) => this.#changes(one));
      this.groups.push({ id, storage, owner, from, role, disks, isAffected });
    }
  }

  /** Whether the run changes the owner, state, vote or paths of a disk. */
  #changes({ disk, name, kind, from, storage }: OwnedDisk): boolean {
    const { source, failedDisks } = this.input;
    const { run, state } = source;
    if (!run) return false;
    if (from !== undefined || run.changing.has(disk.key) || failedDisks.has(disk.key)) return true;
    if (this.#withLostPath.has(storage)) return true;
    if (kind !== 'witness') return false;
    return new Set([run.initial, state, run.final].map((at) => at?.get('witness', name, 'votes'))).size > 1;
  }

  /** Returns the roles that use a location. */
  usersOf(key: string): readonly Role[] {
    return itemsAt(this.roles, this.#use.users.get(key) ?? []);
  }

  /** Returns the roles that use any of some locations, each once. */
  usersOfAll(keys: readonly string[]): readonly Role[] {
    const indexes = new Set<number>();
    for (const key of keys) for (const index of this.#use.users.get(key) ?? []) indexes.add(index);
    return itemsAt(this.roles, [...indexes]);
  }

  /** Returns the role that a disk belongs to. */
  roleOf({ disk }: OwnedDisk): Role | undefined {
    const group = groupOfDisk(this.input.cluster, disk);
    return group && this.usersOf(disk.key).find(({ info }) => info.group === group);
  }

  #hasAffectedUser(key: string): boolean {
    return this.input.source.run !== undefined && this.usersOf(key).some((role) => role.isAffected);
  }

  contentsOf(key: string): readonly DiskContent[] {
    const [{ cluster }, { contents, mountPoints }] = [this.input, this.#use];
    const found =
      contents.get(key) ??
      diskContentsOf(key, cluster.disks.get(key), this.usersOf(key), mountPoints.get(key) ?? [], cluster);
    contents.set(key, found);
    return found;
  }

  /** Whether a disk, or a role that uses it, is selected or found. */
  isPinned({ id, disk }: OwnedDisk): boolean {
    const { pinned } = this.input;
    return pinned.size > 0 && (pinned.has(id) || this.usersOf(disk.key).some((role) => pinned.has(role.id)));
  }

  /** Returns the possible owners of the role that a disk belongs to; undefined if every node is one. */
  restrictedOwnersOf({ disk }: OwnedDisk): readonly ClusterNode[] | undefined {
    const { cluster, stateView } = this.input;
    const group = stateView.guestClusterOf(disk) ? undefined : groupOfDisk(cluster, disk);
    const owners = group && possibleOwners(cluster, group);
    return owners && owners.length < cluster.nodes.all.length ? owners : undefined;
  }

  /** Returns the possible owners of a disk that have no path to it, and none to its replica. */
  nodesWithoutPath({ disk, storage }: OwnedDisk): readonly ClusterNode[] {
    const { cluster, stateView } = this.input;
    const cut = this.#withoutPath.get(storage) ?? [];
    if (cut.length === 0 || stateView.guestClusterOf(disk)) return [];
    const group = groupOfDisk(cluster, disk);
    const owners = group ? possibleOwners(cluster, group) : disk.values.clustered ? cut : [];
    return cut.filter((node) => owners.includes(node) && !(disk.replica && hasPathToCopy(node, disk, this.input)));
  }
}

/** Everything that the parts of one Storage view share. */
export interface StorageInput extends PreviewInput {
  /** The ids of the disks and storages that the selected element needs. */
  readonly needed: ReadonlySet<string>;
  readonly ownership: Ownership;
  /** Whether the disks that the run does not change may be folded. */
  readonly foldsUnaffected: boolean;
  readonly unfoldsAllFiles: boolean;
}
