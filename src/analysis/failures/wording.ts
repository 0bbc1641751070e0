/** An outcome in words, in three lengths: a cell, a row and a headline. Findings, commands, pages and reports use these. */
import { formatAtLeast, formatRounded, formatRoundedUp } from '../../model/duration';
import { elementKinds, locationKinds, type FaultKind } from '../../model/kinds';
import type { Setting } from '../../run/causes';
import { distinct, groupBy, present } from '../../util/arrays';
import { capitalised, formatCount, formatList, formatNumber, formatSome } from '../../util/text';
import type { Fault } from './faults';
import { describeReason, reasonKey, settingsBehind, type Loss } from './losses';
import { describeMemoryShortage } from './memory-shortage';
import {
  isAnyApplicationDown,
  lostApplications,
  type ApplicationEffect,
  allDown,
  longestInterruption,
  needingRepair,
  type Outcome,
} from './outcome';
import type { Service, ServiceKind } from './services';
import type { Cite } from './settings';

/** What each kind of service is called. */
export const serviceNouns: Readonly<Record<ServiceKind, string>> = {
  virtual_machine: 'virtual machine',
  group: 'role',
  guest_cluster: 'guest cluster',
  nlb_cluster: 'NLB cluster',
};

type Kinded = Pick<Service, 'kind'>;

/** Returns one noun for some services: that of their kind, or `service` if their kinds differ: a guest cluster is not a role. */
function serviceNoun(services: readonly Kinded[], machineNoun = serviceNouns.virtual_machine): string {
  const [kind, ...others] = new Set(services.map((service) => service.kind));
  if (kind && others.length === 0) return kind === 'virtual_machine' ? machineNoun : serviceNouns[kind];
  return kind ? 'service' : 'role';
}

/** Returns `3 virtual machines` or `2 roles`. */
export function formatServiceCount(services: readonly Kinded[], machineNoun?: string): string {
  return formatCount(services.length, serviceNoun(services, machineNoun));
}

/** Returns the names of a few services, and counts the others: `A, B, C and 9 more`. */
export function formatServiceNames(services: readonly Pick<Service, 'name'>[], max?: number): string {
  return formatSome(
    services.map(({ name }) => name),
    max,
  );
}

/** Returns `SQL`, `3 VMs` or, if they are the `total` of the design, `all 3 VMs`. */
export function formatServices(services: readonly Service[], total?: number): string {
  if (services.length === 1) return formatServiceNames(services);
  return `${services.length === total && total > 2 ? 'all ' : ''}${formatServiceCount(services, 'VM')}`;
}

/** Returns `Shop`, `Shop and ERP` or `5 applications`. */
export function formatApplications(applications: readonly Pick<Service, 'name'>[], maxNames = 3): string {
  const { length } = applications;
  return length > maxNames ? formatCount(length, 'application') : formatServiceNames(applications, maxNames);
}

/** The name of a place or network does not say that it is one, and that of a witness is a path or an account. */
export function formatFailed({ kind, name, sites }: Fault): string {
  if (sites) return `the link between ${formatList(sites)}`;
  if (kind === 'witness') return 'the witness';
  return kind === 'network' || locationKinds.some((one) => one === kind) ? `${kind} ${name}` : name;
}

/** Returns `the loss of HV-01 and HV-02`. */
export function formatLoss(faults: readonly Fault[]): string {
  return `the loss of ${formatList(faults.map(formatFailed))}`;
}

/** Returns `any one node or site`, `any two nodes` or `any two failures`. */
export function formatAny(kinds: readonly FaultKind[], count = 1): string {
  if (count === 1) return `any one ${formatList(kinds, 'or')}`;
  const noun = kinds[0] && kinds.length === 1 ? elementKinds[kinds[0]].plural : 'failures';
  return `any ${['no', 'one', 'two', 'three', 'four'][count] ?? count} ${noun}`;
}

/** The phrase after a fault that is only a problem once the load balancer has changed the placement. */
export const afterSettling = 'after the cluster has redistributed its roles';

/** Names one of the two starts of a design. */
export function describeStart(isAfterSettling: boolean): string {
  return isAfterSettling ? afterSettling : 'from the placement as written';
}

/** Statements about services, in the singular and in the plural. */
const predicates = {
  running: ['keeps running', 'keep running'],
  untested: ['is not tested', 'are not tested'],
  interrupted: ['is back', 'are back'],
  down: ['stays down', 'stay down'],
  partial: ['is only partially online', 'are only partially online'],
  unprotected: ['is not protected', 'are not protected'],
  administrator: ['needs an administrator', 'need an administrator'],
  repair: ['needs a repair', 'need a repair'],
  data: ['may lose data', 'may lose data'],
  atRest: ['does not run even without a failure', 'do not run even without a failure'],
  preempted: ['is stopped to free memory', 'are stopped to free memory'],
} as const;

/** Returns `SQL stays down` or `3 VMs need a repair`, given the text that names `count` services. */
export function describeState(state: keyof typeof predicates, who: string, count: number): string {
  return `${who} ${predicates[state][count === 1 ? 0 : 1]}`;
}

/** The same for a list of services. With `maxNames`, that many are named instead of counted. */
export function describeServices(
  state: keyof typeof predicates,
  services: readonly Service[],
  maxNames?: number,
): string {
  const who = maxNames === undefined ? formatServices(services) : formatServiceNames(services, maxNames);
  return describeState(state, who, services.length);
}

/** Replaces each service that still runs in part by the roles that are down. */
export function partsThatAreDown(
  services: readonly Service[],
  lost: readonly Loss[],
): readonly (Service & { readonly isPartial?: boolean })[] {
  const partsOf = new Map(lost.filter(({ parts }) => parts).map(({ service, parts }) => [service, parts]));
  return services.flatMap(
    (service) =>
      partsOf.get(service)?.map(({ name, isPartial }) => ({ ...service, kind: 'group' as const, name, isPartial })) ??
      service,
  );
}

/**
 * Returns `SQL stays down` or `3 VMs stay down, and Sales is only partially online`. `lost` says what is left of the
 * services. As in the result of a run, one or two roles are named in place of their guest cluster.
 */
export function describeDown(
  services: readonly Service[],
  lost: readonly Loss[],
  format: (some: readonly Service[]) => string = formatServices,
): string {
  const partsOf = new Map(lost.filter(({ parts }) => parts).map(({ service, parts }) => [service, parts]));
  const named = partsThatAreDown(services, lost);
  const isPartial = (one: Service & { readonly isPartial?: boolean }): boolean =>
    one.isPartial ?? partsOf.get(one)?.every((part) => part.isPartial) ?? false;
  const byState = groupBy(named.length <= 2 ? named : services, (one) => (isPartial(one) ? 'partial' : 'down'));
  return (['down', 'partial'] as const)
    .flatMap((state) => present(byState.get(state)).map((some) => describeState(state, format(some), some.length)))
    .join(', and ');
}

/** Returns `SQL stays down` for an endless outage, or `12 VMs are back within 5 min 41 s`. */
export function describeOutage(services: readonly Service[], longest_ms: number): string {
  if (longest_ms === Infinity) return describeServices('down', services);
  return `${describeServices('interrupted', services)} ${services.length === 1 ? 'after' : 'within'} ${formatRounded(longest_ms)}`;
}

/** Names what is down of some services: a guest cluster that still runs is named by its roles. */
export function formatLost(losses: readonly Loss[], max?: number): string {
  return formatServiceNames(
    losses.flatMap<Pick<Service, 'name'>>(({ service, parts }) => parts ?? service),
    max,
  );
}

/** Returns one text for each reason of some losses. `describe` gets its services and the reason in words. */
export function describeByReason(
  losses: readonly Loss[],
  describe: (services: readonly Service[], reason: string) => string,
  cite?: Cite,
): readonly string[] {
  return [...groupBy(losses, reasonKey).values()].map((some) =>
    describe(
      some.map(({ service }) => service),
      describeReason(some, cite) + describeMemoryShortage(some),
    ),
  );
}

/** Returns `If HV-01 fails`, `If HV-01 and HV-02 fail at once` or `Even if no node fails`. */
export function describeCondition({ faults, isAfterSettling }: Pick<Outcome, 'faults' | 'isAfterSettling'>): string {
  if (faults.length === 0) return 'Even if no node fails';
  const names = formatList(faults.map(formatFailed));
  return `If ${names} ${faults.length === 1 ? 'fails' : 'fail at once'}${isAfterSettling ? ` ${afterSettling}` : ''}`;
}

/** Returns the names of the applications and services that may lose data. */
export function namesLosingData({ applications, losingData }: Outcome): readonly string[] {
  return distinct([...applications.filter(({ mayLoseData }) => mayLoseData), ...losingData].map(({ name }) => name));
}

/** Says after `lead` who may lose data. The only service that stays down is not named again. */
function describeDataLoss(outcome: Outcome, lead: string): string {
  if (outcome.dataAtRisk.length === 0) return '';
  const [names, down] = [namesLosingData(outcome), allDown(outcome)];
  const isNamed = names.every((name) => down.length === 1 && name === down[0]?.name);
  return `${lead} data may be lost${isNamed ? '' : ` in ${formatSome(names, 2)}`}`;
}

/** Describes the applications that the faults affect most: `Shop stays down`. Empty if there are none. */
export function describeApplications(all: readonly ApplicationEffect[], maxNames?: number): string {
  const effects = all.filter(({ isDownAnyway, outage_ms }) => !isDownAnyway || outage_ms < Infinity);
  const describe = (state: keyof typeof predicates, some: readonly ApplicationEffect[]): string =>
    describeState(state, formatApplications(some, maxNames), some.length);
  const down = effects.filter(({ outage_ms }) => outage_ms === Infinity);
  if (down.length > 0)
    return describe(down.every((effect) => effect.needsAdministrator) ? 'administrator' : 'down', down);
  const untested = effects.filter(({ isTested }) => !isTested);
  if (untested.length > 0) return describe('untested', untested);
  const back = effects.filter(({ outage_ms }) => outage_ms > 0).sort((left, right) => right.outage_ms - left.outage_ms);
  const [longest, shorter] = distinct(back.map(({ outage_ms }) => formatRounded(outage_ms)));
  return longest ? `${describe('interrupted', back)} ${shorter ? 'within' : 'after'} ${longest}` : '';
}

/** Returns `manual steps recover it, data may be lost` after `lead`, or `; data may be lost`; empty if neither applies. */
function describeStepsAndData(outcome: Outcome, lead: string): string {
  const { recovery } = outcome;
  const data = describeDataLoss(outcome, recovery ? ',' : ';');
  if (!recovery) return data;
  const { restores } = recovery;
  const all = restores.length === 1 ? 'it' : 'them';
  const what = needingRepair(outcome).length > 0 ? `${formatNumber(restores.length)} of them` : all;
  return `${lead}manual steps recover ${what}${data}`;
}

interface DescribedOutcome extends Outcome {
  /** These go down later than the others, so the time is then only a length. */
  readonly preempted?: readonly Service[];
  /** These are down even without the faults. */
  readonly stillDown?: readonly Service[];
}

/** The shortest form: `SQL stays down`, `SQL needs an administrator`, `back after 5 min 41 s` or `no outage`. */
export function outcomeCell(outcome: DescribedOutcome): string {
  const { down, unprotected, recovery, untested, notTested, preempted = [] } = outcome;
  const data = describeDataLoss(outcome, ',');
  if (down.length > 0) {
    const left = needingRepair(outcome);
    const restored = allDown(outcome).filter((service) => recovery?.restores.includes(service));
    const state = [
      ...(left.length > 0 ? [describeDown(left, outcome.lost)] : []),
      ...(restored.length > 0 ? [describeServices('administrator', restored)] : []),
    ].join(', ');
    return `${state}${notTested.length > 0 ? ', maybe more' : ''}${data}`;
  }
  const applications = describeApplications(lostApplications(outcome));
  if (applications) return `${applications}${untested ? ', maybe more' : ''}${data}`;
  if (untested) {
    const known_ms = longestInterruption(outcome);
    return known_ms > 0 ? `down for ${formatAtLeast(known_ms)}; not all is tested` : 'not tested';
  }
  if (unprotected.length > 0) return describeServices('unprotected', unprotected) + data;
  if (outcome.interrupted.length === 0) return (outcome.stillDown?.length ? 'no further outage' : 'no outage') + data;
  // An application can be down for longer than any of its services, if their outages follow each other.
  const ofApplications = outcome.applications.map(({ outage_ms }) => outage_ms).filter(Number.isFinite);
  const longest_ms = Math.max(longestInterruption(outcome), ...ofApplications);
  if (preempted.length > 0) return `down for up to ${formatRoundedUp(longest_ms)}, with preemption${data}`;
  return `back after ${formatRounded(longest_ms)}${data}`;
}

/** The form beside the name of a fault: `3 VMs stay down: manual steps recover them`. `total`: the services of the design. */
export function outcomeRow(outcome: DescribedOutcome, total?: number): string {
  const { down, interrupted, untested, notTested, preempted = [] } = outcome;
  const [stopped, end] = [allDown(outcome), describeStepsAndData(outcome, ': ')];
  const services = interrupted.map(({ service }) => service);
  const applications = describeApplications(outcome.applications);
  const lead = applications && `${applications}; `;
  const format = (some: readonly Service[], all?: number): string =>
    some.length === 1 && outcome.applications.some(({ name }) => name === some[0]?.name)
      ? formatServiceCount(some, 'VM')
      : formatServices(some, all);
  if (stopped.length > 0) {
    const remark = down.length === 0 ? ' (not protected)' : notTested.length > 0 ? ', maybe more' : '';
    const who = (some: readonly Service[]): string =>
      some.length > 1 && !lead ? capitalised(format(some, total)) : format(some, total);
    return lead + describeDown(stopped, outcome.lost, who) + remark + end;
  }
  if (untested)
    return isAnyApplicationDown(outcome) ? `${applications}, maybe more` : capitalised(outcomeCell(outcome));
  if (interrupted.length === 0) return applications ? applications + end : capitalised(outcomeCell(outcome));
  const [who, time] = [format(services), formatRounded(longestInterruption(outcome))];
  const upperBound = formatRoundedUp(longestInterruption(outcome));
  if (preempted.length > 0)
    return `${lead}${who} ${services.length === 1 ? 'is' : 'are'} down for up to ${upperBound}; ${describeServices('preempted', preempted, 2)}${end}`;
  const ofApplications_ms = Math.max(0, ...outcome.applications.map(({ outage_ms }) => outage_ms));
  if (applications && ofApplications_ms === longestInterruption(outcome)) return applications + end;
  const isSame = interrupted.every(({ outage_ms }) => formatRounded(outage_ms) === time);
  return `${lead}${describeState('interrupted', who, services.length)} ${isSame ? 'after' : 'within'} ${time}${end}`;
}

/** The form that stands alone, for faults that are not survived: `If HV-01 fails, SQL stays down because …`. */
export function outcomeHeadline(outcome: Outcome, total?: number): string {
  const { faults, down, lost } = outcome;
  const [first] = lost;
  if (!first) return '';
  if (faults.length === 0) return `${first.service.name} is down because ${describeReason([first])}`;
  const isSame = lost.every((loss) => reasonKey(loss) === reasonKey(first));
  const example = isSame ? '' : `, ${formatLost([first])} for example`;
  const who = describeDown(down, lost, (some) => formatServices(some, total));
  return `${describeCondition(outcome)}, ${who}${example} because ${describeReason(isSame ? lost : [first])}${describeStepsAndData(outcome, '; ')}`;
}

/** Returns the settings behind the reason that {@link outcomeHeadline} gives. */
export function headlineSettings({ lost }: Outcome): readonly Setting[] {
  const [alike = []] = groupBy(lost, reasonKey).values();
  return settingsBehind(alike);
}
