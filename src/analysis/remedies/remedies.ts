/** Finds changes of a design that would have prevented or shortened the outages of a run. The run is repeated with each. */
import { editedDocument } from '../../checks/fix';
import type { Finding } from '../../language/declaration';
import type { Document } from '../../language/document';
import type { Cluster } from '../../model/cluster';
import { createDesignReader } from '../../model/design';
import type { Outage, Run } from '../../run/trace';
import { simulate } from '../../simulation/simulate';
import { FailureSimulator, type FailureOutcome } from '../failures/simulator';
import { placementSnapshot } from '../placement/snapshot';
import type { Progress } from '../progress';
import { anotherNode, largerNodes, smallerMachines } from './capacity';
import { affectedGroupsOf, type Remedy, type RemedyKind } from './remedy';
import {
  addPossibleOwner,
  fixesOfFindings,
  guestWitnesses,
  raiseFailoverThreshold,
  moveOtherGroup,
  preferOtherOwner,
  enableRestart,
  shareWitness,
  shorterPeriod,
} from './settings';

/** The files of a design, and its findings. */
export interface CheckedDesign {
  readonly documents: readonly Document[];
  readonly cluster: Cluster;
  readonly findings: readonly Finding[];
}

/** A change, and the result of the same run with it. */
export interface TestedRemedy {
  readonly remedy: Remedy;
  /** The longest remaining outage of the services that the change is meant to help. */
  readonly longest_ms: number;
  readonly passed: number;
  readonly expectations: number;
}

/** The kinds of remedies that are tried, the cheapest first. */
const kinds: readonly RemedyKind[] = [
  moveOtherGroup,
  preferOtherOwner,
  addPossibleOwner,
  enableRestart,
  raiseFailoverThreshold,
  fixesOfFindings,
  shareWitness,
  largerNodes,
  smallerMachines,
  anotherNode,
];

/** Returns a function that repeats a run with a change of the design. */
function createRepeater(documents: readonly Document[], { input }: Run): (remedy: Remedy) => FailureOutcome {
  const reader = createDesignReader();
  return ({ edits }) => {
    const { cluster } = reader.read(documents.map((document) => editedDocument(document, edits)));
    return new FailureSimulator(cluster).evaluate(simulate(cluster, input));
  };
}

/** Returns the longest of some outages in ms; Infinity if one does not end. */
function longestOf(outages: readonly Outage[]): number {
  return outages.reduce((longest, { from_ms, to_ms }) => Math.max(longest, (to_ms ?? Infinity) - from_ms), 0);
}

function passedIn({ verdicts }: Run): number {
  return verdicts.filter(({ passed }) => passed).length;
}

function isFine({ run, down, isClusterRunning }: FailureOutcome): boolean {
  return isClusterRunning && down.length === 0 && passedIn(run) === run.verdicts.length;
}

/** Returns the changes with which no service stays down and every expectation passes, the cheapest first. */
export function* findRemedies(
  design: CheckedDesign,
  run: Run,
): Generator<Progress, readonly TestedRemedy[], undefined> {
  const { documents, cluster, findings } = design;
  const before = new FailureSimulator(cluster).evaluate(run);
  if (isFine(before)) return [];
  const affected = affectedGroupsOf(cluster, run, before.down);
  const context = { documents, cluster, findings, run, snapshot: placementSnapshot(cluster, run.initial), affected };
  const remedies = [...new Map(kinds.flatMap((kind) => kind(context)).map((one) => [one.title, one])).values()];
  const names = new Set(affected.flatMap(({ group }) => [group, ...group.resources].map(({ name }) => name)));
  const repeat = createRepeater(documents, run);
  const found: TestedRemedy[] = [];
  for (const [done, remedy] of remedies.entries()) {
    yield { done, total: remedies.length };
    const after = repeat(remedy);
    if (!isFine(after)) continue;
    const longest_ms = longestOf(after.run.outages.filter(({ subject }) => names.has(subject.name)));
    found.push({ remedy, longest_ms, passed: passedIn(after.run), expectations: after.run.verdicts.length });
  }
  return found;
}

/**
 * Returns the changes with which a service comes back sooner and nothing else gets worse. This also applies to a run in
 * which all services came back.
 */
export function* shorterOutages(
  { documents, cluster }: Pick<CheckedDesign, 'documents' | 'cluster'>,
  run: Run,
): Generator<Progress, readonly TestedRemedy[], undefined> {
  const all = [...shorterPeriod(cluster, run), ...guestWitnesses(cluster, run)];
  if (all.length === 0) return [];
  const before = new FailureSimulator(cluster).evaluate(run);
  const repeat = createRepeater(documents, run);
  const found: TestedRemedy[] = [];
  for (const [done, { remedy, kind, names }] of all.entries()) {
    yield { done, total: all.length };
    const after = repeat(remedy);
    const longestIn = ({ outages }: Run): number =>
      longestOf(outages.filter(({ subject }) => subject.kind === kind && names.has(subject.name)));
    const [longest_ms, passed] = [longestIn(after.run), passedIn(after.run)];
    const isWorse =
      after.down.length > before.down.length ||
      passed < passedIn(run) ||
      (before.isClusterRunning && !after.isClusterRunning);
    if (!isWorse && longest_ms < longestIn(run))
      found.push({ remedy, longest_ms, passed, expectations: after.run.verdicts.length });
  }
  return found;
}
