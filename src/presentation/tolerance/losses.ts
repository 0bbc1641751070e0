/** The outcomes of single faults in the few words that fit on the card of a diagram. */

import { allDown, lostApplications } from '../../analysis/failures/outcome';
import type { Fault } from '../../analysis/failures/faults';
import { servicesOf, type Service } from '../../analysis/failures/services';
import { formatApplications, formatFailed, formatServiceCount, formatServices } from '../../analysis/failures/wording';
import type { SingleFault } from '../../analysis/tolerance/single-faults';
import { ids } from '../../diagram/ids';
import type { ApplicationLosses, Losses, LossText } from '../../diagram/views/losses';
import type { Cluster } from '../../model/cluster';
import { distinct } from '../../util/arrays';
import { formatCount, formatNumber, formatSome } from '../../util/text';
import { describeResult, levelOf } from './single-faults';

type Named = Pick<Service, 'name'>;

/** A sentence counts further failures. */
const maxNamedFaults = 6;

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
  return [...ofApplications.map((names) => `${names}, ${count}`), formatServices(services, total), count];
}

function wordingsOfDown(result: SingleFault, total: number): readonly string[] {
  const applications = lostApplications(result);
  const services = allDown(result);
  const names = namesOf(applications, services, total);
  const count = formatNumber(services.length || applications.length);
  if (!result.untested) return [...names, `${count} down`];
  return [...names.map((text) => `${text}, maybe more`), `${count}+ down`];
}

function wordingsOfInterruption({ applications, interrupted }: SingleFault, total: number): readonly string[] {
  const names = namesOf(
    applications.filter(({ outage_ms }) => outage_ms > 0 && outage_ms < Infinity),
    interrupted.map(({ service }) => service),
    total,
  );
  return [...names.map((text) => `interrupts ${text}`), 'interruption', 'interrupts'];
}

/** Names alone mean that these stay down. */
function wordingsOf(result: SingleFault, total: number): readonly string[] {
  switch (levelOf(result)) {
    case 'staysDown':
      return wordingsOfDown(result, total);
    case 'notTested':
      return ['not tested'];
    case 'interrupted':
      return wordingsOfInterruption(result, total);
    case 'keepsRunning':
      if (result.dataAtRisk.length > 0) return ['may lose data', 'data risk'];
      return result.stillDown.length > 0 ? ['no further outage', 'no change'] : ['no outage'];
  }
}

function lossText(result: SingleFault, total: number): LossText {
  return {
    wordings: distinct(wordingsOf(result, total)).map((text) => `if lost: ${text}`),
    description: `If it fails: ${describeResult(result, total)}`,
  };
}

function describeFatalFaults(fatal: readonly Fault[], untested: readonly Fault[]): string {
  const some = (faults: readonly Fault[]): string => formatSome(faults.map(formatFailed), maxNamedFaults, 'or');
  if (fatal.length > 0) return `stays down if ${some(fatal)} fails${untested.length > 0 ? '; not all is tested' : ''}`;
  if (untested.length > 0) return `is not tested against the failure of ${some(untested)}`;
  return 'survives every single failure that was tried';
}

function lossesOfApplication(name: string, results: readonly SingleFault[]): ApplicationLosses {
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
  return { elements: fatal.map(idOfFault), predicate: describeFatalFaults(fatal, untested) };
}

/** Returns what the diagrams say about the single faults of a design. */
export function lossesOfDesign(cluster: Cluster, results: readonly SingleFault[]): Losses {
  const total = servicesOf(cluster).length;
  return {
    ofElement: new Map(results.map((result) => [idOfFault(result.fault), lossText(result, total)])),
    ofApplication: new Map(
      cluster.applications.all.map(({ name }) => [ids.application(name), lossesOfApplication(name, results)]),
    ),
  };
}
