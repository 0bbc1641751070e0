/** Checks successive versions of a design, and runs only the rules whose inputs have changed. */

import type { Finding } from '../../language/declaration';
import type { BoundDeclaration } from '../../model/bind/declaration';
import type { Design } from '../../model/design';
import { changedBetween, withoutKept } from '../../util/arrays';
import { runToEnd } from '../../util/slices';
import { checkInSlices as checkOnce, checkPart, type Slices } from '../check';
import { nothing } from '../facts/fact';
import { factTables } from '../facts/facts';
import type { Checked } from '../facts/types';
import type { DesignRule } from '../rule';
import { checksFor, type ApplicableChecks } from '../rule-index';
import { checkDeclaration, checkRule, designRules, isPart, listFindings, type FindingsOfRules } from '../run-rules';
import { shownFindings, suppressingAt, suppressionsIn, type Suppression } from '../suppressions';
import { touchedBetween } from './changes';
import { createCells, type CellReader } from './dependencies';
import { createFactBook, createPositions, type Statement } from './fact-store';
import { createNodeWatch, watchedDesign } from './tracked-design';

/** Checks successive versions of a design and reuses earlier results. */
export interface Checker {
  /** Returns the same findings as a full check, but only repeats the checks that the change can affect. */
  check(design: Design): readonly Finding[];
  /** The same in steps, so that the caller can do other work in between. Finish one version before you start the next. */
  checkInSlices(design: Design): Slices;
  /** Does some work in advance for the check of the next version. Returns whether there is more to do. */
  prepare(): boolean;
}

/** Number of tasks in a slice. */
const worksInSlice = 32;

/** Number of notes to sort in one call; takes about a millisecond. */
const notesInSlice = 4000;

/**
 * Creates a checker without a design. If a check fails, the next one starts from scratch; if `prepare` fails, the next check throws its error.
 *
 * Recording what each rule reads takes time. The check of a design that is mostly new therefore records nothing, and `prepare`
 * repeats it with records when the findings are already shown.
 */
export function createChecker(): Checker {
  let memory: Memory | undefined;
  let recording: { readonly memory: Memory; readonly slices: Slices } | undefined;
  let failure: Error | undefined;

  /** Runs one slice of the recording. Returns whether there is more to do. */
  const record = (): boolean => {
    const current = recording;
    if (!current) return false;
    recording = undefined;
    if (current.slices.next().done === true) memory = current.memory;
    else recording = current;
    return recording !== undefined;
  };
  const checkInSlices = function* (design: Design): Slices {
    const error = failure;
    failure = undefined;
    if (error) throw error;
    // Keep the earlier results: the `cluster` block can be missing temporarily while the user types a comment around
    // it.
    if (isPart(design)) return yield* checkPart(design);
    while (record()) yield;
    const current = memory;
    memory = undefined;
    // If most of the design is new, a complete check is faster and frees the memory used for the old text.
    const isFirst = !current || current.isMostlyNew(design);
    const findings = yield* isFirst ? checkOnce(design) : current.check(design);
    if (isFirst) {
      const made = createMemory();
      recording = { memory: made, slices: made.check(design) };
    } else memory = current;
    return findings;
  };
  return {
    checkInSlices,
    check: (design) => runToEnd(checkInSlices(design)),
    prepare: () => {
      try {
        return record() || (memory?.sortNotes(notesInSlice) ?? false);
      } catch (error) {
        // The next check reports it.
        failure = error instanceof Error ? error : new Error(String(error));
        return false;
      }
    },
  };
}

/** The results that are kept between versions. */
interface Memory {
  check(design: Design): Slices;
  /** Checks whether most declarations were not in the version that was checked last. */
  isMostlyNew(design: Design): boolean;
  sortNotes(most: number): boolean;
}

/**
 * A task for one declaration: to compute the facts of one step, or to run the rules. It is repeated if something that
 * it has read may have changed.
 */
interface Task extends CellReader {
  readonly bound: BoundDeclaration;
  readonly asked: ApplicableChecks;
  readonly step: number;
  /** The facts that were computed last. */
  said: Statement;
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

function createMemory(): Memory {
  const cells = createCells<Task | DesignTask>();
  const positions = createPositions();
  const book = createFactBook(positions, cells);
  const nodes = createNodeWatch(cells);
  const tasks = new Map<BoundDeclaration, readonly Task[]>();
  /** Declarations with findings from reading them. */
  const unread = new Set<BoundDeclaration>();
  /** Comments that hide findings, for the few declarations that have any. */
  const suppressions = new Map<BoundDeclaration, readonly Suppression[]>();
  const inDeclarations = new Map<BoundDeclaration, FindingsOfRules>();
  const inDesign = new Map<DesignRule, readonly Finding[]>();
  let before: Design | undefined;

  const forget = (bound: BoundDeclaration): void => {
    for (const task of tasks.get(bound) ?? []) {
      cells.forget(task);
      book.forget(task.asked.facts[task.step] ?? nothing, bound, task.said);
    }
    tasks.delete(bound);
    unread.delete(bound);
    suppressions.delete(bound);
    inDeclarations.delete(bound);
  };

  const begin = (bound: BoundDeclaration): readonly Task[] => {
    const asked = checksFor(bound);
    const own = stepsOf(asked).map((step): Task => ({ bound, asked, step, said: nothing, run: 0 }));
    tasks.set(bound, own);
    if (bound.findings.length > 0) unread.add(bound);
    const comments = suppressionsIn(bound.declaration);
    if (comments.length > 0) suppressions.set(bound, comments);
    return own;
  };

  const work = (task: Task | DesignTask, design: Checked): void => {
    if ('rule' in task) {
      inDesign.set(task.rule, checkRule(task.rule, design));
    } else if (task.step < rulesStep) {
      const facts = task.asked.facts[task.step] ?? nothing;
      task.said = before ? book.write(facts, task.bound, task.said, design) : book.begin(facts, task.bound, design);
    } else {
      const findings = checkDeclaration(task.asked.rules, task.bound, design);
      if (findings) inDeclarations.set(task.bound, findings);
      else inDeclarations.delete(task.bound);
    }
  };

  return {
    isMostlyNew: ({ bound }) => {
      const { fresh } = changedBetween(before?.bound ?? [], bound);
      return 2 * fresh.filter((one) => !tasks.has(one)).length > bound.length;
    },
    sortNotes: (most) => cells.sort(most),
    *check(design) {
      const changed = withoutKept(changedBetween(before?.bound ?? [], design.bound));
      const waiting = steps.map(() => new Set<Task | DesignTask>());
      const wait = (task: Task | DesignTask): void => void waiting[task.step]?.add(task);
      const touch = (table: string, key: string): void => {
        for (const task of cells.readersOf(table, key)) wait(task);
      };
      for (const bound of changed.old) forget(bound);
      positions.update(design.bound);
      touchedBetween(before, design, [...changed.old, ...changed.fresh], touch);
      for (const bound of changed.fresh) begin(bound).forEach(wait);
      if (!before) for (const rule of designRules) wait({ rule, step: rulesStep, run: 0 });

      const watched = watchedDesign(design, book.facts, cells, nodes);
      let works = 0;
      for (const [step, atStep] of waiting.entries()) {
        for (const task of atStep) {
          cells.during(task, () => {
            work(task, watched);
          });
          works += 1;
          if (works % worksInSlice === 0) yield;
        }
        // In a first check, no task has read a fact before it was complete.
        if (before) book.tellTouched(step, touch);
      }
      before = design;
      const inOrder = (one: BoundDeclaration, other: BoundDeclaration): number =>
        positions.of(one) - positions.of(other);
      const found = listFindings(
        design,
        [...unread].sort(inOrder).flatMap(({ findings }) => findings),
        [...inDeclarations].sort(([one], [other]) => inOrder(one, other)).map(([, findings]) => findings),
        inDesign,
      );
      const commented = [...suppressions].sort(([one], [other]) => inOrder(one, other));
      return shownFindings(
        design,
        found,
        commented.flatMap(([bound, own]) => suppressingAt(design, positions.of(bound), own) ?? []),
      );
    },
  };
}
