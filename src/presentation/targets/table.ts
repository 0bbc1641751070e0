/** The tables of the page *Targets*: a row for those that fare alike, with the sum of its downtime. */
import { formatFailed } from '../../analysis/failures/wording';
import type { DowntimePart, MissingFact, RecoveryOption } from '../../analysis/recovery/option';
import {
  alikeResults,
  type FigureName,
  figureNames,
  largestOf,
  resultKey,
  type SomeResults,
} from '../../analysis/targets/misses';
import type { TargetResult, TargetsVerdict, WorstCase } from '../../analysis/targets/targets';
import {
  describeFailure,
  describeMissing,
  formatFigure,
  formatHolders,
  replicaObstacleTexts,
  targetOf,
  optionOfLoss,
} from '../../analysis/targets/wording';
import { formatBytes } from '../../diagram/labels';
import type { Cluster } from '../../model/cluster';
import { formatDuration, formatRounded } from '../../model/duration';
import type { TargetCase, TargetCell, TargetRow, TargetsView } from '../../protocol/targets';
import { distinct, groupBy } from '../../util/arrays';
import { formatList, paragraph } from '../../util/text';
import { describeWhyUntested } from '../assumptions';
import { verdictView } from '../tolerance/verdict';
import { formatAction } from '../verdict';
import { assumptionsOfTargets, verdictOnTargets } from './verdict';

const scopeTitles = { component: 'A component fails', disaster: 'Disaster' } as const;

/** More rows that only differ in their figures become one, with the largest. */
const maxRowsAlike = { services: 4, applications: 20 };

/** The details of a row name this many of its members. */
const maxNames = 30;

function describePart({ kind, ms, missing, bytes }: DowntimePart, { fault, option }: WorstCase): string {
  const labels: Record<DowntimePart['kind'], string> = {
    detection: 'detection',
    resiliency: 'resiliency period',
    waiting: 'waiting',
    reaction: 'an administrator reacts',
    steps: 'manual steps and start',
    repair: fault ? `${formatFailed(fault)} is ${option.method === 'backup' ? 'replaced' : 'repaired'}` : 'repair',
    restore: bytes && !missing ? `${formatBytes(bytes)} restored` : 'restore',
    start: 'start',
  };
  return `${labels[kind]}: ${missing || ms === Infinity ? 'unknown' : formatRounded(ms)}`;
}

function describeOption({ method, copy, cannotStart, waitsFor }: RecoveryOption): string | undefined {
  const [who, destination] = [waitsFor?.name, copy?.values.destination?.name ?? ''];
  if (method === 'unrecoverable')
    return `${who ? `The data of ${who}` : 'Its data'} is destroyed, and no copy is left.`;
  if (cannotStart) {
    const why = replicaObstacleTexts[cannotStart];
    return `${who ? `The replica of ${who}` : 'Its replica'} cannot start: ${destination} ${why}.`;
  }
  const how =
    copy && (method === 'backup' ? `is restored from ${copy.name}` : `starts from its replica on ${destination}`);
  return who ? `It waits for ${who}${how ? `, which ${how}` : ''}.` : how && `It ${how}.`;
}

function describeLoss(option: RecoveryOption): string | undefined {
  if (option.dataLoss.ms === 0 || option.dataLoss.ms === Infinity) return undefined;
  const { copy } = optionOfLoss(option);
  const what = copy ? `was written since the last copy of ${copy.name}` : 'has not reached the replica';
  return `${option.losesWith?.member.name ?? 'It'} loses what ${what}.`;
}

function describeFact(missing: MissingFact): string {
  if (missing.kind === 'not_tested') return `${describeMissing(missing)} ${describeWhyUntested(missing.untested)}`;
  const isAttribute =
    missing.kind !== 'files' &&
    missing.kind !== 'outdated' &&
    missing.kind !== 'second_replication' &&
    missing.kind !== 'skipped';
  return paragraph(describeMissing(missing), isAttribute && `Set ${missing.kind} in the ${missing.element.kind}.`);
}

function caseOf({ holder, scope }: TargetResult, worst: WorstCase): TargetCase {
  const { option, actions } = worst;
  const facts = figureNames.flatMap((figure) => option[figure].missing ?? []);
  return {
    title: [holder.name, describeFailure(worst, scope)].filter(Boolean).join(', '),
    parts: option.parts.map((part) => ({
      text: describePart(part, worst),
      share: part.ms < option.downtime.ms ? part.ms / option.downtime.ms : 1,
    })),
    text: paragraph(
      option.method === 'none' && facts.length === 0 ? 'It is not interrupted.' : describeOption(option),
      describeLoss(option),
      ...distinct(facts.map(describeFact)),
    ),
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

function rowOf(results: SomeResults): TargetRow {
  const [slowest, losing] = [largestOf(results, 'downtime'), largestOf(results, 'dataLoss')];
  const [loss, shownLoss] = [losing.dataLoss.option.dataLoss, slowest.downtime.option.dataLoss];
  const isLossShown = loss.ms === shownLoss.ms && loss.missing?.kind === shownLoss.missing?.kind;
  const cases = [caseOf(slowest, slowest.downtime), ...(isLossShown ? [] : [caseOf(losing, losing.dataLoss)])];
  const holders = results.map(({ holder }) => holder);
  const [label, names] = [formatHolders(holders), formatHolders(holders, maxNames)];
  return {
    key: resultKey(results[0]),
    label,
    names: names === label ? '' : names,
    tier: slowest.tier.name,
    status: slowest.status,
    downtime: cellOf(results, 'downtime'),
    dataLoss: cellOf(results, 'dataLoss'),
    cases: slowest.downtime.status === slowest.status ? cases : cases.toReversed(),
  };
}

/** Returns the results of each row, the worst first. */
export function resultsByRow({ results }: TargetsVerdict): readonly SomeResults[] {
  return alikeResults(results).flatMap((alike): readonly SomeResults[] => {
    const same = groupBy(alike, (result) => figureNames.map((figure) => formatFigure(result, figure)).join());
    return same.size > maxRowsAlike[alike[0].holder.kind === 'application' ? 'applications' : 'services']
      ? [alike]
      : [...same.values()];
  });
}

/** `errors`: sentences about those of the design. */
export function targetsView(cluster: Cluster, found: TargetsVerdict, errors: readonly string[] = []): TargetsView {
  return {
    verdict: verdictView(verdictOnTargets(found, errors)),
    sections: [...groupBy(resultsByRow(found), ([{ scope }]) => scope)].map(([scope, rows]) => ({
      title: scopeTitles[scope],
      remark: found.kinds[scope].length > 0 ? `the worst ${formatList(found.kinds[scope], 'or')}` : '',
      rows: rows.map(rowOf),
    })),
    assumptions: assumptionsOfTargets(cluster, found),
  };
}
