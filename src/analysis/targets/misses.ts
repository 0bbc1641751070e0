/** Orders and groups the results of targets. */
import { groupBy } from '../../util/arrays';
import { type MissingFact, rankOf, targetStatuses } from '../recovery/ways';
import type { TargetResult } from './targets';

export const figureNames = ['downtime', 'dataLoss'] as const;
export type FigureName = (typeof figureNames)[number];

export type SomeResults = readonly [TargetResult, ...TargetResult[]];

/** Identifies a result across versions of a design. */
export function resultKey({ scope, holder }: TargetResult): string {
  return `${scope} ${holder.kind} ${holder.key}`;
}

/** Returns the figure that gives a result its status. */
export function decidingFigure({ status, downtime }: TargetResult): FigureName {
  return downtime.status === status ? 'downtime' : 'dataLoss';
}

/** Returns the result with the largest figure; of equal ones the first. */
export function largestOf(results: SomeResults, figure: FigureName): TargetResult {
  const rank = (result: TargetResult): number => rankOf(result[figure].way, figure);
  return results.reduce((largest, result) => (rank(result) > rank(largest) ? result : largest));
}

/** Is equal for figures that have the same status for the same kind of reason. */
export function causeKey(result: TargetResult, figure: FigureName): string {
  const { status, way, fault } = result[figure];
  if (status === 'met') return status;
  const { ms, missing } = way[figure];
  return [
    status,
    missing?.kind,
    status !== 'unknown' && [way.way, way.cannotStart, ms === Infinity, fault?.kind],
  ].join();
}

/** Groups the results of one tier and scope that have the same causes, the worst first. Applications stay apart from the rest. */
export function alikeResults(results: readonly TargetResult[]): readonly SomeResults[] {
  const alike = groupBy(results, (result) => {
    const { scope, tier, holder, targets } = result;
    const causes = figureNames.map((figure) => causeKey(result, figure));
    return [scope, tier.key, holder.kind === 'application', targets.rto_ms, ...causes].join();
  });
  return [...alike.values()].sort(
    ([left], [right]) => targetStatuses.indexOf(left.status) - targetStatuses.indexOf(right.status),
  );
}

/** Returns each fact once that a figure lacks whose target is not met. */
export function missingFactsOf(results: readonly TargetResult[]): readonly MissingFact[] {
  const all = results.flatMap((result) =>
    figureNames.flatMap((figure) =>
      result[figure].status === 'met' ? [] : (result[figure].way[figure].missing ?? []),
    ),
  );
  const subjectOf = (fact: MissingFact): unknown =>
    'element' in fact ? fact.element : 'untested' in fact ? fact.untested : fact.faultKind;
  return [...groupBy(all, ({ kind }) => kind).values()].flatMap((same) =>
    [...groupBy(same, subjectOf).values()].map(([first]) => first),
  );
}
