/**
 * Defines remedies, and selects the affected groups for which they are searched. A remedy is one change of a design
 * that might have prevented the outages of a run.
 */
import type { Edit, Finding } from '../../language/declaration';
import type { Document } from '../../language/document';
import type { Cluster } from '../../model/cluster';
import type { Group } from '../../model/elements';
import { candidatesOf } from '../../run/placements';
import { findSubject } from '../../run/subjects';
import type { Candidate, Outage, Run } from '../../run/trace';
import type { Service } from '../failures/services';
import type { PlacementSnapshot } from '../placement/snapshot';

/** The cost of a change, by category. */
export type RemedyCost = 'none' | 'setting' | 'hardware' | 'smaller_guest';

/** One change of the design that might have prevented the outages of a run. */
export interface Remedy {
  readonly title: string;
  /** The new line, if the change is a single line: `memory = 48GB`. */
  readonly line: string | undefined;
  readonly cost: RemedyCost;
  readonly edits: readonly Edit[];
}

/** The input of the search for remedies: the design, the run and the affected groups. */
export interface RemedyContext {
  readonly documents: readonly Document[];
  readonly cluster: Cluster;
  readonly findings: readonly Finding[];
  readonly run: Run;
  readonly snapshot: PlacementSnapshot;
  readonly affected: readonly AffectedGroup[];
}

/** Returns all changes of one kind that are worth trying, the most promising first. */
export type RemedyKind = (context: RemedyContext) => readonly Remedy[];

/** A change that may shorten outages. */
export interface OutageRemedy {
  readonly remedy: Remedy;
  /** Kind and names of the elements whose outages it may shorten. */
  readonly kind: Outage['subject']['kind'];
  readonly names: ReadonlySet<string>;
}

/** A group with an outage or a failed expectation. */
export interface AffectedGroup {
  readonly group: Group;
  /** The nodes that were rejected in its last failed placement; empty if no placement failed. */
  readonly candidates: readonly Candidate[];
}

/** Maximum number of groups to find remedies for. A change that helps the first ones usually helps all. */
const maxGroups = 3;

function groupAt(cluster: Cluster, kind: string, name: string): Group | undefined {
  const key = name.toLowerCase();
  if (kind === 'group') return cluster.groups.get(key);
  if (kind === 'workload') return groupAt(cluster, 'virtual_machine', cluster.workloads.get(key)?.machine ?? '');
  if (kind === 'virtual_machine') return cluster.groups.get(cluster.virtualMachines.get(key)?.group ?? '');
  return cluster.groups.get(cluster.resources.get(key)?.group ?? '');
}

/** Returns the groups that failed expectations refer to. */
function withFailedExpectations(cluster: Cluster, { input, verdicts }: Run): readonly (Group | undefined)[] {
  const failed = input.expectations.filter((_, index) => verdicts[index]?.passed === false);
  return failed.map(({ statement: { term } }) => {
    const subject = term && term.kind !== 'cluster' ? findSubject(cluster, term.subject) : undefined;
    return subject && groupAt(cluster, subject.kind, subject.name);
  });
}

/** Returns the groups with an outage, the longest first. An outage that does not end counts as the longest. */
function interrupted(cluster: Cluster, { outages }: Run): readonly (Group | undefined)[] {
  const lasting = ({ from_ms, to_ms }: Run['outages'][number]): number => (to_ms ?? Infinity) - from_ms;
  return outages
    .toSorted((one, other) => (lasting(one) === lasting(other) ? 0 : lasting(other) - lasting(one)))
    .map(({ subject }) => groupAt(cluster, subject.kind, subject.name));
}

function rejectedNodes({ events }: Run, { name }: Group): readonly Candidate[] {
  const last = events.findLast((event) => {
    if (event.kind !== 'placement' || event.subject.name !== name) return false;
    return candidatesOf(event).every(({ chosen }) => !chosen);
  });
  return last ? candidatesOf(last) : [];
}

/** Returns the groups to find remedies for: those that stay down, then those of failed expectations, then those with the longest outages. */
export function affectedGroupsOf(cluster: Cluster, run: Run, down: readonly Service[]): readonly AffectedGroup[] {
  const all = [
    ...down.map(({ group }) => group),
    ...withFailedExpectations(cluster, run),
    ...interrupted(cluster, run),
  ].filter((group) => group !== undefined);
  return [...new Set(all)].slice(0, maxGroups).map((group) => ({ group, candidates: rejectedNodes(run, group) }));
}
