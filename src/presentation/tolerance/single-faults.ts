/** Single faults in a few words: the verdict on the design, and a row for each fault or for those that end alike. */
import { faultAction } from '../../analysis/failures/faults';
import { blamedReason } from '../../analysis/failures/losses';
import {
  isAnyApplicationDown,
  type ApplicationCase,
  allDown,
  untestedFaultsIn,
  worstFirst,
  worstOutcome,
  type Outcome,
} from '../../analysis/failures/outcome';
import { servicesOf } from '../../analysis/failures/services';
import {
  describeApplications,
  afterSettling,
  describeServices,
  formatServiceNames,
  outcomeRow,
} from '../../analysis/failures/wording';
import { triedLocationKinds } from '../../analysis/questions/survival';
import type { Concern } from '../../analysis/result/concerns';
import { concernsOfSubject } from '../../analysis/tolerance/concerns';
import { untestedNodeSets } from '../../analysis/tolerance/required';
import {
  partsOfPoints,
  type DesignFailures,
  type SingleFault,
  type SingleFaults,
} from '../../analysis/tolerance/single-faults';
import { testedInDesign } from '../../analysis/tolerance/verdict';
import { gravestResult, type AskedQuestion } from '../../analysis/verdict/evidence';
import { markOfRow, type Mark } from '../../analysis/verdict/verdict';
import type { Cluster } from '../../model/cluster';
import { quorumSetup } from '../../model/quorum';
import type { Assumption } from '../../protocol/assumptions';
import type { SingleFaultRow } from '../../protocol/overview';
import type { ChoiceOutcome } from '../../protocol/simulation';
import { distinct, groupBy } from '../../util/arrays';
import { formatCount, formatList, formatSome, paragraph } from '../../util/text';
import { designAssumptions, redundantData, skippedKinds, untestedFailures, describeWhyUntested } from '../assumptions';
import { describeMissingRto } from '../result/rto';
import { faultLabel, formatAction } from '../verdict';
import { concernRemarks } from './concerns';
import { designVerdict, type DesignVerdict } from './design-verdict';
import { pluralOfKind } from './verdict';

/** More faults of one kind with the same outcome share a row. */
const maxRowsAlike = 4;

/** Returns the verdict on the failures of a design. */
export function verdictOnFailures(
  cluster: Cluster,
  failures: DesignFailures,
  questions: readonly AskedQuestion[] = [],
): DesignVerdict {
  return designVerdict(cluster, testedInDesign(cluster, failures), questions);
}

/** Says which kinds are not simulated because of their number. */
export function kindsWithTooMany(skipped: SingleFaults['skipped']): readonly Assumption[] {
  return skippedKinds(skipped, 'the design has too many');
}

/** Lists what the verdict on a design assumes and leaves out. */
export function assumptionsOfFailures(
  cluster: Cluster,
  { results, redundant, skipped }: SingleFaults,
): readonly Assumption[] {
  return [
    ...designAssumptions(cluster, distinct(results.map(({ fault }) => fault.kind)), 1, {
      tried: triedLocationKinds(cluster, results),
    }),
    ...redundantData(cluster, redundant),
    ...kindsWithTooMany(skipped),
    ...untestedFailures([...untestedFaultsIn(results), ...untestedNodeSets(cluster)]),
  ];
}

/** Returns what a fault adds to the services that are down anyway. */
export function levelOf(outcome: Outcome): SingleFaultRow['outcome'] {
  if (allDown(outcome).length > 0 || isAnyApplicationDown(outcome)) return 'staysDown';
  if (outcome.untested) return 'notTested';
  return outcome.interrupted.length > 0 || outcome.applications.some(({ isDownAnyway }) => !isDownAnyway)
    ? 'interrupted'
    : 'keepsRunning';
}

/** Returns the note on the services that are down at the start of every run, if there are any. No row names them. */
export function notesOnStart({ atRest }: SingleFaults): readonly string[] {
  const services = [...allDown(atRest), ...atRest.interrupted.map(({ service }) => service)];
  if (services.length === 0) return [];
  const verb = services.length === 1 ? 'is' : 'are';
  return [`${formatServiceNames(services)} ${verb} down before any failure. Each row shows what its failure adds.`];
}

/** Returns `; the replica on DR falls behind`; empty if none does. */
function describeOutdated({ outdatedOn }: SingleFault): string {
  if (outdatedOn.length === 0) return '';
  const names = formatSome(distinct(outdatedOn), 2);
  return outdatedOn.length === 1 ? `; the replica on ${names} falls behind` : `; the replicas on ${names} fall behind`;
}

/** Begins the text of an outcome after load balancing. Other services that stay down from the placement as written come first. */
function describePlacement({ isAfterSettling, lostAsWritten }: SingleFault): string {
  if (lostAsWritten.length > 0) return `${describeServices('down', lostAsWritten)}; after rebalancing: `;
  return isAfterSettling ? 'Worst after rebalancing: ' : '';
}

/** Other reasons follow from what has failed. Steps and lost data take the place of a reason. */
function describeShortage({ lost, unprotected, recovery, dataAtRisk }: SingleFault): string {
  const isMemory = lost.length > 0 && unprotected.length === 0 && lost.every((loss) => blamedReason(loss) === 'memory');
  return isMemory && !recovery && dataAtRisk.length === 0 ? ': not enough memory' : '';
}

/** Names the most serious concern that the words for an outcome leave out. */
function describeConcern(concerns: readonly Concern[]): string {
  const concern = concerns.find((candidate) => candidate !== 'data_loss' && candidate !== 'untested');
  return concern ? ` (${concernRemarks[concern]})` : '';
}

function describeConcernOfFault(result: SingleFault): string {
  if (levelOf(result) === 'staysDown') return '';
  return describeConcern(result.concerns);
}

/** An outcome that needs the placement after load balancing says so, because the diagram shows the placement as written. */
function describeResult(result: SingleFault, total: number): string {
  const condition = result.continuingSite === undefined ? '' : ` (if ${result.continuingSite} keeps quorum)`;
  return `${describePlacement(result)}${outcomeRow(result, total)}${describeShortage(result)}${describeConcernOfFault(result)}${describeOutdated(result)}${condition}`;
}

/** Outside the list, no note says what is down before the failure, so the outcome does. */
export function describeResultAlone(result: SingleFault, total: number): string {
  const own = describeResult(result, total);
  if (result.stillDown.length === 0) return own;
  return `${own}; ${describeServices('down', result.stillDown, 2)}${levelOf(result) === 'staysDown' ? ' too' : ''}`;
}

/** Decides between faults that are equally bad for the services. */
function longestOfApplications({ applications }: Outcome): number {
  return applications.reduce((longest, { outage_ms }) => Math.max(longest, Math.min(outage_ms, Number.MAX_VALUE)), 0);
}

function detailOf({ untested, notTested, isAfterSettling, lostAsWritten, exceededRtos }: SingleFault): string {
  if (untested && notTested.length > 0) return describeWhyUntested(untested);
  return paragraph(
    exceededRtos.length > 0 && `${describeMissingRto(exceededRtos)}.`,
    isAfterSettling &&
      `The outcome ${lostAsWritten.length > 0 ? 'differs' : 'is worst'} ${afterSettling}: the load balancer can move virtual machines to other nodes than the diagram shows.`,
  );
}

function markOfFault(cluster: Cluster, result: SingleFault, hasReservation = false): Mark {
  return markOfRow(
    cluster,
    gravestResult(levelOf(result) === 'staysDown', hasReservation || result.concerns.length > 0),
  );
}

function rowOf(cluster: Cluster, alike: readonly [SingleFault, ...SingleFault[]], total: number): SingleFaultRow {
  const worst =
    worstOutcome(alike.toSorted((left, right) => longestOfApplications(right) - longestOfApplications(left))) ??
    alike[0];
  const { fault, actions } = worst;
  const isAsWritten = worst.lostAsWritten.length > 0;
  const text = describeResult(worst, total);
  const isSame = alike.every((one) => describeResult(one, total) === text);
  const own = new Set(allDown(worst));
  const others = distinct(alike.flatMap((one) => allDown(one))).filter((service) => !own.has(service));
  const rest = others.length > 0 ? `; others affect ${formatServiceNames(others, 2)}` : '';
  return {
    label:
      alike.length > 1
        ? `Any of ${formatCount(alike.length, fault.kind, pluralOfKind(fault.kind))}`
        : faultLabel(cluster, fault),
    faults: alike.map(({ fault: { kind, name } }) => ({ kind, name })),
    outcome: levelOf(worst),
    text: isSame ? text : `${text} (worst: ${fault.name})${rest}`,
    needsAdministrator: worst.recovery !== undefined,
    mark: markOfFault(cluster, worst),
    detail: detailOf(worst),
    action: actions.map((one) => formatAction(isAsWritten ? { ...one, time_ms: 0 } : one)).join(),
  };
}

/** Checks whether faults of one kind with the same outcome share a row. Switches and adapters that cause no outage always do. */
function isMerged(alike: readonly SingleFault[]): boolean {
  const isSpare = (one: SingleFault): boolean =>
    (one.fault.kind === 'switch' || one.fault.kind === 'adapter') && levelOf(one) === 'keepsRunning';
  return alike.length > maxRowsAlike || alike.every(isSpare);
}

/** A fault that is not tested may keep services down, so it comes before mere interruptions. */
function rankOf(outcome: Outcome): number {
  if (levelOf(outcome) === 'staysDown' || outcome.dataAtRisk.length > 0) return 0;
  return outcome.untested ? 1 : 2;
}

function gravestFirst(left: SingleFault, right: SingleFault): number {
  return (
    rankOf(left) - rankOf(right) ||
    worstFirst(left, right) ||
    longestOfApplications(right) - longestOfApplications(left) ||
    right.interrupted.length - left.interrupted.length
  );
}

/** Returns the outcome of each single fault, by the action that causes it. Those that are `leftOut` rank last. */
export function outcomesByAction(
  cluster: Cluster,
  { results }: SingleFaults,
  leftOut: readonly SingleFault[] = [],
): ReadonlyMap<string, ChoiceOutcome> {
  const total = servicesOf(cluster).length;
  const witnessDisk = quorumSetup(cluster).disk;
  const outcomes = new Map<string, ChoiceOutcome>();
  const ranked = [...results.toSorted(gravestFirst), ...leftOut.toSorted(gravestFirst)];
  for (const [rank, result] of ranked.entries()) {
    const { fault } = result;
    const mark = markOfFault(cluster, result, result.stillDown.length > 0);
    const outcome = { text: describeResultAlone(result, total), mark, rank };
    outcomes.set(faultAction(fault, 0).text, outcome);
    const isWitness = fault.kind === 'disk' && fault.key === witnessDisk;
    if (isWitness) outcomes.set(faultAction({ ...fault, kind: 'witness' }, 0).text, outcome);
  }
  return outcomes;
}

/** Returns the rows of *If it fails*, the worst first. A part of a single point of failure that ends alike shares its row. */
export function singleFaultRows(
  cluster: Cluster,
  { results }: Pick<SingleFaults, 'results'>,
): readonly SingleFaultRow[] {
  const total = servicesOf(cluster).length;
  const parts = partsOfPoints(cluster, results);
  const sorted = results.toSorted(gravestFirst);
  const alike = groupBy(sorted, (one) =>
    [
      one.fault.kind,
      levelOf(one),
      describeConcernOfFault(one),
      ...[one.down.length, one.recovery?.steps, one.dataAtRisk.length, isAnyApplicationDown(one)].map(Boolean),
    ].join(),
  );
  const merged = new Map([...alike.values()].flatMap((all) => (isMerged(all) ? all.map((one) => [one, all]) : [])));
  const wholeOf = (part: SingleFault): SingleFault | undefined => {
    const whole = results.find(({ fault }) => fault === parts.get(part.fault));
    const isSame = whole && !merged.has(whole) && describeResult(whole, total) === describeResult(part, total);
    return isSame ? whole : undefined;
  };
  const rows = groupBy(sorted, (one) => merged.get(one)?.[0] ?? wholeOf(one) ?? one);
  return [...rows].map(([first, all]) => {
    if (merged.has(first)) return rowOf(cluster, all, total);
    const faults = distinct([first, ...all]).map(({ fault: { kind, name } }) => ({ kind, name }));
    const labels = faults.map((fault) => faultLabel(cluster, fault));
    return { ...rowOf(cluster, [first], total), label: formatList(labels, 'or'), faults };
  });
}

/** The worst first. */
const levels: readonly SingleFaultRow['outcome'][] = ['staysDown', 'notTested', 'interrupted', 'keepsRunning'];

function describeCase(effect: ApplicationCase | undefined): string {
  if (!effect) return 'No outage';
  if (effect.isDownAnyway) return 'Down even without a failure';
  return `${effect.isAfterSettling ? 'After rebalancing: ' : ''}${describeApplications([effect]) || 'No outage'}${effect.mayLoseData ? '; data may be lost' : ''}`;
}

function concernsOfApplication(
  { applicationCases, concerns, exceededRtos }: SingleFault,
  name: string,
): readonly Concern[] {
  const effect = applicationCases.get(name);
  if (effect?.outage_ms === Infinity) return [];
  return concernsOfSubject(concerns, {
    data_loss: effect?.mayLoseData === true,
    untested: effect?.isTested === false,
    exceeded_rto: exceededRtos.some(({ holder }) => holder.kind === 'application' && holder.name === name),
  });
}

function rowsOfApplication(cluster: Cluster, results: readonly SingleFault[], name: string): readonly SingleFaultRow[] {
  const byText = groupBy(
    results,
    (result) => describeCase(result.applicationCases.get(name)) + describeConcern(concernsOfApplication(result, name)),
  );
  const rows = [...byText].map(([text, alike]) => {
    const [{ fault, applicationCases, untested }] = alike;
    const effect: Partial<ApplicationCase> = applicationCases.get(name) ?? {};
    const { outage_ms = 0, isTested = true, needsAdministrator = false, actions = alike[0].actions } = effect;
    const row: SingleFaultRow = {
      label: formatSome(
        alike.map((result) => faultLabel(cluster, result.fault)),
        3,
        'or',
      ),
      faults: [{ kind: fault.kind, name: fault.name }],
      outcome:
        outage_ms === Infinity ? 'staysDown' : !isTested ? 'notTested' : outage_ms > 0 ? 'interrupted' : 'keepsRunning',
      text,
      needsAdministrator,
      mark: markOfRow(cluster, gravestResult(outage_ms === Infinity, concernsOfApplication(alike[0], name).length > 0)),
      detail: untested && !isTested ? describeWhyUntested(untested) : '',
      action: actions.map(formatAction).join(),
    };
    return { row, level: levels.indexOf(row.outcome), length_ms: outage_ms < Infinity ? outage_ms : 0 };
  });
  return rows.sort((left, right) => left.level - right.level || right.length_ms - left.length_ms).map(({ row }) => row);
}

/** Returns the rows of *If it fails* for each application, by its name. Faults with the same outcome share a row. */
export function applicationFaultRows(
  cluster: Cluster,
  { results }: Pick<SingleFaults, 'results'>,
): ReadonlyMap<string, readonly SingleFaultRow[]> {
  const sorted = results.toSorted(worstFirst);
  return new Map(cluster.applications.all.map(({ name }) => [name, rowsOfApplication(cluster, sorted, name)]));
}
