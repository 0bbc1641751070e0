import type { Run } from '../../run/trace';

/** An interval. `to_ms` is null if it lasts until the end of the run. */
export interface Wait {
  readonly from_ms: number;
  readonly to_ms: number | null;
}

/** The history of a group: its owners, and the intervals in which it was queued. */
export interface GroupStory {
  readonly owners: { readonly time_ms: number; readonly owner: string | undefined }[];
  readonly waits: Wait[];
  /** Times in ms at which it became unmonitored, because its node was isolated. */
  readonly unmonitored: number[];
}

/** Returns the history of all groups that changed, by name. Takes time proportional to the number of changes. */
export function groupStories({ events }: Pick<Run, 'events'>): ReadonlyMap<string, GroupStory> {
  const stories = new Map<string, GroupStory>();
  const of = (name: string): GroupStory => {
    const story = stories.get(name) ?? { owners: [], waits: [], unmonitored: [] };
    stories.set(name, story);
    return story;
  };
  for (const { time_ms, changes } of events) {
    for (const { subject, property, before, after } of changes) {
      if (subject.kind !== 'group') continue;
      if (property === 'owner') {
        of(subject.name).owners.push({ time_ms, owner: typeof after === 'string' ? after : undefined });
      }
      if (property !== 'status') continue;
      const { waits, unmonitored } = of(subject.name);
      if (after === 'unmonitored') unmonitored.push(time_ms);
      const last = waits.at(-1);
      if (after === 'queued') waits.push({ from_ms: time_ms, to_ms: null });
      else if (before === 'queued' && last) waits[waits.length - 1] = { from_ms: last.from_ms, to_ms: time_ms };
    }
  }
  return stories;
}

/**
 * Splits an outage into intervals in which the group was waiting for a node, and intervals in which it was failing
 * over.
 */
export function outagePartsOf(outage: Wait, waits: readonly Wait[]): readonly (Wait & { readonly waiting: boolean })[] {
  const parts: (Wait & { readonly waiting: boolean })[] = [];
  const end = outage.to_ms ?? Infinity;
  const add = (from_ms: number, to: number, waiting: boolean): void => {
    if (from_ms < to) parts.push({ from_ms, to_ms: to === Infinity ? null : to, waiting });
  };
  let at = outage.from_ms;
  for (const wait of waits) {
    const from = Math.max(at, wait.from_ms);
    const to = Math.min(end, wait.to_ms ?? Infinity);
    if (from >= to) continue;
    add(at, from, false);
    add(from, to, true);
    at = to;
  }
  add(at, end, false);
  return parts;
}
