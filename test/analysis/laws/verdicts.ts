/** What a design says about every single failure, and its text in a form that the laws can change. */
import fc from 'fast-check';
import { possibleFaults } from '../../../src/analysis/failures/faults';
import { allDown } from '../../../src/analysis/failures/outcome';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import type { Span } from '../../../src/language/span';
import { faultKinds, type FaultKind } from '../../../src/model/kinds';
import { designAssumptions } from '../../../src/presentation/assumptions';
import { clusterOf } from '../../support/design';
import { anyDesign } from '../any-design';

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
  readonly assumptionsOn: (kind: FaultKind) => readonly string[];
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
  text: string,
  { kinds = faultKinds, includes = () => true, rename = (name) => name }: Selection = {},
): Verdicts {
  const cluster = clusterOf(text);
  const simulator = new FailureSimulator(cluster);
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
  const assumptionsOn = (kind: FaultKind) => designAssumptions(cluster, [kind]).map(({ text }) => text);
  return { downAtRest, failures: new Map(failures), assumptionsOn };
}

/** Returns a text without some parts, which are in its order. */
export function without(text: string, offset: number, spans: readonly Span[]): string {
  return spans.reduceRight((rest, { start, end }) => rest.slice(0, offset + start) + rest.slice(offset + end), text);
}

/** A design, and numbers from which a law takes its choices. */
export const anyDesignAndChoices = fc.tuple(anyDesign, fc.array(fc.nat(999), { minLength: 80, maxLength: 80 }));

/** Returns a list in the order of some numbers. */
export function shuffled<T>(list: readonly T[], choices: readonly number[]): readonly T[] {
  const rankOf = (one: T): number => choices[list.indexOf(one) % choices.length] ?? 0;
  return list.toSorted((one, other) => rankOf(one) - rankOf(other));
}
