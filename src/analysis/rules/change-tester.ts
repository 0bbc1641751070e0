/** Simulates and checks changes of a design before they are offered as fixes. */
import { errorFindings } from '../../checks/check';
import { editedDocument } from '../../checks/fix';
import type { Edit, Fix } from '../../language/declaration';
import { createDesignReader, type Design } from '../../model/design';
import { subjectKey } from '../../run/trace';
import { allDown, type Outcome } from '../failures/outcome';
import { FailureSimulator } from '../failures/simulator';
import type { Progress } from '../progress';
import { checkTolerance } from './tolerance';

/** With more virtual machines, a finding that tries many changes would come too late. */
export const maxTestedMachines = 1000;

/** Tries changes of one design. */
export class ChangeTester {
  readonly #reader = createDesignReader();
  #errors: ReadonlySet<string> | undefined;

  constructor(readonly design: Design) {}

  #read(edits: readonly Edit[]): Design {
    return this.#reader.read(this.design.documents.map((document) => editedDocument(document, edits)));
  }

  /** Checks whether every virtual machine finds memory, also after the failures that the cluster should tolerate. */
  *hasMemory(edits: readonly Edit[]): Generator<Progress, boolean, undefined> {
    const found = yield* checkTolerance(new FailureSimulator(this.#read(edits).cluster));
    const isLacking = found.others.some(({ lost }) => lost.some(({ why }) => why === 'memory'));
    return !isLacking && !found.isOvercommitted && found.shortfalls.length + found.misses.length === 0;
  }

  /** Checks whether the lost services of an outcome survive its faults, and no others stay down instead. */
  preventsLosses(edits: readonly Edit[], before: Outcome): boolean {
    const simulator = new FailureSimulator(this.#read(edits).cluster);
    const after = before.faults.length === 0 ? simulator.atRest : simulator.fail(before.faults);
    const mayStayDown = new Set(allDown(before).map(subjectKey));
    for (const { service } of before.lost) mayStayDown.delete(subjectKey(service));
    return allDown(after).every((service) => mayStayDown.has(subjectKey(service)));
  }

  /** Returns the fix if it causes no other kind of error. */
  safeFix(title: string, edits: readonly Edit[]): readonly Fix[] {
    const isKnown = (code: string): boolean => (this.#errors ??= errorCodes(this.design)).has(code);
    return [...errorCodes(this.#read(edits))].every(isKnown) ? [{ title, preferred: false, edits }] : [];
  }

  /** Returns the fix if it provides the memory and causes no other kind of error. */
  *memoryFix(title: string, edits: readonly Edit[]): Generator<Progress, readonly Fix[], undefined> {
    return edits.length > 0 && (yield* this.hasMemory(edits)) ? this.safeFix(title, edits) : [];
  }
}

function errorCodes(design: Design): ReadonlySet<string> {
  return new Set(errorFindings(design).map(({ code }) => code));
}
