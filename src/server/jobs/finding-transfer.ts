/** Sends findings between threads. A finding points to declarations, of which each thread has its own copy. */

import { withPurchases } from '../../analysis/rules/capacity/memory-fixes';
import { findingsWithoutPurchases } from '../../analysis/rules/rules';
import { failedExpectations } from '../../analysis/rules/scenario/failed-expectation';
import type { Finding, Place } from '../../language/declaration';
import type { Design } from '../../model/design';
import { mapProgress } from '../../util/slices';

/** A place as plain data: the position of its declaration in the design, and the span in it. */
interface TransferredPlace {
  readonly position: number;
  readonly start: number;
  readonly end: number;
}

type Transferred<T> = T extends Place
  ? TransferredPlace
  : T extends readonly (infer Item)[]
    ? readonly Transferred<Item>[]
    : T extends object
      ? { readonly [Key in keyof T]: Transferred<T[Key]> }
      : T;

/** A finding as plain data. */
export type TransferredFinding = Transferred<Omit<Finding, 'cause' | 'standsFor'>>;

function transferPlace({ bound }: Design, { declaration, span }: Place): TransferredPlace {
  return { position: bound.findIndex((one) => one.declaration === declaration), ...span };
}

function restorePlace({ bound }: Design, { position, start, end }: TransferredPlace): Place | undefined {
  const declaration = bound[position]?.declaration;
  return declaration && { declaration, span: { start, end } };
}

/** Up to this size, a purchase is found so soon that sending the findings twice would only make them flicker. */
const maxMachinesAtOnce = 30;

/** The background job: runs the rules that need simulations. It yields the findings before it searches for hardware. */
export function* findingsForTransfer(
  design: Design,
): Generator<readonly TransferredFinding[] | undefined, readonly TransferredFinding[], undefined> {
  const quietly = (work: Generator<unknown, readonly Finding[], undefined>) => mapProgress(work, () => undefined);
  const transferred = (all: readonly Finding[]) => all.map((finding) => transferFinding(design, finding));
  const findings = [
    ...(yield* quietly(findingsWithoutPurchases(design))),
    ...(yield* quietly(failedExpectations(design))),
  ];
  const isLarge = design.cluster.virtualMachines.all.length > maxMachinesAtOnce;
  if (isLarge && findings.some(({ purchasesAt }) => purchasesAt !== undefined)) yield transferred(findings);
  return transferred(yield* quietly(withPurchases(design, findings)));
}

function transferFinding(design: Design, finding: Finding): TransferredFinding {
  return {
    ...finding,
    place: transferPlace(design, finding.place),
    related: finding.related.map((one) => ({ ...one, place: transferPlace(design, one.place) })),
    fixes: finding.fixes.map((fix) => ({
      ...fix,
      edits: fix.edits.map((edit) => ({ ...edit, place: transferPlace(design, edit.place) })),
    })),
  };
}

/** Places a finding in this thread's copy of the design; undefined if the design lacks its declaration. */
export function restoreFinding(design: Design, finding: TransferredFinding): Finding | undefined {
  const place = restorePlace(design, finding.place);
  if (!place) return undefined;
  const related = finding.related.flatMap(({ place: at, ...rest }) => {
    const found = restorePlace(design, at);
    return found ? [{ ...rest, place: found }] : [];
  });
  const fixes = finding.fixes.map((fix) => ({
    ...fix,
    edits: fix.edits.flatMap(({ newText, place: at }) => {
      const found = restorePlace(design, at);
      return found ? [{ newText, place: found }] : [];
    }),
  }));
  return { ...finding, place, related, fixes };
}
