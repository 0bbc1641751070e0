/** Free memory after the failure of a node, and the virtual machines that do not fit. */
import type { Cluster } from '../model/cluster';
import type { ClusterNode, VirtualMachine } from '../model/elements';
import { machineMb } from '../model/memory';
import { endState } from '../run/state';
import type { Run } from '../run/trace';
import type { Fault } from './failures/faults';
import type { Why } from './failures/reasons';
import { runningMachines } from './failures/services';
import { FailureSimulator } from './failures/simulator';
import { freeMemoryIn, hostIn, isMachineRunning } from './placement/snapshot';
import type { FreeMemory } from './placement/snapshot';
import { hasPlacement } from './tolerance/shortage';

/** A virtual machine that should run and does not at the end of a run. */
export interface Stranded {
  readonly machine: VirtualMachine;
  /** Memory it would take of a host, MB. */
  readonly needsMb: number;
  readonly why: Why;
}

/**
 * What the memory that is left comes to:
 * `enough`: everything that ran runs again. `policy`: there are places for all, and the placement policy does not find them.
 * `split`: enough in all, but not on one node. `barred`: a node has enough that may not take it. `short`: too little in all.
 * `other`: memory is not what is missing. `stopped`: without quorum nothing runs.
 */
export type RoomVerdict = 'enough' | 'policy' | 'split' | 'barred' | 'short' | 'other' | 'stopped';

/** Free memory after a failure, and the groups that do not fit. */
export interface RoomAfter {
  readonly verdict: RoomVerdict;
  /** Virtual machines that should run. */
  readonly ran: readonly VirtualMachine[];
  /** Of those, the ones that ran on a node that is down at the end and run again. */
  readonly rescued: readonly VirtualMachine[];
  /** In the order of the file. */
  readonly stranded: readonly Stranded[];
  /** In the order of the file. */
  readonly free: readonly FreeMemory[];
  readonly freeInAllMb: number;
  /** The stranded machine that the verdict is about: of those that lack memory the largest. */
  readonly largest: Stranded | undefined;
  /** Nodes with enough memory for it; of the verdict `barred` those that may not take it. */
  readonly barred: readonly ClusterNode[];
}

/** What a machine that lacks memory is turned down for; on releases that do not queue, its failovers are used up on full nodes. */
const forMemory: ReadonlySet<Why> = new Set<Why>(['memory', 'threshold', 'already_tried']);

/**
 * Free memory at the end of a run with some faults, the groups that do not fit, and the reason: too little memory in total, free memory
 * that is spread over several nodes, or the placement policy.
 */
export function roomAfter(cluster: Cluster, faults: readonly Fault[], run: Run): RoomAfter {
  const state = endState(run);
  const simulator = new FailureSimulator(cluster);
  const { down, unprotected, whyDown } = simulator.evaluate(run, faults);
  const ran = runningMachines(cluster);
  const isUp = (host: string | undefined): boolean => state.get('node', host ?? '', 'state') === 'up';
  const rescued = ran.filter((machine) => isMachineRunning(state, machine.name) && !isUp(hostIn(run.initial, machine)));
  const stranded = [...down, ...unprotected]
    .sort((one, other) => one.position - other.position)
    .flatMap((service): readonly Stranded[] => {
      const { machine } = service;
      return machine ? [{ machine, needsMb: machineMb(machine), why: whyDown(service) }] : [];
    });
  const free = freeMemoryIn(cluster, state);
  const freeInAllMb = free.reduce((sum, { mb }) => sum + mb, 0);
  const roomless = stranded.filter((one) => forMemory.has(one.why));
  const [largest] = roomless.toSorted((one, other) => other.needsMb - one.needsMb);
  const barred = free.filter(({ mb }) => largest !== undefined && mb >= largest.needsMb).map(({ node }) => node);
  const verdict = (): RoomVerdict => {
    if (state.get('cluster', cluster.name, 'state') !== 'running') return 'stopped';
    if (stranded.length === 0) return 'enough';
    if (!largest) return 'other';
    if (hasPlacement(simulator, { faults, isAfterSettling: false }) === true) return 'policy';
    if (barred.length > 0) return 'barred';
    return roomless.reduce((sum, { needsMb }) => sum + needsMb, 0) <= freeInAllMb ? 'split' : 'short';
  };
  return { verdict: verdict(), ran, rescued, stranded, free, freeInAllMb, largest, barred };
}
