/** The tables of the page *Targets*: a row for those that fare alike, with the sum of its downtime. */
import { formatFailed } from '../../analysis/failures/wording';
import type { CautiousMiss, OpenQuestion } from '../../analysis/questions/question';
import { isMissed, type DowntimePart, type MissingFact, type RecoveryOption } from '../../analysis/recovery/option';
import { settingsOfMiss } from '../../analysis/targets/causes';
import { copiesLostIn, incompleteCopiesIn } from '../../analysis/targets/lost-copies';
import {
  alikeResults,
  type FigureName,
  figureNames,
  largestOf,
  lossesUntilRepair,
  resultKey,
  type SomeResults,
  factsOf,
} from '../../analysis/targets/misses';
import type { TargetsVerdict, WorstCase, UnjudgedResult, TargetResult } from '../../analysis/targets/targets';
import {
  describeFailure,
  describeIncompleteCopy,
  describeLostCopy,
  describeMissing,
  describeUntilRepair,
  formatFigure,
  formatHolders,
  targetOf,
  optionOfLoss,
  describeCopyObstacle,
  describeObstacle,
} from '../../analysis/targets/wording';
import { formatBytes } from '../../diagram/labels';
import type { Cluster } from '../../model/cluster';
import { formatAtLeast, formatDuration, formatRoundedUp } from '../../model/duration';
import { domainControllersOf } from '../../model/needs/needs';
import type { TargetCase, TargetCell, TargetRow, TargetsView } from '../../protocol/targets';
import { distinct, groupBy, present } from '../../util/arrays';
import { formatList, paragraph } from '../../util/text';
import { describeWhyUntested } from '../assumptions';
import { commonLabels, labelOfPart } from '../downtime/labels';
import { withQuestions } from '../questions/verdict';
import { questionViews } from '../questions/view';
import { settingLinks } from '../settings';
import { withIgnoredValues } from '../tolerance/design-verdict';
import { verdictView } from '../tolerance/verdict';
import { formatAction } from '../verdict';
import { factQuestions, isAttributeFact } from './offers';
import { assumptionsBesideRequirements, verdictOnTargets, describeRequirements, statusWith } from './verdict';

const scopeTitles = { component: 'A component fails', disaster: 'Disaster' } as const;

/** More rows that only differ in their figures become one, with the largest. */
const maxRowsAlike = { services: 4, applications: 20 };

/** The details of a row name this many of its members. */
const maxNames = 30;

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
    node_boot: 'boot of the replaced nodes',
    restore: bytes && !missing ? `${formatBytes(bytes)} restored` : 'restore',
    start: 'start',
    reconnect: commonLabels.reconnect,
  };
  const isEndless = kind === 'waiting' && ms === Infinity && !missing;
  if (kind === 'waiting' && missing && ms < Infinity) return `${labels[kind]}: ${formatAtLeast(ms)}`;
  return `${labels[kind]}: ${isEndless ? 'no end' : missing || ms === Infinity ? 'unknown' : formatRoundedUp(ms)}`;
}

function describeOption(option: RecoveryOption): string {
  const { method, copy, cannotStart, waitsFor, blockedReplica, delayedBy, downtime } = option;
  const [who, destination] = [waitsFor?.name, copy?.values.destination?.name ?? ''];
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

function caseOf(cluster: Cluster, result: UnjudgedResult, worst: WorstCase): TargetCase {
  const { holder, scope } = result;
  const missed = figureNames.filter(
    (figure) => result[figure].fault === worst.fault && isMissed(result[figure].status),
  );
  const settings = missed.flatMap((figure) => settingsOfMiss(cluster, holder, result[figure], figure));
  const isKnownMiss = missed.length > 0;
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
      missed.includes('downtime') && describeObstacle(option),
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

function cellOf(results: SomeResults, figure: FigureName): TargetCell {
  const largest = largestOf(results, figure);
  const [text, target_ms, { status, option }] = [
    formatFigure(largest, figure),
    targetOf(largest, figure),
    largest[figure],
  ];
  if (target_ms === Infinity && status === 'met') return { status, text: 'off by design', target: '–' };
  const varies =
    figure === 'downtime' &&
    !option.downtime.missing &&
    results.some((result) => formatFigure(result, figure) !== text);
  return {
    status,
    text: varies ? `up to ${text}` : text,
    target: target_ms === Infinity ? '–' : formatDuration(target_ms),
  };
}

/** The misses with cautious values, by the result that is met today. */
type OpenResults = ReadonlyMap<TargetResult, readonly CautiousMiss[]>;

function openResultsOf(questions: readonly OpenQuestion[]): OpenResults {
  const misses = questions.flatMap((question) =>
    question.kind === 'guess' && question.consequence.kind === 'missed' ? question.consequence.misses : [],
  );
  return groupBy(misses, ({ result }) => result);
}

function rowOf(cluster: Cluster, results: SomeResults, errors: readonly string[], open: OpenResults): TargetRow {
  const markedCell = (figure: FigureName): TargetCell => {
    const isOpen = results.some((result) => open.get(result)?.some((miss) => miss.figure === figure));
    return { ...cellOf(results, figure), ...(isOpen && { isOpen }) };
  };
  const [slowest, losing] = [largestOf(results, 'downtime'), largestOf(results, 'dataLoss')];
  const [loss, shownLoss] = [losing.dataLoss.option.dataLoss, slowest.downtime.option.dataLoss];
  const isLossShown =
    (slowest.downtime.status === slowest.status || slowest.downtime.fault === losing.dataLoss.fault) &&
    loss.ms === shownLoss.ms &&
    loss.missing?.kind === shownLoss.missing?.kind;
  const cases = [
    caseOf(cluster, slowest, slowest.downtime),
    ...(isLossShown ? [] : [caseOf(cluster, losing, losing.dataLoss)]),
  ];
  const holders = results.map(({ holder }) => holder);
  const [label, names] = [formatHolders(holders), formatHolders(holders, maxNames)];
  return {
    key: resultKey(results[0]),
    label,
    names: names === label ? '' : names,
    tier: slowest.tier.name,
    status: statusWith(slowest.status, errors),
    downtime: markedCell('downtime'),
    dataLoss: markedCell('dataLoss'),
    cases: slowest.downtime.status === slowest.status ? cases : cases.toReversed(),
  };
}

function unjudgedRowOf(cluster: Cluster, result: UnjudgedResult): TargetRow {
  const cell = (figure: FigureName): TargetCell => ({
    status: 'not judged',
    text: formatFigure(result, figure),
    target: '–',
  });
  return {
    key: resultKey(result),
    label: result.holder.name,
    names: '',
    tier: 'no tier',
    status: 'not judged',
    downtime: cell('downtime'),
    dataLoss: cell('dataLoss'),
    cases: [caseOf(cluster, result, result.downtime)],
  };
}

/** Returns the results of each row, the worst first. */
function resultsByRow({ results }: TargetsVerdict): readonly SomeResults[] {
  return alikeResults(results).flatMap((alike): readonly SomeResults[] => {
    const same = groupBy(alike, (result) => figureNames.map((figure) => formatFigure(result, figure)).join());
    return same.size > maxRowsAlike[alike[0].holder.kind === 'application' ? 'applications' : 'services']
      ? [alike]
      : [...same.values()];
  });
}

/** `errors`: sentences about those of the design. */
export function targetsView(
  cluster: Cluster,
  found: TargetsVerdict,
  errors: readonly string[] = [],
  questions: readonly OpenQuestion[] = [],
): TargetsView {
  const open = openResultsOf(questions);
  const facts = factQuestions(cluster, found);
  const views = questionViews(cluster, questions);
  return {
    verdict: verdictView(
      withQuestions(withIgnoredValues(cluster, verdictOnTargets(found, errors)), [...views, ...facts]),
    ),
    questions: views,
    facts,
    sections: [...groupBy(resultsByRow(found), ([{ scope }]) => scope)].map(([scope, rows]) => ({
      title: scopeTitles[scope],
      remark: found.kinds[scope].length > 0 ? `the worst ${formatList(found.kinds[scope], 'or')}` : '',
      rows: [
        ...rows.map((row) => rowOf(cluster, row, errors, open)),
        ...found.notJudged.filter((result) => result.scope === scope).map((result) => unjudgedRowOf(cluster, result)),
      ],
    })),
    requires: describeRequirements(cluster, found),
    assumptions: assumptionsBesideRequirements(cluster, found),
  };
}
