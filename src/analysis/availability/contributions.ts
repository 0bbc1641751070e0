/** The parts of which an expected downtime consists. */
import type { Fault } from '../failures/faults';

/** The downtime that some faults cause in a year. */
export interface DowntimeContribution {
  readonly faults: readonly Fault[];
  readonly downtime_ms: number;
  /** How often that happens in a year; 0 if the subject is down from the start. */
  readonly times: number;
  /** Whether it includes the assumed wait for an administrator. */
  readonly needsAdministrator: boolean;
}

/** Joins two contributions of the same faults. The two orders of a pair are separate events. */
export function sumOf(earlier: DowntimeContribution | undefined, added: DowntimeContribution): DowntimeContribution {
  if (!earlier) return added;
  return {
    faults: earlier.faults,
    downtime_ms: earlier.downtime_ms + added.downtime_ms,
    times: added.faults.length === 2 ? earlier.times + added.times : added.times,
    needsAdministrator: earlier.needsAdministrator || added.needsAdministrator,
  };
}

/** By the key of the subject. */
export type Contributions = Map<string, DowntimeContribution>;
