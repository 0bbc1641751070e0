/** The time that a maintenance plan spends on saving and restoring virtual machines. */
import type { Cluster } from '../../model/cluster';
import type { Run } from '../../run/trace';
import { saveTime } from '../../simulation/machines/virtual-machine';

/** A virtual machine is saved or restored. */
interface SavePeriod {
  readonly machine: string;
  readonly isRestore: boolean;
  readonly from_ms: number;
  readonly to_ms: number;
}

/** The virtual machines that are saved and restored in a part of a step. */
export interface SaveTime {
  readonly saved: readonly string[];
  readonly restored: readonly string[];
  /** How long at least one of them is being saved or restored. */
  readonly ms: number;
}

/** Returns all periods of a run, by their start. */
export function savePeriodsIn({ virtualMachines }: Cluster, { events }: Run): readonly SavePeriod[] {
  const periods: SavePeriod[] = [];
  const open = new Map<string, Omit<SavePeriod, 'to_ms'>>();
  for (const { kind, code, subject, time_ms, to } of events) {
    if ((kind !== 'resource' && kind !== 'workload') || to === undefined || subject.cluster !== undefined) continue;
    const element = virtualMachines.get(subject.name.toLowerCase());
    if (!element || (kind === 'resource') === (element.group === '')) continue;
    const machine = element.name;
    const begun = open.get(machine);
    if (begun) periods.push({ ...begun, to_ms: time_ms });
    open.delete(machine);
    const isRestore = code === 'restoring' || code === 'restored';
    if (!isRestore && code !== 'saving') continue;
    if (kind === 'resource') open.set(machine, { machine, isRestore, from_ms: time_ms });
    else {
      // One that is not clustered has an event at the start of a save, and at the end of a restore.
      const from_ms = isRestore ? time_ms - saveTime(element) : time_ms;
      periods.push({ machine, isRestore, from_ms, to_ms: from_ms + saveTime(element) });
    }
  }
  return periods.sort((one, other) => one.from_ms - other.from_ms);
}

/** Returns what is saved and restored between two times; undefined if that takes less than a second. */
export function saveTimeBetween(periods: readonly SavePeriod[], from_ms: number, to_ms: number): SaveTime | undefined {
  const within = periods.filter((one) => Math.min(one.to_ms, to_ms) - Math.max(one.from_ms, from_ms) >= 1000);
  if (within.length === 0) return undefined;
  let [ms, counted_ms] = [0, from_ms];
  for (const one of within) {
    const end_ms = Math.max(counted_ms, Math.min(one.to_ms, to_ms));
    ms += end_ms - Math.max(counted_ms, one.from_ms);
    counted_ms = end_ms;
  }
  const namesOf = (isRestore: boolean): readonly string[] => [
    ...new Set(within.filter((one) => one.isRestore === isRestore).map(({ machine }) => machine)),
  ];
  return { saved: namesOf(false), restored: namesOf(true), ms };
}
