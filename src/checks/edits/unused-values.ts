/** Finds names, addresses, drive letters and files that a design does not use yet. */

import type { Cluster } from '../../model/cluster';
import type { Storage } from '../../model/elements';
import { namespaces } from '../../model/kinds';
import { isInSubnet } from '../../model/networks';
import { resolvePath } from '../../model/paths';
import { driveLetters, numberedGuid, rootOfGuid } from '../../util/volume-roots';
import { firstNamed } from '../queries/names';
import { formatProblems, maxNameLength } from '../queries/text-formats';

/** Returns `HV-10` for `HV-09`, `HostC` for `HostB`, `Files2` for `Files`, and `SQL Data 2` for `SQL Data`. */
export function successorOf(name: string): string {
  const digits = /\d{1,9}$/.exec(name)?.[0];
  if (digits) return name.slice(0, -digits.length) + `${Number(digits) + 1}`.padStart(digits.length, '0');
  if (!/(?:^|[^A-Z])[A-Y]$/.test(name)) return `${name}${name.includes(' ') ? ' ' : ''}2`;
  return name.slice(0, -1) + String.fromCharCode(name.charCodeAt(name.length - 1) + 1);
}

/** Returns a name without the characters that Windows forbids in a folder. */
export function folderNameOf(name: string): string {
  return name.replaceAll(/[\\/:*?"<>|]|\.$/g, '_');
}

export const noDriveLetter = { refused: 'All drive letters are in use.' } as const;

/** Each value is returned only once, so that several new elements can be written in one edit. */
export class UnusedValues {
  readonly #given = new Set<string>();
  #files: ReadonlySet<string> | undefined;
  #lastGuidNumber = 0;

  constructor(private readonly cluster: Cluster) {}

  /** Takes a value if it is still available. */
  #take(kind: string, value: string): boolean {
    const key = `${kind} ${value.toLowerCase()}`;
    return !this.#given.has(key) && Boolean(this.#given.add(key));
  }

  #first(kind: string, first: string, isUsed: (value: string) => boolean, next = successorOf): string {
    let value = first;
    while (isUsed(value) || !this.#take(kind, value)) value = next(value);
    return value;
  }

  /** Returns the name or the first of its successors that no element has, so that a scenario can use it without a kind. */
  name(first: string): string {
    return this.#first('name', first, (name) =>
      namespaces.some((kind) => firstNamed(this.cluster, kind, name.toLowerCase())),
    );
  }

  /** Returns a valid computer name like `wanted` that no computer or network name has. */
  computerName(wanted: string): string {
    const { settings, nodes, servers, guestClusters, resources } = this.cluster;
    const used = new Set([
      settings?.key,
      ...[...nodes.all, ...servers.all, ...guestClusters.all].map(({ key }) => key),
      ...resources.all.flatMap((resource) =>
        resource.kind === 'network_name' ? (resource.values.computer_name?.toLowerCase() ?? resource.key) : [],
      ),
    ]);
    const problemOf = formatProblems['computer name'];
    const valid = [wanted, problemOf(wanted)?.guess ?? ''].find((name) => !problemOf(name)) ?? 'ROLE1';
    const next = (name: string): string => {
      const successor = successorOf(name);
      return successor.length > maxNameLength.netBios ? `${name.slice(0, -4)}2` : successor;
    };
    return this.#first('computer name', valid, (name) => used.has(name.toLowerCase()), next);
  }

  /** Keeps a name that the user has chosen from being returned. */
  reserveName(name: string): void {
    this.#take('name', name);
  }

  #isVolume(path: string): boolean {
    return this.cluster.paths.byPath.get(path.toLowerCase()) !== undefined;
  }

  /** `guid` has no braces. */
  #isGuid(guid: string): boolean {
    return this.cluster.paths.byGuid.get(guid.toLowerCase()) !== undefined;
  }

  /** Returns a letter that is neither a declared volume nor a local drive. */
  driveLetter(): string | undefined {
    return driveLetters.find(
      (letter) => resolvePath(this.cluster, letter).kind === 'unknown' && this.#take('volume', letter),
    );
  }

  /** Returns a drive letter or, if none is left, the path of a GUID. */
  driveLetterOrGuid(): string {
    const letter = this.driveLetter();
    if (letter !== undefined) return letter;
    const isTaken = (guid: string): boolean => this.#isGuid(guid) || !this.#take('guid', guid);
    do this.#lastGuidNumber += 1;
    while (isTaken(numberedGuid(this.#lastGuidNumber).slice(1, -1)));
    return rootOfGuid(numberedGuid(this.#lastGuidNumber));
  }

  /** Returns a path for a Cluster Shared Volume or a mount point. */
  volume(first = 'C:\\ClusterStorage\\Volume1'): string {
    return this.#first('volume', first, (path) => this.#isVolume(path));
  }

  /** Returns the path of a file that no virtual machine has. If `file` is taken in `folder`, the folder is numbered. */
  file(folder: string, file: string): string {
    const files = (this.#files ??= new Set(
      this.cluster.virtualMachines.all.flatMap(({ vhds }) => vhds.map(({ key }) => key)),
    ));
    const isUsed = (one: string): boolean => files.has(`${one}\\${file}`.toLowerCase());
    return `${this.#first(`folder of ${file}`, folder, isUsed)}\\${file}`;
  }

  /** Returns a GUID in braces that differs from another in its last digits. */
  guid(other: string): string {
    const first = other.replaceAll(/[{}]/g, '').replace(/.{0,4}$/, '0001');
    return `{${this.#first('guid', first, (guid) => this.#isGuid(guid))}}`;
  }

  /** Returns the next LUN of a storage; undefined if its disks have none. */
  lun(storage: Storage | undefined): string | undefined {
    const own = this.cluster.disks.all.filter(({ values }) => storage && values.storage?.key === storage.key);
    const highest = own.reduce((most, { values }) => Math.max(most, values.lun ?? -1), -1);
    return highest < 0 ? undefined : this.#first(`lun of ${storage?.key ?? ''}`, `${highest + 1}`, () => false);
  }

  /** Returns an IPv4 subnet that overlaps no other: `first`, or one of those after it. */
  subnet(first = this.cluster.networks.all.at(-1)?.values.subnet ?? ''): string | undefined {
    const [, prefix = '10.0.', third = '0'] = /^(\d+\.\d+\.)(\d+)\.\d+\//.exec(first) ?? [];
    const used = this.cluster.networks.all.flatMap(({ values }) => values.subnet ?? []);
    const startOf = (subnet: string): string => subnet.split('/')[0] ?? '';
    const overlaps = (one: string, other: string): boolean =>
      isInSubnet(startOf(one), other) === true || isInSubnet(startOf(other), one) === true;
    return [prefix, '192.168.', '172.16.']
      .flatMap((start) => Array.from({ length: 256 }, (_, at) => `${start}${(Number(third) + at) % 256}.0/24`))
      .find((one) => !used.some((other) => overlaps(one, other)) && this.#take('subnet', one));
  }

  /** Returns an IPv4 address in a subnet. The lowest addresses usually belong to routers and nodes, so they come last. */
  address(subnet: string): string | undefined {
    const used = new Set(
      this.cluster.resources.all.flatMap((one) => (one.kind === 'ip_address' ? one.values.address : [])),
    );
    const prefix = subnet.slice(0, subnet.lastIndexOf('.') + 1);
    const isHost = (last: number): boolean =>
      [last - 1, last + 1].every((one) => isInSubnet(`${prefix}${one}`, subnet));
    const last = Array.from({ length: 254 }, (_, index) => ((index + 49) % 254) + 1).find(
      (one) => !used.has(`${prefix}${one}`) && isHost(one) && this.#take('address', `${prefix}${one}`),
    );
    return last === undefined ? undefined : `${prefix}${last}`;
  }
}
