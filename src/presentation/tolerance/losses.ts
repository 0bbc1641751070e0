/**
 * The outcomes of single faults in the few words that fit on the card of a diagram. They arrive after the picture, so
 * the size of a card must not depend on them.
 */

import type { Loss } from '../../analysis/failures/losses';
import {
  allDown,
  isAnyApplicationDown,
  lostApplications,
  type ApplicationEffect,
} from '../../analysis/failures/outcome';
import type { Fault } from '../../analysis/failures/faults';
import { servicesOf, type Service } from '../../analysis/failures/services';
import {
  formatApplications,
  formatFailed,
  formatServiceCount,
  formatServices,
  partsThatAreDown,
} from '../../analysis/failures/wording';
import type { SingleFault, SingleFaults } from '../../analysis/tolerance/single-faults';
import { ids } from '../../diagram/ids';
import type { ApplicationLosses, Losses, LossText } from '../../diagram/views/losses';
import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import { distinct } from '../../util/arrays';
import { formatCount, formatNumber, formatSome } from '../../util/text';
import { describeResultAlone, levelOf } from './single-faults';

type Named = Pick<Service, 'name'>;

/** A sentence counts further failures. */
const maxNamedFaults = 6;
const minute_ms = 60_000;

function idOfFault({ kind, name, adapter, sites }: Fault): string {
  if (adapter) return ids.adapter(adapter.node, adapter.name);
  return sites ? ids.link(...sites) : `${kind}:${name}`;
}

/** Returns `Records, 4 VMs` and its shorter forms. */
function namesOf(applications: readonly Named[], services: readonly Service[], total: number): readonly string[] {
  const counted = formatCount(applications.length, 'app');
  const ofApplications = applications.length > 0 ? [formatApplications(applications, 2), counted] : [];
  if (services.length === 0) return ofApplications;
  const count = formatServiceCount(services, 'VM');
  return [
    ...ofApplications.map((names) => `${names}, ${count}`),
    ...ofApplications,
    formatServices(services, total),
    count,
  ];
}

function wordingsOfDown(result: SingleFault, total: number): readonly string[] {
  const applications = lostApplications(result);
  const services = partsThatAreDown(allDown(result), result.lost);
  const isPartial = applications.length === 0 && services.every((service) => service.isPartial === true);
  const names = namesOf(applications, services, total).map((text) => (isPartial ? `part of ${text}` : text));
  const count = formatNumber(services.length || applications.length);
  if (!result.untested) return [...names, `${count} down`];
  return [...names.map((text) => `${text}, maybe more`), `${count}+ down`];
}

function interruptedApplications({ applications }: SingleFault): readonly ApplicationEffect[] {
  return applications.filter(({ outage_ms }) => outage_ms > 0 && outage_ms < Infinity);
}

/** Every wording has the time, which tells it from those for what stays down. */
function wordingsOfInterruption(result: SingleFault, total: number): readonly string[] {
  const applications = interruptedApplications(result);
  const services = result.interrupted.map(({ service }) => service);
  const lengths_ms = [...applications, ...result.interrupted].map(({ outage_ms }) => outage_ms);
  const longest_ms = lengths_ms.reduce((longest, length) => Math.max(longest, length), 0);
  const time = formatRounded(longest_ms);
  const unit_ms = longest_ms < minute_ms ? 1000 : minute_ms;
  const shortTime = formatRounded(Math.ceil(longest_ms / unit_ms) * unit_ms);
  const isSame = lengths_ms.every((length) => formatRounded(length) === time);
  const names = namesOf(applications, services, total);
  return [
    ...names.map((text) => `${text} for ${isSame ? '' : 'up to '}${time}`),
    `${time} down`,
    `${shortTime} down`,
    time,
    shortTime,
  ];
}

/** Checks whether all that stays down are resources that no service needs, while an application is interrupted. */
function onlyInterruptsApplications(result: SingleFault): boolean {
  const keepsServices = ({ parts }: Loss): boolean =>
    parts?.every(({ isPartial, lost }) => isPartial && lost.length === 0) === true;
  const isAllRunning =
    result.unprotected.length === 0 && result.lost.every(keepsServices) && !isAnyApplicationDown(result);
  return isAllRunning && !result.untested && interruptedApplications(result).length > 0;
}

/** Names alone mean that these stay down. */
function wordingsOf(result: SingleFault, total: number): readonly string[] {
  const level = levelOf(result);
  if (result.dataAtRisk.length > 0) {
    const down = level === 'staysDown' ? wordingsOfDown(result, total) : [];
    const withNames = down.map((text) => `${text}; may lose data`);
    return [...withNames, ...(level === 'staysDown' ? ['outage, data risk'] : ['may lose data']), 'data risk'];
  }
  switch (level) {
    case 'staysDown':
      return onlyInterruptsApplications(result) ? wordingsOfInterruption(result, total) : wordingsOfDown(result, total);
    case 'notTested':
      return ['not tested'];
    case 'interrupted':
      return wordingsOfInterruption(result, total);
    case 'keepsRunning':
      return result.stillDown.length > 0 ? ['no further outage', 'no change'] : ['no outage'];
  }
}

/** Returns `If it fails: SQL stays down`. `total`: the number of services in the design. */
export function describeLoss(result: SingleFault, total: number): string {
  return `If it fails: ${describeResultAlone(result, total)}`;
}

function lossText(result: SingleFault, total: number): LossText {
  return {
    wordings: distinct(wordingsOf(result, total)).map((text) => `if lost: ${text}`),
    description: describeLoss(result, total),
  };
}

function formatFaults(faults: readonly Fault[]): string {
  return formatSome(faults.map(formatFailed), maxNamedFaults, 'or');
}

function describeFatalFaults(fatal: readonly Fault[], untested: readonly Fault[], hasSkipped: boolean): string {
  const caveat = untested.length > 0 || hasSkipped ? '; not all is tested' : '';
  if (fatal.length > 0) return `stays down if ${formatFaults(fatal)} fails${caveat}`;
  if (untested.length > 0) return `is not tested against the failure of ${formatFaults(untested)}`;
  return `survives every single failure that was tried${caveat}`;
}

function lossesOfApplication(name: string, { results, skipped }: SingleFaults): ApplicationLosses {
  const cases = results.flatMap(({ fault, applicationCases }) => {
    const effect = applicationCases.get(name);
    return effect ? { ...effect, fault } : [];
  });
  if (cases.some(({ isDownAnyway }) => isDownAnyway))
    return { elements: [], predicate: 'is down even without a failure' };
  const fatal = cases.filter(({ outage_ms }) => outage_ms === Infinity).map(({ fault }) => fault);
  const untested = cases
    .filter(({ outage_ms, isTested }) => outage_ms < Infinity && !isTested)
    .map(({ fault }) => fault);
  const losingData = cases.filter(({ mayLoseData }) => mayLoseData).map(({ fault }) => fault);
  const dataLoss = losingData.length > 0 ? `. It may lose data if ${formatFaults(losingData)} fails` : '';
  const predicate = describeFatalFaults(fatal, untested, skipped.length > 0) + dataLoss;
  return { elements: fatal.map(idOfFault), predicate };
}

/** Returns what the diagrams say about the single faults of a design. `leftOut` are only for their own cards. */
export function lossesOfDesign(cluster: Cluster, faults: SingleFaults, leftOut: readonly SingleFault[] = []): Losses {
  const results = [...faults.results, ...leftOut];
  const total = servicesOf(cluster).length;
  return {
    ofElement: new Map(results.map((result) => [idOfFault(result.fault), lossText(result, total)])),
    ofApplication: new Map(
      cluster.applications.all.map(({ name }) => [ids.application(name), lossesOfApplication(name, faults)]),
    ),
  };
}
