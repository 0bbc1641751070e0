/** Reports each target that is not met, once for each cause. */
import { analysisFinding } from '../../../checks/codes';
import { writtenValueOf } from '../../../checks/queries/syntax';
import type { Finding } from '../../../language/declaration';
import type { Design } from '../../../model/design';
import { targetAttribute } from '../../../model/tiers';
import { groupBy } from '../../../util/arrays';
import { paragraph } from '../../../util/text';
import type { FailureSimulator } from '../../failures/simulator';
import type { Progress } from '../../progress';
import {
  causeKey,
  type FigureName,
  figureNames,
  largestOf,
  lossesUntilRepair,
  type SomeResults,
  targetNames,
  targetsOfDesign,
} from '../../targets/misses';
import type { TargetResult } from '../../targets/targets';
import {
  describeFailure,
  describeFigure,
  describeMissing,
  describeStatus,
  describeUntilRepair,
  formatHolders,
} from '../../targets/wording';
import { findCause, withCause } from '../causes/cause';
import { causeOfFigure } from '../causes/figures';

/** What makes both figures unknown or unrecoverable is reported at the RTO. */
function isReported(result: TargetResult, figure: FigureName): boolean {
  const { status } = result[figure];
  if (status === 'met') return false;
  return figure === 'downtime' || status === 'missed' || causeKey(result, figure) !== causeKey(result, 'downtime');
}

function* findingOf(design: Design, results: SomeResults, figure: FigureName): Generator<Progress, Finding, undefined> {
  const worst = largestOf(results, figure);
  const { tier, scope, holder } = worst;
  const { status, option, doubt, untilRepair } = worst[figure];
  const missing = doubt ?? option[figure].missing;
  const target = `the ${targetNames[figure].toUpperCase()} of ${tier.name}`;
  const who = `${formatHolders(results.map((result) => result.holder))} ${describeStatus(status, results.length, target)}`;
  const effect = status === 'unrecoverable' ? 'has no copy left' : describeFigure(worst, figure);
  const why = paragraph(results.length > 1 ? holder.name : 'it', effect, describeFailure(worst[figure], scope));
  const [code, place] = [
    'design/target-not-met' as const,
    writtenValueOf(tier, targetAttribute(tier, scope, targetNames[figure])),
  ];
  const unknown = missing && describeMissing(missing);
  if (status === 'unknown') return analysisFinding(code, { place, message: paragraph(`${who}.`, unknown) });
  const lost = figure === 'downtime' ? lossesUntilRepair(design.cluster, holder, worst[figure]) : [];
  const cause = untilRepair && (yield* findCause(design, { ...untilRepair, lost }));
  const detail = paragraph(describeUntilRepair(lost), unknown);
  return withCause(
    analysisFinding(code, { place, message: `${who}: ${why}.`, ...(detail !== '' && { detail }) }),
    cause ?? causeOfFigure(design, worst, figure),
  );
}

export function* targetsNotMet(
  design: Design,
  simulator: FailureSimulator,
): Generator<Progress, readonly Finding[], undefined> {
  const results = (yield* targetsOfDesign(simulator))?.results ?? [];
  const findings: Finding[] = [];
  for (const figure of figureNames) {
    const byCause = groupBy(
      results.filter((result) => isReported(result, figure)),
      (result) =>
        [
          result.tier.key,
          targetAttribute(result.tier, result.scope, targetNames[figure]),
          causeKey(result, figure),
        ].join(),
    );
    // One target can hold for both scopes.
    for (const alike of byCause.values()) {
      const [first, ...others] = [...groupBy(alike, ({ holder }) => holder).values()].map((both) =>
        largestOf(both, figure),
      );
      if (first) findings.push(yield* findingOf(design, [first, ...others], figure));
    }
  }
  // What stays down without a failure misses the targets of both scopes in the same way.
  return [...groupBy(findings, ({ message }) => message).values()].map(([first]) => first);
}
