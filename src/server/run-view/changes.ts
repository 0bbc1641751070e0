import { formatState } from '../../model/words';
import type { EventDetails } from '../../protocol/run';
import type { Change, StateValue } from '../../run/trace';

/** Maximum number of changes to list: the failure of a host changes hundreds of elements. */
const most = 40;

function said(value: StateValue): string {
  if (value === null || value === '') return 'none';
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  return formatState(String(value));
}

/** Returns names shared by elements of different kinds that changed differently. Their lines must include the kind. */
function sharedNames(changes: readonly Change[]): ReadonlySet<string> {
  const kinds = new Map<string, string>();
  const shared = new Set<string>();
  for (const { subject, property, before, after } of changes) {
    const key = `${subject.name} ${property}`;
    const told = `${said(before)}\n${said(after)}`;
    if ((kinds.get(key) ?? told) !== told) shared.add(key);
    kinds.set(key, told);
  }
  return shared;
}

/**
 * Describes the changes of an event, one line each. A disk and its resource share a line if they changed in the same
 * way.
 */
export function changesOf(changes: readonly Change[]): Pick<EventDetails, 'changes' | 'changeCount'> {
  const shared = sharedNames(changes);
  const lines = new Map<string, EventDetails['changes'][number]>();
  for (const { subject, property, before, after } of changes) {
    const key = `${subject.name} ${property}`;
    const name = shared.has(key) ? `${formatState(subject.kind)} ${key}` : key;
    lines.set(name, { name, before: said(before), after: said(after) });
  }
  const all = [...lines.values()];
  return { changes: all.slice(0, most), changeCount: all.length };
}
