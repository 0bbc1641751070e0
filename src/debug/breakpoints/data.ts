import type { Cluster } from '../../model/cluster';
import type { StateProperty, Subject } from '../../run/trace';
import { kindOf } from '../expression/kinds';
import { isStateProperty } from '../expression/properties';

/** The target of a data breakpoint: a property of an element, or the whole element. */
export interface DataPoint {
  readonly subject: Subject;
  readonly property: StateProperty | undefined;
}

/** Returns the id by which the client stores a target, also for later sessions. */
export function dataIdOf({ subject: { kind, name, cluster }, property }: DataPoint): string {
  return JSON.stringify([kind, name, property ?? null, cluster ?? null]);
}

function parsed(id: string): unknown {
  try {
    return JSON.parse(id);
  } catch {
    return undefined;
  }
}

/** Parses an id; undefined if it is invalid. */
export function dataPointOf(id: string): DataPoint | undefined {
  const parts = parsed(id);
  if (!Array.isArray(parts)) return undefined;
  const fields: readonly unknown[] = parts;
  const [word, name, property, cluster] = fields;
  if (typeof word !== 'string' || typeof name !== 'string') return undefined;
  const kind = kindOf(word);
  if (kind === undefined) return undefined;
  const subject = { kind, name, ...(typeof cluster === 'string' && { cluster }) };
  if (property === null) return { subject, property: undefined };
  if (typeof property !== 'string' || !isStateProperty(kind, property)) return undefined;
  return { subject, property };
}

/** The owner of a resource is that of its group, so the breakpoint watches the group. */
export function ownerPoint(cluster: Cluster, resource: string): DataPoint | undefined {
  const group = cluster.groups.get(cluster.resources.get(resource.toLowerCase())?.group);
  return group && { subject: { kind: 'group', name: group.name }, property: 'owner' };
}

/** Describes a target, for example `owner of VM2`. */
export function describeDataBreakpoint({ subject: { name }, property }: DataPoint): string {
  return property === undefined ? name : `${property} of ${name}`;
}
