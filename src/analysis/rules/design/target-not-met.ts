/** Reports each target that is not met, once for each cause. */
import { analysisFinding } from '../../../checks/codes';
import { writtenValueOf } from '../../../checks/queries/syntax';
import type { Finding } from '../../../language/declaration';
import type { Design } from '../../../model/design';
import { targetAttribute } from '../../../model/tiers';
import { groupBy } from '../../../util/arrays';
import { paragraph } from '../../../util/text';
import { placeOfValue } from '../../failures/settings';
import type { FailureSimulator } from '../../failures/simulator';
import type { Progress } from '../../progress';
import { settingsOfFigure } from '../../targets/causes';
import { copiesLostIn } from '../../targets/lost-copies';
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
  describeLostCopy,
  describeMissing,
  describeStatus,
  describeUntilRepair,
  formatHolders,
} from '../../targets/wording';
import { type Cause, findCause, withCause } from '../causes/cause';

/** What makes both figures unknown or unrecoverable is reported at the RTO. */
function isReported(result: TargetResult, figure: FigureName): boolean {
  const { status } = result[figure];
  if (status === 'met') return false;
  return figure === 'downtime' || status === 'missed' || causeKey(result, figure) !== causeKey(result, 'downtime');
}

const causeMessages: Readonly<Record<FigureName, string>> = {
  downtime: 'This decides the longest part of the downtime.',
  dataLoss: 'What was written since the last copy is lost.',
};

/** Returns undefined if the design does not state the setting that decides the figure. */
function causeOfFigure({ cluster }: Design, result: TargetResult, figure: FigureName): Cause | undefined {
  const worst = result[figure];
  const [lost] = copiesLostIn(cluster, result.holder, worst);
  if (lost)
    return { place: writtenValueOf(lost.copy, 'destination'), message: describeLostCopy(lost, worst), fixes: [] };
  const [setting] = settingsOfFigure(cluster, result.holder, worst, figure);
  const place = setting && placeOfValue(cluster, setting);
  return place && { place, message: causeMessages[figure], fixes: [] };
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
  if (status === 'unknown')
    return analysisFinding(code, { place, message: paragraph(`${who}.`, unknown), severity: 'warning' });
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
