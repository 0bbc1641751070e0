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
import type { Candidate, Run } from '../../run/trace';
import type { PlacementSnapshot } from '../placement/snapshot';
import type { Affected, RunResult } from '../result/result';

/** The cost of a change, by category. A `fact` only adds what the design does not say. */
type RemedyCost = 'none' | 'fact' | 'setting' | 'fix' | 'hardware' | 'smaller_guest';

/** One change of the design that might have prevented the outages of a run. */
export interface Remedy {
  readonly title: string;
  /** The new line, if the change is a single line: `memory = 48GB`. */
  readonly line: string | undefined;
  readonly cost: RemedyCost;
  /** What becomes worse in other runs, as a sentence. */
  readonly price?: string;
  /** Changes of one series follow each other, the smallest first. Only the smallest that helps most is offered. */
  readonly series?: string;
  readonly edits: readonly Edit[];
}

/** The input of the search for remedies: the design, the run and the affected groups. */
export interface RemedyContext {
  readonly documents: readonly Document[];
  readonly cluster: Cluster;
  readonly findings: readonly Finding[];
  readonly run: Run;
  readonly result: RunResult;
  readonly snapshot: PlacementSnapshot;
  readonly affected: readonly AffectedGroup[];
}

/** Returns all changes of one kind that are worth trying, the most promising first. */
export type RemedyKind = (context: RemedyContext) => readonly Remedy[];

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
    const subject = term && 'subject' in term ? findSubject(cluster, term.subject) : undefined;
    return subject && groupAt(cluster, subject.kind, subject.name);
  });
}

function rejectedNodes({ events }: Run, { name }: Group): readonly Candidate[] {
  const last = events.findLast((event) => {
    if (event.kind !== 'placement' || event.subject.name !== name) return false;
    return candidatesOf(event).every(({ chosen }) => !chosen);
  });
  return last ? candidatesOf(last) : [];
}

/** Returns the groups to find remedies for: those that stay down, then those of failed expectations, then those with the longest outages. */
export function affectedGroupsOf(cluster: Cluster, run: Run, { down, affected }: RunResult): readonly AffectedGroup[] {
  const groupOf = ({ subject }: Affected): Group | undefined => groupAt(cluster, subject.kind, subject.name);
  const all = [...down.map(groupOf), ...withFailedExpectations(cluster, run), ...affected.map(groupOf)].filter(
    (group) => group !== undefined,
  );
  return [...new Set(all)].slice(0, maxGroups).map((group) => ({ group, candidates: rejectedNodes(run, group) }));
}
