/** Reports each target that is not met, once for each cause. */
import { analysisFinding } from '../../../checks/codes';
import { writtenValueOf } from '../../../checks/queries/syntax';
import type { Finding } from '../../../language/declaration';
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
  type SomeResults,
  targetNames,
  targetsOfDesign,
} from '../../targets/misses';
import type { TargetResult } from '../../targets/targets';
import { describeFailure, describeFigure, describeMissing, describeStatus, formatHolders } from '../../targets/wording';

/** What makes both figures unknown or unrecoverable is reported at the RTO. */
function isReported(result: TargetResult, figure: FigureName): boolean {
  const { status } = result[figure];
  if (status === 'met') return false;
  return figure === 'downtime' || status === 'missed' || causeKey(result, figure) !== causeKey(result, 'downtime');
}

function findingOf(results: SomeResults, figure: FigureName): Finding {
  const worst = largestOf(results, figure);
  const { tier, scope, holder } = worst;
  const { status, option, doubt } = worst[figure];
  const missing = doubt ?? option[figure].missing;
  const target = `the ${targetNames[figure].toUpperCase()} of ${tier.name}`;
  const who = `${formatHolders(results.map((result) => result.holder))} ${describeStatus(status, results.length, target)}`;
  const effect = status === 'unrecoverable' ? 'has no copy left' : describeFigure(worst, figure);
  const why = paragraph(results.length > 1 ? holder.name : 'it', effect, describeFailure(worst[figure], scope));
  return analysisFinding('design/target-not-met', {
    place: writtenValueOf(tier, targetAttribute(tier, scope, targetNames[figure])),
    ...(status === 'unknown'
      ? { message: paragraph(`${who}.`, missing && describeMissing(missing)) }
      : { message: `${who}: ${why}.`, ...(missing && { detail: describeMissing(missing) }) }),
  });
}

export function* targetsNotMet(simulator: FailureSimulator): Generator<Progress, readonly Finding[], undefined> {
  const results = (yield* targetsOfDesign(simulator))?.results ?? [];
  return figureNames.flatMap((figure) => {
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
    return [...byCause.values()].flatMap((alike) => {
      const [first, ...others] = [...groupBy(alike, ({ holder }) => holder).values()].map((both) =>
        largestOf(both, figure),
      );
      return first ? findingOf([first, ...others], figure) : [];
    });
  });
}
