/** Parts of the JSON output that several commands share. */
import type { UntestedFaults } from '../analysis/failures/untested';
import { describeWhyUntested } from '../presentation/verdict';

interface Named {
  readonly kind: string;
  readonly name: string;
}

/** Returns a fault, service or other subject by its kind and name alone. */
export function namedJson({ kind, name }: Named): Named {
  return { kind, name };
}

/** Returns an entry of `not_tested`. */
export function untestedJson(untested: UntestedFaults): unknown {
  return { faults: untested.faults.map(namedJson), missing: untested.missing, text: describeWhyUntested(untested) };
}
