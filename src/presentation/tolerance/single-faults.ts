/** Single faults in a few words: the verdict on the design, and a row for each fault or for those that end alike. */
import { exemptServices, servicesOf, type Service } from '../../analysis/failures/services';
import { longestInterruption } from '../../analysis/failures/simulator';
import {
  partsOfPoints,
  type DesignFailures,
  type SingleFault,
  type SingleFaults,
} from '../../analysis/tolerance/single-faults';
import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import type { Assumption } from '../../protocol/assumptions';
import type { SingleFaultRow } from '../../protocol/overview';
import { distinct } from '../../util/arrays';
import { formatCount, formatSome } from '../../util/text';
import { designAssumptions, redundantData, skippedKinds, untestedFailures } from '../assumptions';
import {
  afterSettling,
  describeRecoverySteps,
  describeWhyUntested,
  faultLabel,
  formatAction,
  formatServiceCount,
  formatServiceNames,
} from '../verdict';
import { designVerdict, type DesignVerdict, type TestedFailures } from './design-verdict';
import { pluralOfKind } from './verdict';

/** More faults of one kind with the same outcome share a row. */
const maxRowsAlike = 4;

/** Returns the verdict on a design. */
export function verdictOnFailures(
  cluster: Cluster,
  { lostAtRest, results, notTolerated }: DesignFailures,
): DesignVerdict {
  const singles = results.map(({ fault, lost, action, recovery }) => ({
    faults: [fault],
    lost,
    recovery,
    isAfterSettling: action.time_ms > 0,
  }));
  const longest = results
    .flatMap(({ fault, interrupted }) => interrupted.map((one) => ({ ...one, faults: [fault] })))
    .reduce<TestedFailures['longest']>((one, other) => (other.outage_ms > (one?.outage_ms ?? 0) ? other : one), null);
  return designVerdict(cluster, {
    faults: results.map(({ fault }) => fault),
    failures: 1,
    fatal: [
      { faults: [], lost: lostAtRest, isAfterSettling: false },
      ...singles,
      ...(notTolerated ? [notTolerated] : []),
    ].filter(({ lost }) => lost.length > 0),
    untested: results.flatMap(({ untested }) => untested ?? []),
    unprotected: exemptServices(cluster),
    longest,
  });
}

/** Lists what the verdict on a design assumes and leaves out. */
export function assumptionsOfFailures(
  cluster: Cluster,
  { results, redundant, skipped }: SingleFaults,
): readonly Assumption[] {
  return [
    ...designAssumptions(cluster, distinct(results.map(({ fault }) => fault.kind))),
    ...redundantData(cluster, redundant),
    ...skippedKinds(skipped, 'the design has too many'),
    ...untestedFailures(results.flatMap(({ untested }) => untested ?? [])),
  ];
}

/** Returns what a fault adds to the services that are down anyway. */
function outcomeOf({ lost, unprotected, untested, interrupted }: SingleFault): SingleFaultRow['outcome'] {
  if (lost.length + unprotected.length > 0) return 'staysDown';
  if (untested) return 'notTested';
  return interrupted.length > 0 ? 'interrupted' : 'keepsRunning';
}

/** Returns `SQL stays`, `3 VMs stay` or `All 4 roles stay`. */
function subjectWith(services: readonly Service[], total: number, [one, many]: readonly [string, string]): string {
  if (services.length === 1) return `${formatServiceNames(services)} ${one}`;
  return `${services.length === total && total > 2 && one === 'stays' ? 'All ' : ''}${formatServiceCount(services, 'VM')} ${many}`;
}

/** Returns `SQL stays down`, of the services that are down even without the fault; empty if there are none. */
export function describeStillDown({ stillDown, lost, unprotected }: SingleFault): string {
  if (stillDown.length === 0) return '';
  const too = lost.length + unprotected.length > 0 ? ' too' : '';
  return `${formatServiceNames(stillDown, 2)} ${stillDown.length === 1 ? 'stays' : 'stay'} down${too}`;
}

/** Returns `WEB is stopped to free memory`. */
export function describePreempted(services: readonly Service[]): string {
  return `${formatServiceNames(services, 2)} ${services.length === 1 ? 'is' : 'are'} stopped to free memory`;
}

/** Returns `; data may be lost`, unless there is no such risk or the steps of the recovery name it. */
export function describeDataLoss({ mayLoseData, recovery }: SingleFault): string {
  return mayLoseData && !recovery?.mayLoseData ? '; data may be lost' : '';
}

/** Returns `; the replica on DR falls behind`; empty if none does. */
function describeOutdated({ outdatedOn }: SingleFault): string {
  if (outdatedOn.length === 0) return '';
  const names = formatSome(distinct(outdatedOn), 2);
  return outdatedOn.length === 1 ? `; the replica on ${names} falls behind` : `; the replicas on ${names} fall behind`;
}

function describeEffects(result: SingleFault, total: number): string {
  const { lost, unprotected, untested, partlyUntested, interrupted, recovery } = result;
  const down = [...lost.map(({ service }) => service), ...unprotected];
  if (down.length > 0)
    return `${subjectWith(down, total, ['stays', 'stay'])} down${lost.length === 0 ? ' (not protected)' : ''}${partlyUntested ? ', maybe more' : ''}${recovery ? `: ${describeRecoverySteps(recovery)}` : ''}`;
  if (untested) return 'Not tested';
  if (interrupted.length === 0) return result.stillDown.length > 0 ? 'No further outage' : 'No outage';
  const services = interrupted.map(({ service }) => service);
  const longest = formatRounded(longestInterruption(result));
  if (result.preempted.length > 0)
    return `${subjectWith(services, total, ['is', 'are'])} down for up to ${longest}; ${describePreempted(result.preempted)}`;
  const isSame = interrupted.every(({ outage_ms }) => formatRounded(outage_ms) === longest);
  return `${subjectWith(services, total, ['is', 'are'])} back ${isSame ? 'after' : 'within'} ${longest}`;
}

/** Begins the text of an outcome after load balancing. Other services that stay down from the placement as written come first. */
function describePlacement({ action, lostAsWritten = [] }: SingleFault, total: number): string {
  if (action.time_ms === 0) return '';
  if (lostAsWritten.length === 0) return 'Worst after rebalancing: ';
  return `${subjectWith(lostAsWritten, total, ['stays', 'stay'])} down; after rebalancing: `;
}

/** An outcome that needs the placement after load balancing says so, because the diagram shows the placement as written. */
function describeResult(result: SingleFault, total: number): string {
  const stillDown = describeStillDown(result);
  const condition = result.continuingSite === undefined ? '' : ` (if ${result.continuingSite} keeps quorum)`;
  return `${describePlacement(result, total)}${describeEffects(result, total)}${describeDataLoss(result)}${describeOutdated(result)}${stillDown && `; ${stillDown}`}${condition}`;
}

function rowOf(cluster: Cluster, alike: readonly SingleFault[], total: number): SingleFaultRow {
  const sizeOf = ({ lost, unprotected }: SingleFault): number => lost.length + unprotected.length;
  const worst = alike.reduce((one, other) =>
    (sizeOf(other) - sizeOf(one) || longestInterruption(other) - longestInterruption(one)) > 0 ? other : one,
  );
  const { fault, action, lostAsWritten = [] } = worst;
  const isAsWritten = lostAsWritten.length > 0;
  const untested = worst.untested ?? worst.partlyUntested;
  const text = describeResult(worst, total);
  const isSame = alike.every((one) => describeResult(one, total) === text);
  return {
    label:
      alike.length > 1 ? formatCount(alike.length, fault.kind, pluralOfKind(fault.kind)) : faultLabel(cluster, fault),
    faults: alike.map(({ fault: { kind, name } }) => ({ kind, name })),
    outcome: alike.some(({ stillDown }) => stillDown.length > 0) ? 'staysDown' : outcomeOf(worst),
    text: isSame ? text : `${text} (worst: ${fault.name})`,
    needsAdministrator: worst.recovery !== undefined,
    ...(worst.mayLoseData && outcomeOf(worst) !== 'staysDown' && { mayLoseData: true }),
    detail: untested
      ? describeWhyUntested(untested)
      : action.time_ms > 0
        ? `The outcome ${isAsWritten ? 'differs' : 'is worst'} ${afterSettling}: the load balancer can move virtual machines to other nodes than the diagram shows.`
        : '',
    action: formatAction(isAsWritten ? { ...action, time_ms: 0 } : action),
  };
}

/** Checks whether faults of one kind with the same outcome share a row. Switches and adapters that cause no outage always do. */
function isMerged(alike: readonly SingleFault[]): boolean {
  const isSpare = (one: SingleFault): boolean =>
    (one.fault.kind === 'switch' || one.fault.kind === 'adapter') && outcomeOf(one) === 'keepsRunning';
  return alike.length > maxRowsAlike || alike.every(isSpare);
}

/** Returns the rows of *If it fails*. A part of a single point of failure says so, because it is not counted as one. */
export function singleFaultRows(cluster: Cluster, found: SingleFaults): readonly SingleFaultRow[] {
  const parts = partsOfPoints(cluster, found.results);
  const alike = new Map<string, SingleFault[]>();
  for (const result of found.results) {
    const key = `${result.fault.kind} ${outcomeOf(result)} ${result.lost.length > 0 ? 'fails' : ''} ${result.recovery?.mayLoseData ?? ''} ${result.mayLoseData}`;
    alike.set(key, [...(alike.get(key) ?? []), result]);
  }
  const merged = new Map([...alike.values()].flatMap((all) => (isMerged(all) ? all.map((one) => [one, all]) : [])));
  return found.results.flatMap((result) => {
    const all = merged.get(result) ?? [result];
    if (all[0] !== result) return [];
    const row = rowOf(cluster, all, servicesOf(cluster).length);
    const [whole, ...others] = distinct(all.map(({ fault }) => parts.get(fault)));
    return [whole && others.length === 0 ? { ...row, text: `${row.text} (part of ${whole.name})` } : row];
  });
}
