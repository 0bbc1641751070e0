import type { Cluster } from '../model/cluster';
import { isDiskResource } from '../model/elements';
import type { Disk, VirtualMachine } from '../model/elements';
import { disksOfMachine } from '../model/owners';
import type { Run } from '../run/trace';
import { timings } from '../simulation/rules';
import type { GroupPart } from '../simulation/structure/groups';
import { structureOf } from '../simulation/structure/structure';
import { startedMachines } from './counted';
import { faultAction } from './fault';
import type { Fault } from './fault';
import { briefRunOf, judge, runOf } from './outcome';
import type { Bench } from './outcome';
import { hasCopies } from './struck';

/** Fewest events with which a group tries another node in vain: it moves, its disk fails there, is restarted and fails again. */
const eventsOfAttempt = 4;

/** How often a group without its disk certainly tries another node within a time, ms. */
function attemptsOf(
  { failoverThreshold, mayTake, parts }: GroupPart,
  disks: ReadonlySet<string>,
  time_ms: number,
): number {
  const lost = parts.map(({ resource }) => resource).find((one) => isDiskResource(one) && disks.has(one.disk.key));
  if (lost?.values.restart_action !== 'restart_and_fail_over') return 0;
  const { restart_threshold, restart_delay } = lost.values;
  const others = mayTake.reduce((sum, one) => sum + one, 0) - 1;
  return Math.min(failoverThreshold, others, Math.floor(time_ms / ((restart_threshold + 1) * (restart_delay + 1000))));
}

/**
 * Checks whether the loss of a storage keeps everything down until its repair, and whether more attempts to start the groups elsewhere follow
 * than a run records: then the run can end once everything is down.
 */
export function hasEndlessRetries(cluster: Cluster, { kind, key }: Fault, repair_ms: number): boolean {
  if (kind !== 'storage' || hasCopies(cluster, cluster.storages.get(key))) return false;
  const isLost = ({ values }: Disk): boolean => values.storage?.key === key;
  const disks = new Set(cluster.disks.all.filter(isLost).map((disk) => disk.key));
  let events = 0;
  for (const group of structureOf(cluster).groups.values()) {
    if (group.runs) events += eventsOfAttempt * attemptsOf(group, disks, repair_ms);
  }
  if (events < timings.maximumEvents) return false;
  const needsLost = (machine: VirtualMachine): boolean => {
    const part = structureOf(cluster).resources.get(machine.key);
    const sole = part?.machine === machine ? part.soleDeclaredDisk(cluster) : undefined;
    return sole ? sole.storage?.key === key : disksOfMachine(cluster, machine).some(isLost);
  };
  return startedMachines(cluster).every(needsLost);
}

/** Events of a run for each virtual machine, until the loss of a storage has taken everything down. */
export const eventsOfLoss = 10;

/** Simulates faults at once, until the end or until the loss of the only storage has taken everything down for good. */
export function runToLoss(bench: Bench, faults: readonly Fault[]): Run {
  const actions = faults.map((fault) => faultAction(fault, 0));
  const [fault] = faults;
  if (fault && faults.length === 1 && hasEndlessRetries(bench.cluster, fault, Infinity)) {
    const run = briefRunOf(bench, actions, eventsOfLoss * bench.counted.length);
    if (judge(bench, run, faults).lost.length === bench.counted.length) return run;
  }
  return runOf(bench, actions);
}
