/** The card of one cell of the grid: its cause, the parts of its downtime, its targets, and a scenario that tests it. */
import type { Fault } from '../../analysis/failures/faults';
import { isCabledNetwork } from '../../analysis/failures/faults';
import { settingsBehind } from '../../analysis/failures/losses';
import { isAnyApplicationDown, isFatal } from '../../analysis/failures/outcome';
import { serviceOfMember } from '../../analysis/failures/applications';
import { afterSettling } from '../../analysis/failures/wording';
import { doubtsOf, type FailureCell, isCoveredByTargets, isTurnedOff, nightCellOf } from '../../analysis/grid/cells';
import { explainedCell, faultsOfColumn, kindOfFaults, patchNightKey } from '../../analysis/grid/grid';
import { patchNightOf } from '../../analysis/grid/patch-night';
import { tableServices } from '../../analysis/grid/recovery-table';
import type { PlannedOutage } from '../../analysis/maintenance/interruptions';
import type { Work } from '../../analysis/progress';
import { isBackByItself, isMissed } from '../../analysis/recovery/option';
import { simulatorOf } from '../../analysis/result/result';
import { writeWorkloads } from '../../analysis/result/scenario';
import { isAcceptedPoint, singlePointAdvice } from '../../analysis/rules/design/single-point-of-failure';
import type { FigureName } from '../../analysis/targets/misses';
import { describeMissing } from '../../analysis/targets/wording';
import { writeName, writeString } from '../../language/tokens';
import type { Member } from '../../model/applications';
import { hasAdapters } from '../../model/cabling';
import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import { formatDuration, formatRoundedUp } from '../../model/duration';
import type { CardView } from '../../protocol/failures';
import type { CellAddress } from '../../protocol/grid';
import type { AssumptionFix } from '../../protocol/pages';
import type { TimedAction } from '../../run/input';
import { distinct } from '../../util/arrays';
import { capitalised, formatList, paragraph } from '../../util/text';
import { explanationOf } from '../maintenance/sentences';
import { settingLinks } from '../settings';
import { caseOf } from '../targets/case';
import { faultName, formatAction } from '../verdict';
import { describeCell, describeColumn } from './cells';
import { serviceKeyOf } from './view';

type Card = Omit<CardView, 'address'>;

/** How long a scenario waits for a service, in minutes, if its outage is not longer. */
const usualWait_min = 10;

/** Returns a scenario that passes when the service is back by itself. */
function scenarioOf(cluster: Cluster, cell: FailureCell, actions: readonly TimedAction[]): string {
  const { faults, service, downtime } = cell;
  const what = faults.length === 0 ? 'No failure' : `Loss of ${formatList(faults.map(faultName))}`;
  const title = `${what}: ${service.name}`;
  let name = title;
  for (let number = 2; cluster.scenarios.get(name.toLowerCase()); number += 1) name = `${title} (${number})`;

  const { option } = downtime;
  const wait_min = Math.max(usualWait_min, isBackByItself(option) ? Math.ceil(option.downtime.ms / 60_000) + 1 : 0);
  const machine = service.kind === 'virtual_machine' ? serviceOfMember(cluster, service) : undefined;
  const subjects = machine
    ? [writeName(service.name), ...writeWorkloads(machine)]
    : [`${service.kind} ${writeName(service.name)}`];
  const lines = [
    ...actions.map((action) => `at ${formatAction(action)}`),
    ...subjects.map((subject) =>
      option.downtime.ms > 0 ? `expect outage of ${subject} below ${wait_min}m` : `expect no outage of ${subject}`,
    ),
  ];
  return `scenario ${writeString(name)} {\n${lines.map((line) => `  ${line}\n`).join('')}}\n`;
}

/** Names the RTO, and the RPO if data is lost. */
function describeTargets({ faults, tier, targets, figures, dataLoss }: FailureCell): string {
  if (!tier) return '';
  if (!isCoveredByTargets(faults)) return 'Targets do not cover this failure.';
  const losesData = figures.dataLoss.ms > 0 || isMissed(dataLoss.status);
  const parts = [
    ...(targets.rto_ms < Infinity ? [`RTO is ${formatDuration(targets.rto_ms)}`] : []),
    ...(losesData ? [`RPO is ${formatDuration(targets.rpo_ms)}`] : []),
  ];
  return parts.length > 0 ? `Its ${parts.join(', and its ')}.` : '';
}

/** Returns what a single point of failure adds to the card of a service that it keeps down. */
function singlePointParts(design: Design | undefined, cluster: Cluster, fault: Fault): Pick<Card, 'text' | 'fixes'> {
  const { kind, name } = fault;
  const lacksSwitches = kind === 'network' && !hasAdapters(cluster) && cluster.switches.all.length === 0;
  if (lacksSwitches && !isCabledNetwork(cluster, fault))
    return { text: '', fixes: design ? [{ action: 'addSwitches', kind, name }] : [] };
  // Only the kinds with advice can be accepted, so the others need no run.
  if (!design || singlePointAdvice(cluster, fault, []) === undefined) return { text: '', fixes: [] };
  const outcome = simulatorOf(cluster).fail([fault]);
  if (!isFatal(outcome) && !isAnyApplicationDown(outcome)) return { text: '', fixes: [] };
  if (isAcceptedPoint(design, fault)) return { text: 'This risk is accepted.', fixes: [] };
  const accept: AssumptionFix = { action: 'acceptPoint', kind, name };
  return { text: '', fixes: [accept] };
}

function blamedFigures({ tone, downtime, dataLoss }: FailureCell): readonly FigureName[] {
  if (tone === 'green' || tone === 'none') return [];
  const isLate = isMissed(downtime.status) || !isBackByItself(downtime.option);
  return [...(isLate ? (['downtime'] as const) : []), ...(isMissed(dataLoss.status) ? (['dataLoss'] as const) : [])];
}

function failureCard(design: Design | undefined, cluster: Cluster, cell: FailureCell): Card {
  const { faults, service, downtime, dataLoss } = cell;
  const shown = downtime.status === 'met' && dataLoss.status !== 'met' ? dataLoss : downtime;
  const explained = caseOf(cluster, { ...cell, holder: service }, shown, blamedFigures(cell));
  const [fault, second] = faults;
  const point = fault && !second && cell.tone !== 'green' ? singlePointParts(design, cluster, fault) : undefined;
  const [, settled_ms] = simulatorOf(cluster).starts;
  const isAfterSettling = settled_ms !== undefined && shown.actions[0]?.time_ms === settled_ms;
  const condition = describeColumn(kindOfFaults(faults), faults);
  return {
    ...explained,
    title: `${condition}, ${describeCell(cell, isTurnedOff(cluster, service))}`,
    text: paragraph(
      describeTargets(cell),
      explained.text,
      isAfterSettling && `This is the outcome ${afterSettling}.`,
      point?.text,
    ),
    runName: capitalised(shown.actions.map(({ text }) => text).join(', ')),
    scenario: shown.actions.length > 0 ? scenarioOf(cluster, cell, shown.actions) : '',
    fixes: point?.fixes ?? [],
  };
}

/** The card of the patch night gives this many reasons. */
const maxReasons = 2;

function* nightCard(cluster: Cluster, service: Member): Work<Card> {
  const night = yield* patchNightOf(cluster);
  const condition = describeColumn('patch_night', []);
  const plain = {
    parts: [],
    runName: 'Maintenance',
    actions: night.actions.map(formatAction),
    scenario: '',
    fixes: [],
  };
  const doubt = doubtsOf(cluster).get(service);
  if (doubt) return { ...plain, title: `${condition}, ${service.name} may be down`, text: describeMissing(doubt) };
  const interruption = night.interruptions.get(service);
  if (!interruption) return { ...plain, title: `${condition}, ${service.name} keeps running`, text: '' };

  const { longest_ms, total_ms, missedRto_ms, outages, isAfterSettling, actions } = interruption;
  const longestFirst = outages.toSorted((left, right) => right.ms - left.ms);
  const describeReason = (outage: PlannedOutage): string => {
    const reason = explanationOf(cluster, [outage]);
    return outage.service.name === service.name ? reason : `${outage.service.name}: ${reason}`;
  };
  const settings = settingsBehind(outages.flatMap(({ cause }) => cause ?? []));
  return {
    ...plain,
    actions: actions.map(formatAction),
    title: `${condition}, ${describeCell(nightCellOf(cluster, night, service, interruption))}`,
    text: paragraph(
      total_ms > longest_ms && `That is ${formatRoundedUp(total_ms)} in all.`,
      missedRto_ms !== undefined && `Its RTO is ${formatDuration(missedRto_ms)}.`,
      ...distinct(longestFirst.map(describeReason)).slice(0, maxReasons),
      isAfterSettling && `This is the outcome ${afterSettling}.`,
      !night.isPossible && 'The plan has an outage.',
    ),
    links: settingLinks(settings),
  };
}

/**
 * Returns the card of a cell; undefined if the cluster has no such cell. A collected cluster has no `design`, and so
 * nothing that its card could edit.
 */
export function* cardOf(cluster: Cluster, address: CellAddress, design?: Design): Work<CardView | undefined> {
  const service = tableServices(cluster).find((own) => serviceKeyOf(own) === address.service);
  if (!service) return undefined;
  if (address.column === patchNightKey) return { ...(yield* nightCard(cluster, service)), address };
  const faults = faultsOfColumn(cluster, address.column);
  return faults && { ...failureCard(design, cluster, yield* explainedCell(cluster, faults, service)), address };
}
