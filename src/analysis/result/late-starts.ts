/** Finds the virtual machines that start by themselves in a run, although Windows may have given up on them. */
import { durationUnits } from '../../language/schema/units';
import { actionBehind, eventOf, formOf, type Outage, type Run } from '../../run/trace';
import { distinct } from '../../util/arrays';

/**
 * Attempts to start a virtual machine can end after this time without storage:
 * https://learn.microsoft.com/troubleshoot/windows-server/high-availability/csv-offline-after-component-goes-offline-during-active-io
 */
export const startAttempts_ms = 30 * durationUnits.m;

/** Returns the time from the first wait for storage to the end of the last. Failed attempts can be in between. */
function timeWithoutStorage({ waits, to_ms }: Outage): number {
  const first = waits.find(({ why }) => why === 'disk' || why === 'no_path');
  if (!first || to_ms === null) return 0;
  const last = waits.findLastIndex(({ why }) => why === 'disk' || why === 'no_path');
  return (waits[last + 1]?.from_ms ?? to_ms) - first.from_ms;
}

/** The actions with which an administrator starts something. */
export const startingForms = ['online group', 'online resource', 'start virtual_machine'];

function startsByItself({ events }: Run, { ended }: Outage): boolean {
  const action = actionBehind(events, ended);
  return eventOf(events, ended ?? 0)?.code !== 'resumed' && !(action && startingForms.includes(formOf(action)));
}

/** Returns the names of the virtual machines that start by themselves after a long time without storage. */
export function machinesStartingLate(run: Run): readonly string[] {
  const late = run.outages
    .filter((outage) => outage.subject.kind === 'virtual_machine' && timeWithoutStorage(outage) > startAttempts_ms)
    .filter((outage) => startsByItself(run, outage));
  return distinct(late.map(({ subject }) => subject.name));
}
