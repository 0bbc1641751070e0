/** Checks successive versions of a design, and runs only the rules whose inputs have changed. */

import type { Finding } from '../../language/declaration';
import type { BoundDeclaration } from '../../model/bind/declaration';
import type { Design } from '../../model/design';
import { changedBetween, withoutKept } from '../../util/arrays';
import { runToEnd } from '../../util/slices';
import { checkInSlices as checkOnce, checkPartialDesign, type CheckSlices } from '../check';
import { noFacts } from '../facts/fact';
import { factTables } from '../facts/facts';
import type { Checked } from '../facts/types';
import type { DesignRule } from '../rule';
import { checksFor, type ApplicableChecks } from '../rule-index';
import {
  checkDeclaration,
  checkRule,
  designRules,
  isPartialDesign,
  listFindings,
  type FindingsOfRules,
} from '../run-rules';
import { shownFindings, suppressionsAt, suppressionsIn, type Suppression } from '../suppressions';
import { reportChangedCells } from './changes';
import { createReadTracker, type CellReader } from './dependencies';
import { createFactIndex, createPositions, type DeclarationFacts } from './fact-store';
import { createNodeTracker, trackedDesign } from './tracked-design';

/** Checks successive versions of a design and reuses earlier results. */
export interface Checker {
  /** Returns the same findings as a full check, but only repeats the checks that the change can affect. */
  check(design: Design): readonly Finding[];
  /**
   * Like `check`, but in slices, so that the caller can do other work in between. Finish one version before you start
   * the next.
   */
  checkInSlices(design: Design): CheckSlices;
  /** Does some work in advance for the check of the next version. Returns whether there is more to do. */
  prepare(): boolean;
}

/** Number of tasks in a slice. */
const tasksInSlice = 32;

/** Number of recorded reads to index in one call of `prepare`; takes about a millisecond. */
const readsInSlice = 4000;

/**
 * Creates an empty checker. If a check fails, the next one starts from scratch; if `prepare` fails, the next check
 * throws its error. Recording what each rule reads takes time. A design that is mostly new is therefore checked without
 * recording, and `prepare` repeats the check with recording after the findings are shown.
 */
export function createChecker(): Checker {
  let cache: CheckCache | undefined;
  let recording: { readonly cache: CheckCache; readonly slices: CheckSlices } | undefined;
  let failure: Error | undefined;

  /** Runs one slice of the recording. Returns whether there is more to do. */
  const record = (): boolean => {
    const current = recording;
    if (!current) return false;
    recording = undefined;
    if (current.slices.next().done === true) cache = current.cache;
    else recording = current;
    return recording !== undefined;
  };
  const checkInSlices = function* (design: Design): CheckSlices {
    const error = failure;
    failure = undefined;
    if (error) throw error;
    // Keep the earlier results: the `cluster` block can be missing temporarily while the user types a comment around
    // it.
    if (isPartialDesign(design)) return yield* checkPartialDesign(design);
    while (record()) yield;
    const current = cache;
    cache = undefined;
    // If most of the design is new, a complete check is faster and frees the memory used for the old text.
    const isFirst = !current || current.isMostlyNew(design);
    const findings = yield* isFirst ? checkOnce(design) : current.check(design);
    if (isFirst) {
      const created = createCheckCache();
      recording = { cache: created, slices: created.check(design) };
    } else cache = current;
    return findings;
  };
  return {
    checkInSlices,
    check: (design) => runToEnd(checkInSlices(design)),
    prepare: () => {
      try {
        return record() || (cache?.indexReads(readsInSlice) ?? false);
      } catch (error) {
        // The next check reports it.
        failure = error instanceof Error ? error : new Error(String(error));
        return false;
      }
    },
  };
}

/** The results that are kept between versions. */
interface CheckCache {
  check(design: Design): CheckSlices;
  /** Checks whether most declarations were not in the version that was checked last. */
  isMostlyNew(design: Design): boolean;
  indexReads(maxReads: number): boolean;
}

/**
 * A task for one declaration: to compute the facts of one step, or to run the rules. It is repeated if something that
 * it has read may have changed.
 */
interface Task extends CellReader {
  readonly bound: BoundDeclaration;
  readonly checks: ApplicableChecks;
  readonly step: number;
  /** The facts that were computed last. */
  facts: DeclarationFacts;
}

/** A rule that checks the whole design. */
interface DesignTask extends CellReader {
  readonly rule: DesignRule;
  readonly step: number;
}

/** Number of the last step, in which rules run. The earlier steps compute facts. */
const rulesStep = factTables.length;
const steps: readonly number[] = [...factTables.keys(), rulesStep];

/** Returns the steps in which a declaration has tasks. */
function stepsOf({ facts, rules }: ApplicableChecks): readonly number[] {
  return steps.filter((step) => (step < rulesStep ? (facts[step]?.length ?? 0) : rules.length) > 0);
}

function createCheckCache(): CheckCache {
  const tracker = createReadTracker<Task | DesignTask>();
  const positions = createPositions();
  const factIndex = createFactIndex(positions, tracker);
  const nodes = createNodeTracker(tracker);
  const tasks = new Map<BoundDeclaration, readonly Task[]>();
  /** Declarations that have findings from parsing or binding. */
  const withOwnFindings = new Set<BoundDeclaration>();
  /** Comments that hide findings, for the few declarations that have any. */
  const suppressions = new Map<BoundDeclaration, readonly Suppression[]>();
  const inDeclarations = new Map<BoundDeclaration, FindingsOfRules>();
  const inDesign = new Map<DesignRule, readonly Finding[]>();
  let before: Design | undefined;

  const forget = (bound: BoundDeclaration): void => {
    for (const task of tasks.get(bound) ?? []) {
      tracker.forget(task);
      factIndex.forget(task.checks.facts[task.step] ?? noFacts, bound, task.facts);
    }
    tasks.delete(bound);
    withOwnFindings.delete(bound);
    suppressions.delete(bound);
    inDeclarations.delete(bound);
  };

  const createTasks = (bound: BoundDeclaration): readonly Task[] => {
    const checks = checksFor(bound);
    const own = stepsOf(checks).map((step): Task => ({ bound, checks, step, facts: noFacts, run: 0 }));
    tasks.set(bound, own);
    if (bound.findings.length > 0) withOwnFindings.add(bound);
    const comments = suppressionsIn(bound.declaration);
    if (comments.length > 0) suppressions.set(bound, comments);
    return own;
  };

  const runTask = (task: Task | DesignTask, design: Checked): void => {
    if ('rule' in task) {
      inDesign.set(task.rule, checkRule(task.rule, design));
    } else if (task.step < rulesStep) {
      const facts = task.checks.facts[task.step] ?? noFacts;
      task.facts = before
        ? factIndex.update(facts, task.bound, task.facts, design)
        : factIndex.append(facts, task.bound, design);
    } else {
      const findings = checkDeclaration(task.checks.rules, task.bound, design);
      if (findings) inDeclarations.set(task.bound, findings);
      else inDeclarations.delete(task.bound);
    }
  };

  return {
    isMostlyNew: ({ bound }) => {
      const { fresh } = changedBetween(before?.bound ?? [], bound);
      return 2 * fresh.filter((one) => !tasks.has(one)).length > bound.length;
    },
    indexReads: (maxReads) => tracker.indexReads(maxReads),
    *check(design) {
      const changed = withoutKept(changedBetween(before?.bound ?? [], design.bound));
      const waiting = steps.map(() => new Set<Task | DesignTask>());
      const enqueue = (task: Task | DesignTask): void => void waiting[task.step]?.add(task);
      const onChanged = (table: string, key: string): void => {
        for (const task of tracker.readersOf(table, key)) enqueue(task);
      };
      for (const bound of changed.old) forget(bound);
      positions.update(design.bound);
      reportChangedCells(before, design, [...changed.old, ...changed.fresh], onChanged);
      for (const bound of changed.fresh) createTasks(bound).forEach(enqueue);
      if (!before) for (const rule of designRules) enqueue({ rule, step: rulesStep, run: 0 });

      const tracked = trackedDesign(design, factIndex.facts, tracker, nodes);
      let taskCount = 0;
      for (const [step, atStep] of waiting.entries()) {
        for (const task of atStep) {
          tracker.track(task, () => {
            runTask(task, tracked);
          });
          taskCount += 1;
          if (taskCount % tasksInSlice === 0) yield;
        }
        // In a first check, no task has read a fact before it was complete.
        if (before) factIndex.reportChanges(step, onChanged);
      }
      before = design;
      const inOrder = (one: BoundDeclaration, other: BoundDeclaration): number =>
        positions.of(one) - positions.of(other);
      const found = listFindings(
        design,
        [...withOwnFindings].sort(inOrder).flatMap(({ findings }) => findings),
        [...inDeclarations].sort(([one], [other]) => inOrder(one, other)).map(([, findings]) => findings),
        inDesign,
      );
      const commented = [...suppressions].sort(([one], [other]) => inOrder(one, other));
      return shownFindings(
        design,
        found,
        commented.flatMap(([bound, own]) => suppressionsAt(design, positions.of(bound), own) ?? []),
      );
    },
  };
}
