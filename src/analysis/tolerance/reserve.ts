/** The checks of Virtual Machine Manager for a cluster reserve, which `verify` reports beside its own verdict. */
import type { Cluster } from '../../model/cluster';
import type { VirtualMachine } from '../../model/elements';
import { bytesPerMb, nodeMb } from '../../model/memory';
import { machinesOf } from '../../model/owners';
import type { ClusterState } from '../../run/state';
import { sum } from '../../util/arrays';
import { countOfSets, faultCombinations } from '../failures/combinations';
import { ownerIn } from '../placement/snapshot';

/**
 * The four checks by which Virtual Machine Manager (2012 R2 and later) proves that a cluster keeps enough in reserve. One
 * that holds is enough. Null: not looked at, since there are too many sets of hosts.
 */
export interface ReserveChecks {
  readonly slot_simple: boolean;
  readonly slot_full: boolean | null;
  readonly proof_simple: boolean;
  readonly proof_full: boolean | null;
}

/** Maximum number of sets of hosts in the full checks. */
const maxSets = 5000;

/** A host with the clustered virtual machines on it, running or not, and the memory left beside all, MB. */
interface Host {
  readonly clustered: readonly number[];
  readonly availableMb: number;
}

/** Without the 64 MB that a run adds for each machine: the published example leaves them out. */
function sizeOf({ values }: VirtualMachine): number {
  return (values.memory ?? 0) / bytesPerMb;
}

function largestOf(hosts: readonly Host[]): number {
  return Math.max(0, ...hosts.flatMap(({ clustered }) => clustered));
}

/** Slots of a size on a host, taken and free. */
function slotsOf({ clustered, availableMb }: Host, slotMb: number): number {
  return clustered.length + Math.max(0, Math.floor(availableMb / slotMb));
}

/** Memory left beside one machine of a size. */
function additionalMb({ availableMb }: Host, largestMb: number): number {
  return Math.max(0, availableMb - largestMb);
}

function isProven(orphanedMb: number, spareMb: number, largestMb: number): boolean {
  if (orphanedMb === 0 && largestMb > 0 && spareMb === 0) return false;
  return orphanedMb <= spareMb;
}

function smallest(numbers: readonly number[], count: number): number {
  return sum(numbers.toSorted((one, other) => one - other).slice(0, Math.max(0, count)));
}

function hostsOf(cluster: Cluster, initial: ClusterState): readonly Host[] {
  const groups = cluster.groups.all.map((group) => ({ owner: ownerIn(initial, group), machines: machinesOf(group) }));
  return cluster.nodes.all.map((node) => {
    const clustered = groups.filter(({ owner }) => owner === node.key).flatMap(({ machines }) => machines.map(sizeOf));
    const others = cluster.virtualMachines.all.filter((one) => one.group === '' && one.values.host?.key === node.key);
    return { clustered, availableMb: nodeMb(node) - sum(clustered) - sum(others.map(sizeOf)) };
  });
}

/** Checks whether a cluster, in its initial state, has enough memory in reserve for the loss of `failures` hosts. */
export function checkReserve(cluster: Cluster, initial: ClusterState, failures: number): ReserveChecks {
  const hosts = hostsOf(cluster, initial);
  const used = sum(hosts.map(({ clustered }) => clustered.length));
  const left = hosts.length - failures;
  const largest = largestOf(hosts);
  const own = hosts.map(({ clustered }) => sum(clustered)).toSorted((one, other) => other - one);
  const few = countOfSets(hosts.length, failures) <= maxSets;
  const sets = few ? [...faultCombinations(hosts, failures)] : [];
  const holdsForAll = (holds: (failing: readonly Host[], rest: readonly Host[], slotMb: number) => boolean): boolean =>
    failures <= hosts.length &&
    sets.every((failing) => {
      const rest = hosts.filter((host) => !failing.includes(host));
      return largestOf(failing) === 0 || holds(failing, rest, largestOf(failing));
    });
  const bySlots = (rest: readonly Host[], slotMb: number): readonly number[] =>
    rest.map((host) => slotsOf(host, slotMb));
  const spare = hosts.map((host) => additionalMb(host, largest));
  return {
    slot_simple: used <= (largest === 0 ? used : smallest(bySlots(hosts, largest), left)),
    slot_full: few ? holdsForAll((_, rest, slotMb) => used <= sum(bySlots(rest, slotMb))) : null,
    proof_simple: isProven(Math.max(0, sum(own.slice(0, failures)) - largest), smallest(spare, left), largest),
    proof_full: few
      ? holdsForAll((failing, rest, slotMb) =>
          isProven(
            sum(failing.flatMap(({ clustered }) => clustered)) - slotMb,
            sum(rest.map((host) => additionalMb(host, slotMb))),
            slotMb,
          ),
        )
      : null,
  };
}
