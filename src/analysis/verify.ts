import type { Cluster } from '../model/cluster';
import type { VirtualMachine } from '../model/elements';
import type { TimedAction } from '../run/input';
import type { ClusterState } from '../run/state';
import { countOfSets, sequencesOf, setsOf, somePart } from './combinations';
import { uncountedMachines } from './counted';
import { runToLoss } from './endless-retries';
import { faultAction, faultsOf } from './fault';
import type { Fault } from './fault';
import type { FaultKind } from './fault-kinds';
import { independenceIn } from './independence';
import type { Effect, Independence } from './independence';
import { likenessIn } from './likeness';
import type { Likeness, LikenessOf } from './likeness';
import { benchOf, judge, runOf, stateAtRest } from './outcome';
import type { Bench, Loss, Outcome } from './outcome';
import { pack } from './packing';
import type { Packing } from './packing';
import { reserveOf } from './tolerance/reserve';
import type { Reserve } from './tolerance/reserve';
import { ownersIn, placementAfter, searchFor, standingOf } from './room';
import type { Homeless, Standing } from './room';

/** What is to be verified. */
export interface VerifyRequest {
  /** Most faults of a set. */
  readonly failures: number;
  readonly kinds: readonly FaultKind[];
  /** Whether the faults occur one after the other, each when the run is quiet again; otherwise all at once. */
  readonly ordered: boolean;
}

/** Faults that the design does not survive, and no fewer of them. */
export interface Counterexample {
  /** In the order in which they occur, if that matters; none if something does not run even before any fault. */
  readonly faults: readonly Fault[];
  readonly lost: readonly Loss[];
  /** Whether the groups that lost their nodes find places on those that are left; undefined where the search gave up. */
  readonly placementExists: boolean | undefined;
}

/** The result, as `hacluster verify --format json` prints it. */
export interface Verification {
  readonly failures: number;
  readonly kinds: readonly FaultKind[];
  /** Sets of one to `failures` faults. */
  readonly checked: number;
  /** Sets that hold no counterexample. */
  readonly survived: number;
  readonly tolerates: number;
  readonly counterexamples: readonly Counterexample[];
  /** Virtual machines that are left out, since one node alone may run them. */
  readonly leftOut: readonly VirtualMachine[];
  /** Whether the memory of `failures` hosts is kept in reserve, by the checks of Virtual Machine Manager. */
  readonly reserve: Reserve;
}

/** How far a verification has come, in sets. */
export interface Progress {
  readonly done: number;
  readonly total: number;
}

/** Time between the end of all consequences of a fault and the next fault, ms. */
const pause_ms = 1000;

/** What runs are compared with, and what has come of those that were made. */
interface Trial {
  readonly bench: Bench;
  readonly standing: Standing;
  readonly likenessOf: LikenessOf;
  /** Outcomes by likeness, with the set that was run. */
  readonly known: Map<
    string,
    { readonly outcome: Outcome; readonly likeness: Likeness; readonly effect: Effect | undefined }
  >;
  /** Finds sets that need no run; undefined if each is to have one. */
  readonly independence: Independence | undefined;
  /** When a sequence of faults became quiet, ms, by its key. */
  readonly quiet: Map<string, number>;
}

function keyOf(faults: readonly Fault[]): string {
  return JSON.stringify(faults.map(({ kind, key }) => [kind, key]));
}

/** Faults in a sequence, each when the run is quiet again. */
function actionsOf({ quiet }: Trial, faults: readonly Fault[]): readonly TimedAction[] {
  return faults.map((fault, position) => {
    const before = position > 0 ? quiet.get(keyOf(faults.slice(0, position))) : undefined;
    return faultAction(fault, before === undefined ? 0 : before + pause_ms);
  });
}

/** The losses of a set, derived from an equivalent set: groups at the same position in both are lost in both. */
function translate({ lost }: Outcome, from: Likeness, to: Likeness): readonly Loss[] {
  if (lost.length === 0) return lost;
  const places = new Map(from.groups().map((group, place) => [group.key, place]));
  const groups = to.groups();
  return lost.flatMap(({ counted, why }) => {
    const group = groups[places.get(counted.group.key) ?? -1];
    const machine = group?.resources[counted.group.resources.indexOf(counted.machine)];
    return group && machine?.kind === 'virtual_machine' ? [{ counted: { group, machine }, why }] : [];
  });
}

function inFileOrder({ counted }: Bench, lost: readonly Loss[]): readonly Loss[] {
  const order = new Map(counted.map(({ machine }, index) => [machine.key, index]));
  const of = (loss: Loss): number => order.get(loss.counted.machine.key) ?? 0;
  return lost.toSorted((one, other) => of(one) - of(other));
}

/** What is lost after some faults, none of which takes anything down alone: found by a run, or by one that could not end otherwise. */
function lostAfter(trial: Trial, faults: readonly Fault[], ordered: boolean): readonly Loss[] {
  if (!ordered && faults.length > 1 && trial.independence?.isSure(faults)) return [];
  const likeness = ordered ? undefined : trial.likenessOf(faults);
  const alike = likeness && trial.known.get(likeness.key);
  if (alike) {
    if (alike.effect) trial.independence?.note(faults, alike.effect);
    return inFileOrder(trial.bench, translate(alike.outcome, alike.likeness, likeness));
  }
  const run = ordered ? runOf(trial.bench, actionsOf(trial, faults)) : runToLoss(trial.bench, faults);
  const outcome = judge(trial.bench, run, faults);
  const effect = faults.length === 1 ? trial.independence?.effectOf(run) : undefined;
  if (effect) trial.independence?.note(faults, effect);
  if (likeness) trial.known.set(likeness.key, { outcome, likeness, effect });
  if (ordered) trial.quiet.set(keyOf(faults), outcome.end_ms);
  return outcome.lost;
}

interface Beginning {
  readonly trial: Trial;
  /** What is lost before any fault. */
  readonly atRest: readonly Loss[];
  readonly initial: ClusterState;
}

/** A trial over a cluster, and its state before any fault. */
function begin(cluster: Cluster, isAlike: boolean): Beginning {
  const bench = benchOf(cluster);
  const run = runOf(bench, []);
  const standing = standingOf(cluster, ownersIn(stateAtRest(run)));
  const trial: Trial = {
    bench,
    standing,
    likenessOf: isAlike ? likenessIn(cluster, run.initial) : () => undefined,
    known: new Map(),
    independence: isAlike ? independenceIn(standing, run) : undefined,
    quiet: new Map(),
  };
  return { trial, atRest: judge(bench, run, []).lost, initial: run.initial };
}

/** Whether what does not run before any fault finds places beside what does. */
function placementAtRest({ standing }: Trial, lost: readonly Loss[]): Packing<Homeless> {
  const { homeless, places } = searchFor(standing, [...new Set(lost.map(({ counted }) => counted.group))], true);
  return pack(homeless, places);
}

/**
 * Verifies what a design survives: every set, or sequence, of at most so many faults. Sets that hold a counterexample are not run,
 * since counterexamples are minimal; those that are alike are run once, and those that are sure to be survived not at all (`isAlike` false:
 * each is run, for comparison). Reports the progress between runs, so that the caller can show it or stop.
 */
export function* verify(
  cluster: Cluster,
  { failures, kinds, ordered }: VerifyRequest,
  isAlike = true,
): Generator<Progress, Verification, undefined> {
  const faults = faultsOf(cluster, kinds);
  const sizes = Array.from({ length: Math.min(failures, faults.length) }, (_, index) => index + 1);
  const total = sizes.reduce((sum, size) => sum + countOfSets(faults.length, size, ordered), 0);
  yield { done: 0, total };
  const { trial, atRest, initial } = begin(cluster, isAlike);
  const found = new Map<string, Counterexample>();
  const add = (set: readonly Fault[], lost: readonly Loss[]): void => {
    const { fits } = set.length > 0 ? placementAfter(trial.standing, set) : placementAtRest(trial, lost);
    found.set(keyOf(set), { faults: set, lost, placementExists: fits });
  };
  if (atRest.length > 0) add([], atRest);
  let survived = 0;
  let done = 0;
  for (const size of atRest.length > 0 ? [] : sizes) {
    const alone = faults.filter((fault) => !found.has(keyOf([fault])));
    done += countOfSets(faults.length, size, ordered) - countOfSets(alone.length, size, ordered);
    for (const set of ordered ? sequencesOf(alone, size) : setsOf(alone, size)) {
      yield { done, total };
      done += 1;
      if (size > 1 && somePart(set, (part) => found.has(keyOf(part)))) continue;
      const lost = lostAfter(trial, set, ordered);
      if (lost.length > 0) add(set, lost);
      else survived += 1;
    }
  }
  const counterexamples = [...found.values()];
  const smallest = counterexamples[0]?.faults.length;
  const tolerates = smallest === undefined ? sizes.length : Math.max(smallest - 1, 0);
  const reserve = reserveOf(cluster, initial, failures);
  const leftOut = uncountedMachines(cluster);
  return {
    failures,
    kinds: [...new Set(kinds)],
    checked: total,
    survived,
    tolerates,
    counterexamples,
    leftOut,
    reserve,
  };
}
