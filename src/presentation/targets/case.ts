/** Explains how one service gets back after one failure: the parts of its downtime, and their causes. */
import { formatFailed } from '../../analysis/failures/wording';
import { isMissed, type DowntimePart, type MissingFact, type RecoveryOption } from '../../analysis/recovery/option';
import { settingsOfMiss } from '../../analysis/targets/causes';
import { copiesLostIn, incompleteCopiesIn } from '../../analysis/targets/lost-copies';
import { type FigureName, figureNames, lossesUntilRepair, factsOf } from '../../analysis/targets/misses';
import type { WorstCase } from '../../analysis/targets/targets';
import {
  describeFailure,
  describeIncompleteCopy,
  describeLostCopy,
  describeMissing,
  describeUntilRepair,
  optionOfLoss,
  describeCopyObstacle,
  describeObstacle,
} from '../../analysis/targets/wording';
import { formatBytes } from '../../diagram/labels';
import type { Member } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import { formatAtLeast, formatRoundedUp } from '../../model/duration';
import { domainControllersOf } from '../../model/needs/needs';
import type { Scope } from '../../model/tiers';
import type { TargetCase } from '../../protocol/targets';
import { distinct, present } from '../../util/arrays';
import { paragraph } from '../../util/text';
import { describeWhyUntested } from '../assumptions';
import { commonLabels, labelOfPart } from '../downtime/labels';
import { settingLinks } from '../settings';
import { formatAction } from '../verdict';
import { isAttributeFact } from './offers';

function describePart({ kind, ms, missing, bytes, simulated }: DowntimePart, { fault, option }: WorstCase): string {
  if (simulated) return `${labelOfPart(simulated)}: ${formatRoundedUp(ms)}`;
  const labels: Record<DowntimePart['kind'], string> = {
    detection: commonLabels.detection,
    resiliency: commonLabels.unmonitored,
    waiting: option.delayedBy ? `waiting for ${option.delayedBy.name}` : 'waiting',
    reaction: 'an administrator reacts and does the steps',
    steps: 'the cluster recovers',
    repair: fault ? `${formatFailed(fault)} is ${option.method === 'backup' ? 'replaced' : 'repaired'}` : 'repair',
    retries: 'interruptions by the retries of a failed resource, until the repair',
    between_outages: 'back for less than a minute at a time',
    node_boot: 'boot of the replaced nodes',
    restore: bytes && !missing ? `${formatBytes(bytes)} restored` : 'restore',
    start: 'start',
    reconnect: commonLabels.reconnect,
  };
  const isEndless = kind === 'waiting' && ms === Infinity && !missing;
  if (kind === 'waiting' && missing && ms < Infinity) return `${labels[kind]}: ${formatAtLeast(ms)}`;
  if (isEndless) return `${labels[kind]}: no end`;
  return `${labels[kind]}: ${missing || ms === Infinity ? 'unknown' : formatRoundedUp(ms)}`;
}

function describeOption(option: RecoveryOption): string {
  const { method, copy, cannotStart, waitsFor, blockedReplica, delayedBy, downtime } = option;
  const who = waitsFor?.name;
  const destination = copy?.values.destination?.name ?? '';
  if (method === 'unrecoverable')
    return `${who ? `The data of ${who}` : 'Its data'} is destroyed, and no copy is left.`;
  const obstacles = [blockedReplica, method === 'backup' && cannotStart ? option : undefined]
    .flatMap(present)
    .map((blocked) => {
      const what = blocked.method === 'backup' ? 'restored copy' : 'replica';
      return `${who ? `The ${what} of ${who}` : `Its ${what}`} cannot start: ${describeCopyObstacle(blocked) ?? ''}.`;
    });
  if (cannotStart) return paragraph(...obstacles);
  const how =
    copy && (method === 'backup' ? `is restored from ${copy.name}` : `starts from its replica on ${destination}`);
  return paragraph(
    who ? `It waits for ${who}${how ? `, which ${how}` : ''}.` : how && `It ${how}.`,
    ...obstacles,
    delayedBy &&
      `${who ?? 'It'} cannot start before ${delayedBy.name}${downtime.ms === Infinity && !downtime.missing ? ', which does not come back' : ' is back'}.`,
  );
}

function describeLoss(option: RecoveryOption): string | undefined {
  if (option.dataLoss.ms === 0 || option.dataLoss.ms === Infinity) return undefined;
  const { copy } = optionOfLoss(option);
  const what = copy ? `was written since the last copy of ${copy.name}` : 'has not reached the replica';
  return `${option.losesWith?.member.name ?? 'It'} loses what ${what}.`;
}

/** A failure after which a target is known to be missed was tested, although not all of its effects are known. */
function describeFact(cluster: Cluster, missing: MissingFact, isKnownMiss: boolean): string {
  if (missing.kind === 'not_tested')
    return `${isKnownMiss ? 'It can be worse:' : describeMissing(missing)} ${describeWhyUntested(missing.untested)}`;
  const mayBeEmpty = missing.kind === 'protected_by' && !domainControllersOf(cluster).includes(missing.element);
  const otherwise = mayBeEmpty ? ', or data_size = 0GB if it holds no data' : '';
  return paragraph(
    describeMissing(missing),
    isAttributeFact(missing) && `Set ${missing.kind} in the ${missing.element.kind}${otherwise}.`,
  );
}

/** The worst cases of a service in both figures. */
interface ExplainedResult extends Readonly<Record<FigureName, WorstCase>> {
  readonly holder: Member;
  readonly scope: Scope;
}

/** Returns the figures of a result that miss their targets after the failure of one of its cases. */
export function missedFigures(result: ExplainedResult, { fault }: WorstCase): readonly FigureName[] {
  return figureNames.filter((figure) => result[figure].fault === fault && isMissed(result[figure].status));
}

/** Explains one of the cases of a result. For the `blamed` figures, it names the obstacle and the settings. */
export function caseOf(
  cluster: Cluster,
  result: ExplainedResult,
  worst: WorstCase,
  blamed = missedFigures(result, worst),
): TargetCase {
  const { holder, scope } = result;
  const settings = blamed.flatMap((figure) => settingsOfMiss(cluster, holder, result[figure], figure));
  const isKnownMiss = missedFigures(result, worst).length > 0;
  const { option, actions } = worst;
  const facts = figureNames.flatMap((figure) => factsOf(worst, figure));
  return {
    title: [holder.name, describeFailure(worst, scope)].filter(Boolean).join(', '),
    parts: option.parts.map((part) => ({
      text: describePart(part, worst),
      share: part.ms < option.downtime.ms ? part.ms / option.downtime.ms : 1,
    })),
    text: paragraph(
      option.method === 'none' && facts.length === 0 ? 'It is not interrupted.' : describeOption(option),
      blamed.includes('downtime') && describeObstacle(option),
      describeUntilRepair(lossesUntilRepair(cluster, holder, worst)),
      ...distinct(copiesLostIn(cluster, holder, worst).map((lost) => describeLostCopy(lost, worst))),
      ...incompleteCopiesIn(cluster, holder, worst).map(describeIncompleteCopy),
      describeLoss(option),
      ...distinct(facts.map((fact) => describeFact(cluster, fact, isKnownMiss))),
    ),
    ...(settings.length > 0 && { links: settingLinks(settings) }),
    actions: (option.actions ?? actions).map(formatAction),
  };
}
