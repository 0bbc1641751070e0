/** What a design says about every single failure, as plain data. */
import { possibleFaults } from '../../src/analysis/failures/faults';
import { allDown } from '../../src/analysis/failures/outcome';
import type { FailureSimulator } from '../../src/analysis/failures/simulator';
import { faultKinds, type FaultKind } from '../../src/model/kinds';

/** One failure, from any start and with any choice of Windows. */
export interface Verdict {
  readonly kind: FaultKind;
  readonly isFatal: boolean;
  /** Names of services. */
  readonly down: readonly string[];
  readonly notTested: readonly string[];
  readonly reasons: readonly string[];
  /** Whether the cluster had to choose which of its running nodes to remove. */
  readonly removesNode: boolean;
}

export interface Verdicts {
  readonly downAtRest: readonly string[];
  /** By `node H1`. */
  readonly failures: ReadonlyMap<string, Verdict>;
}

interface Selection {
  readonly kinds?: readonly FaultKind[];
  /** Takes a key of {@link Verdicts.failures}. */
  readonly includes?: (failure: string) => boolean;
  /** Changes the names in the result. */
  readonly rename?: (name: string) => string;
}

/** Simulates each single failure. */
export function verdictsOn(
  simulator: FailureSimulator,
  { kinds = faultKinds, includes = () => true, rename = (name) => name }: Selection = {},
): Verdicts {
  const { cluster } = simulator;
  const namesOf = (some: readonly { readonly name: string }[]): readonly string[] =>
    [...new Set(some.map(({ name }) => rename(name)))].sort();
  const downAtRest = namesOf(simulator.atRest.down);
  const failures = possibleFaults(cluster, downAtRest.length > 0 ? [] : kinds).flatMap((fault) => {
    const key = `${fault.kind} ${fault.sites ? fault.sites.map(rename).sort().join(' to ') : rename(fault.name)}`;
    if (!includes(key)) return [];
    const outcomes = simulator.outcomes([fault]);
    const verdict = {
      kind: fault.kind,
      isFatal: outcomes.some(({ down }) => down.length > 0),
      down: namesOf(outcomes.flatMap(allDown)),
      notTested: namesOf(outcomes.flatMap(({ notTested }) => notTested)),
      removesNode: outcomes.some(({ run }) =>
        run.events.some(({ details }) =>
          ['regroup-keeps-who-hears-most', 'witness-race'].includes(details?.rule ?? ''),
        ),
      ),
      reasons: [...new Set(outcomes.flatMap(({ lost }) => lost.map(({ why }) => why)))].sort(),
    };
    return [[key, verdict] as const];
  });
  return { downAtRest, failures: new Map(failures) };
}
