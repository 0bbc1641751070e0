import type { Cluster } from '../model/cluster';
import { machineMb, machineOverheadMb, mbPerGb, sayMemory } from '../model/memory';
import { startingMachines } from '../model/start';
import { poolsOf, unsuitable } from '../model/pools';
import { quorumSetup } from '../model/quorum';
import { countOf } from '../model/words';
import { pack } from './packing';
import type { Item } from './packing';
import { enforcedClasses, groupMb } from './room';

/** Nodes in a cluster. Source: Hyper-V maximum scale limits, learn.microsoft.com/windows-server/virtualization/hyper-v/maximum-scale-limits. */
const mostHosts = 64;

/** Something that stays on one host; enforced anti-affinity keeps those with a common class apart. */
type Piece = Pick<Item, 'needsMb' | 'classes'>;

/** Everything that a design runs. */
function piecesOf(cluster: Cluster): readonly Piece[] {
  const { groups, virtualMachines } = cluster;
  const classesOf = enforcedClasses(cluster);
  const running = groups.all.filter((group) => startingMachines(group).length > 0);
  const alone = virtualMachines.all.filter(({ group, values }) => group === '' && values.state === 'running');
  return [
    ...running.map((group) => ({ needsMb: groupMb(group), classes: classesOf(group) })),
    ...alone.map((machine) => ({ needsMb: machineMb(machine), classes: [] })),
  ];
}

/** Memory of everything that a design runs, in pieces that stay on one host, MB. */
export function memoryInUse(cluster: Cluster): readonly number[] {
  return piecesOf(cluster).map(({ needsMb }) => needsMb);
}

function fitOn(pieces: readonly Piece[], count: number, hostMb: number): boolean {
  const places = Array.from({ length: count }, (_, index) => index);
  const items = pieces.map((piece) => ({ ...piece, places }));
  const hosts = places.map(() => ({ freeMb: hostMb, classes: new Set<string>() }));
  return pack(items, hosts).fits === true;
}

/**
 * Checks whether a cluster of `count` equal hosts keeps quorum if any `failures` of them fail at once. Dynamic quorum then has an odd number of
 * votes: from 2012 R2 on the witness only votes beside an even number of hosts, and without a witness one host loses its vote.
 */
export function keepsQuorum(cluster: Cluster, count: number, failures: number): boolean {
  const { model, witness, dynamic } = quorumSetup(cluster);
  if (failures === 0 || model === 'disk_only') return failures < count;
  const isEven = count % 2 === 0;
  const { dynamicWitness } = cluster.profile;
  const ofWitness = witness !== undefined && (isEven || !dynamic || !dynamicWitness) ? 1 : 0;
  const withoutVote = dynamic && ofWitness === 0 && isEven && (dynamicWitness || count === 2) ? 1 : 0;
  const votes = count - withoutVote + ofWitness;
  return votes - failures > votes / 2;
}

/**
 * Says which volume of Storage Spaces Direct `count` servers do not support; undefined if there is none. Only a declared resiliency counts: else
 * it follows from the number of servers.
 */
function whyNotVolumes(cluster: Cluster, count: number): string | undefined {
  for (const { racks, volumes } of poolsOf(cluster, cluster.nodes.all)) {
    for (const { disk, resiliency } of volumes) {
      const whyNot = (length: number): string | undefined => unsuitable(resiliency, { servers: { length }, racks });
      const reason = disk.values.resiliency && whyNot(count);
      // More hosts do not help one that larger pools do not support either.
      if (reason && whyNot(mostHosts) === undefined) return `Disk ${disk.name} cannot be a ${resiliency}: ${reason}.`;
    }
  }
  return undefined;
}

/** A number of hosts, and whether fewer would be enough without the quorum. */
export interface HostsNeeded {
  readonly count: number;
  readonly isForQuorum: boolean;
}

/**
 * The fewest hosts with `hostMb` for virtual machines that run everything the design runs while `failures` of them are down. Undefined if
 * something is larger than a host, or a cluster cannot have so many.
 */
export function hostsNeeded(cluster: Cluster, hostMb: number, failures: number): HostsNeeded | undefined {
  const pieces = piecesOf(cluster);
  if (pieces.some(({ needsMb }) => needsMb > hostMb)) return undefined;
  const least = Math.ceil(pieces.reduce((sum, { needsMb }) => sum + needsMb, 0) / hostMb);
  const all = Array.from({ length: mostHosts }, (_, index) => index + 1);
  const forMemory = all.find((count) => count >= least + failures && fitOn(pieces, count - failures, hostMb));
  if (forMemory === undefined) return undefined;
  const hasQuorum = (count: number): boolean => keepsQuorum(cluster, count, failures);
  const count = all.find((one) => one >= forMemory && hasQuorum(one) && whyNotVolumes(cluster, one) === undefined);
  return count === undefined ? undefined : { count, isForQuorum: count !== forMemory && !hasQuorum(count - 1) };
}

/** Says why fewer hosts than `needed` are not enough; undefined if a single one runs everything, beside those that can fail. */
export function whyNotFewer(
  cluster: Cluster,
  hostMb: number,
  failures: number,
  needed: HostsNeeded | undefined,
): string | undefined {
  const pieces = piecesOf(cluster);
  const sizes = pieces.map(({ needsMb }) => needsMb);
  if (!needed) {
    const largest = sayMemory(Math.max(0, ...sizes));
    return `The largest needs ${largest}; a host has ${sayMemory(Math.max(0, hostMb))} for virtual machines, and a cluster has ${String(mostHosts)} hosts at most.`;
  }
  const left = needed.count - failures - 1;
  if (left <= 0) return undefined;
  if (needed.isForQuorum) return 'The cluster would lose quorum.';
  const volumes = whyNotVolumes(cluster, needed.count - 1);
  if (volumes !== undefined) return volumes;
  const total = sizes.reduce((sum, one) => sum + one, 0);
  const have = `${countOf(left, 'remaining host')} would have ${sayMemory(left * hostMb)} for virtual machines`;
  const counted = `A host has ${sayMemory(hostMb)} without its memory_reserve; each virtual machine needs ${sayMemory(machineOverheadMb)} more for Hyper-V.`;
  if (left * hostMb < total) return `${have}, and ${sayMemory(total)} are needed. ${counted}`;
  const together = pieces.map(({ needsMb }) => ({ needsMb, classes: [] }));
  return fitOn(together, left, hostMb)
    ? `${countOf(left, 'remaining host')} would have to run groups of the same anti-affinity class together.`
    : `${have}, but not enough in one piece for each.`;
}

/** Says that smaller hosts would do, and why: `count` of them share what the design runs. Memory in MB. */
export function saySmallerHosts(cluster: Cluster, count: number, hostMb: number, reserveMb: number): string {
  const total = memoryInUse(cluster).reduce((sum, one) => sum + one, 0);
  const have = `${countOf(count, 'remaining host')} would have ${sayMemory(count * (hostMb - reserveMb))} for ${sayMemory(total)}`;
  return `${sayMemory(hostMb)} in each would be enough if the virtual machines are well distributed: ${have}.`;
}

/**
 * The least memory for virtual machines, in whole GB as MB, with which `count` hosts run everything the design runs. `mostMb` has to be enough.
 */
export function smallestHostMb(cluster: Cluster, count: number, mostMb: number): number {
  const pieces = piecesOf(cluster);
  const sizes = pieces.map(({ needsMb }) => needsMb);
  const total = sizes.reduce((sum, one) => sum + one, 0);
  let low = Math.floor(Math.max(total / count, ...sizes) / mbPerGb) - 1;
  let high = Math.ceil(mostMb / mbPerGb);
  while (low + 1 < high) {
    const middle = (low + high) >> 1;
    if (fitOn(pieces, count, middle * mbPerGb)) high = middle;
    else low = middle;
  }
  return Math.min(high * mbPerGb, mostMb);
}
