/** The headline of a plan and the sentences under it, for the page, the command and the report. */
import { settingsBehind } from '../../analysis/failures/losses';
import { servicesOf, type Service } from '../../analysis/failures/services';
import type { Cite } from '../../analysis/failures/settings';
import { describeState, formatApplications } from '../../analysis/failures/wording';
import type { OutagePeriod, PlannedOutage } from '../../analysis/maintenance/interruptions';
import { outageCauses, preventsPlan } from '../../analysis/maintenance/obstacles';
import type { Maintenance, MaintenanceStep } from '../../analysis/maintenance/plan';
import { describeStatus } from '../../analysis/targets/wording';
import { membersBehind } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import { formatDuration } from '../../model/duration';
import { memberOfSubject } from '../../run/applications';
import { joinedLengths, joinOutages } from '../../run/joined-outages';
import { distinct, groupBy, present, sumBy } from '../../util/arrays';
import { capitalised, formatSome, paragraph } from '../../util/text';
import type { MachineWord } from '../capacity/sentences';
import { fittingHeadline } from '../headline-length';
import type { VerdictWords } from '../stated-verdict';
import { describeSpareVolume } from './advice';
import { describePlanCauses } from './causes';
import { obstaclesOf, type Obstacle } from './obstacles';
import { clockTime } from './outage-rows';
import { describeWorkElement, formatWorkElements } from './reasons';
import { riskLines } from './risks';
import { countServices, describeGuestQuorum, describeInterrupted, describeWithoutHost } from './sentences';
import { describePlanStarts } from './starts';

export interface WordOptions {
  /** The time of day at which the plan begins. */
  readonly start: string;
  readonly machine: MachineWord;
  readonly cite?: Cite;
}

/** Applications, or else services, with their outages. */
interface Affected {
  readonly isApplications: boolean;
  /** Their names, or their number if they are many. */
  readonly who: string;
  readonly members: readonly { readonly name: string; readonly periods: readonly OutagePeriod[] }[];
}

function formatServices(services: readonly Service[], machine: MachineWord): string {
  if (services.length <= 2) return formatSome(services.map(({ name }) => name));
  return countServices(
    services.map(({ kind }) => kind),
    machine,
  );
}

function affected(
  applications: Maintenance['applications'],
  outages: readonly PlannedOutage[],
  machine: MachineWord,
): Affected | undefined {
  if (applications.length > 0) {
    const members = applications.map(({ name, outages: periods }) => ({ name, periods }));
    return { isApplications: true, who: formatApplications(applications, 2), members };
  }
  if (outages.length === 0) return undefined;
  const byService = groupBy(outages, ({ service }) => service);
  const members = Array.from(byService, ([{ name }, own]) => ({
    name,
    periods: own.flatMap(({ periods }) => periods),
  }));
  return { isApplications: false, who: formatServices([...byService.keys()], machine), members };
}

function lengthsOf({ members }: Affected): readonly (readonly number[])[] {
  return members.map(({ periods }) => joinedLengths(periods));
}

function causedOutages({ interrupted, downAtRest }: Maintenance): readonly PlannedOutage[] {
  const atRest = new Set(downAtRest.map(({ service }) => service));
  return interrupted.filter(({ service }) => !atRest.has(service));
}

function interruptedApplications({ applications }: Maintenance): Maintenance['applications'] {
  return applications.filter(({ ms }) => ms > 0 && ms < Infinity);
}

/** Returns `Shop is interrupted twice for 40 s`, or `3 applications are interrupted, CRM the longest`. */
function describeAffected(some: Affected): string {
  const lengths = lengthsOf(some);
  const totals = lengths.map((lengths_ms) => Math.round(sumBy(lengths_ms, (ms) => ms) / 1000));
  const most = totals.reduce((longest, seconds) => Math.max(longest, seconds), 0);
  const longest = some.members.filter((_, index) => totals[index] === most);
  return some.isApplications && longest.length === 1 && totals.length > 1
    ? `${some.who} are interrupted, ${longest[0]?.name} the longest`
    : `${some.who} ${describeInterrupted(lengths)}`;
}

/** Returns `, but Shop misses its RTO of 5 min` to end a headline; empty if no outage is longer than its RTO. */
function formatMissedRtos({ missedRtos }: Maintenance): string {
  const names = distinct(missedRtos.map(({ name }) => name));
  const [rto_ms, other_ms] = distinct(missedRtos.map((missed) => missed.rto_ms));
  if (rto_ms === undefined) return '';
  const target = `${names.length === 1 ? 'its' : 'their'} RTO${other_ms === undefined ? ` of ${formatDuration(rto_ms)}` : ''}`;
  return `, but ${formatSome(names, 2)} ${describeStatus('missed', names.length, target)}`;
}

/** Returns `without site North`, `while HV-01 is updated`. */
function formatWhen(cluster: Cluster, { isPatchNight }: Maintenance, steps: readonly MaintenanceStep[]): string {
  const [first, second] = steps;
  if (!first || second)
    return isPatchNight ? 'during the updates' : `during the work on ${formatWorkElements(cluster, steps)}`;
  return isPatchNight
    ? `while ${first.host} is updated`
    : `without ${describeWorkElement(cluster, first.measures.element)}`;
}

function stepsOf({ steps }: Maintenance, { members }: Affected): readonly MaintenanceStep[] {
  const periods = members.flatMap((member) => member.periods);
  const during = steps.filter((step) => periods.some((own) => own.from_ms < step.to_ms && own.to_ms > step.from_ms));
  return during.length > 0 ? during : steps;
}

function describeWithoutPlan({ withoutPlan }: Maintenance, machine: MachineWord): string | undefined {
  if (!withoutPlan) return undefined;
  const { stopsCluster, down, applicationsDown, interrupted, dataAtRisk } = withoutPlan;
  const lost = down.length > 0 ? formatServices(down, machine) : formatSome(applicationsDown);
  const ofServices = lost
    ? `${lost} would be down`
    : interrupted.length > 0 && `${formatServices(interrupted, machine)} would be interrupted`;
  const effects = [
    stopsCluster ? 'the cluster would stop' : ofServices,
    dataAtRisk.length > 0 && `${formatSome(dataAtRisk)} could lose data`,
  ];
  return `Without this plan, ${effects.filter(Boolean).join(', and ')}.`;
}

/** The headline, and what the first sentences add to it. */
interface Opening {
  readonly headline: string;
  readonly sentence?: string | false | undefined;
}

function describeUpdated({ nodes }: Cluster, { steps: { length } }: Maintenance): string {
  if (length < nodes.all.length) return `${length} of ${nodes.all.length} nodes ${length === 1 ? 'is' : 'are'} updated`;
  return `${['The node is', 'Both nodes are'][length - 1] ?? `All ${length} nodes are`} updated`;
}

function possibleOpening(cluster: Cluster, plan: Maintenance, { start, machine }: WordOptions): Opening {
  const { steps, isPatchNight, interrupted } = plan;
  const last = steps.at(-1);
  if (!last)
    return { headline: isPatchNight ? 'No node is up, so there is nothing to plan' : 'There is nothing to plan' };
  const late = formatMissedRtos(plan);
  if (steps.some(({ measures }) => measures.element.kind === 'cluster')) {
    const periods = interrupted.flatMap((outage) => outage.periods);
    const end_ms = periods.reduce((latest, { to_ms }) => Math.max(latest, to_ms), last.to_ms);
    const back = `everything is back by ${clockTime(start, end_ms)}${late}`;
    return { headline: fittingHeadline(`The cluster stops, and ${back}`, capitalised(back)) };
  }
  const some = affected(interruptedApplications(plan), interrupted, machine);
  const withoutHost = describeWithoutHost(cluster, plan);
  const notes = paragraph(withoutHost, describeGuestQuorum(plan));
  if (isPatchNight) {
    const headline = `${describeUpdated(cluster, plan)} by ${clockTime(start, last.to_ms)}${late}`;
    return { headline, sentence: paragraph(some && `${describeAffected(some)}.`, notes) || 'No role is interrupted.' };
  }
  if (!some) {
    const running = withoutHost ? 'All roles keep running' : 'Everything keeps running';
    const outcome = plan.untested.length > 0 ? 'No outage was found' : running;
    return { headline: `${outcome} ${formatWhen(cluster, plan, steps)}`, sentence: notes };
  }
  const what = describeAffected(some) + late;
  const when = capitalised(formatWhen(cluster, plan, stepsOf(plan, some)));
  return {
    headline: fittingHeadline(`${when}, ${what}`, what),
    sentence: paragraph(describeRest(cluster, plan, some, machine), notes),
  };
}

function spansWork({ steps }: Maintenance, { from_ms, to_ms }: OutagePeriod): boolean {
  return steps.some(({ started_ms }) => from_ms < started_ms && to_ms >= started_ms);
}

/** Says what happens to the applications and services that a headline leaves out. */
function describeRest(cluster: Cluster, plan: Maintenance, named: Affected, machine: MachineWord): string | false {
  const names = named.members.map(({ name }) => name);
  const applications = named.isApplications
    ? names.flatMap((name) => cluster.applications.get(name.toLowerCase()) ?? [])
    : [];
  const needed = new Set(applications.flatMap((application) => [...membersBehind(cluster, application)]));
  const isNamed = ({ service }: PlannedOutage): boolean =>
    named.isApplications
      ? present(memberOfSubject(cluster, service)).some((member) => needed.has(member))
      : names.includes(service.name);
  const rest = affected(
    interruptedApplications(plan).filter(({ name }) => !named.isApplications || !names.includes(name)),
    causedOutages(plan).filter((outage) => !isNamed(outage)),
    machine,
  );
  if (rest) {
    const isOff = rest.members.every(({ periods }) => periods.some((period) => spansWork(plan, period)));
    const what = isOff ? `${rest.who} ${describeInterrupted(lengthsOf(rest), 'off')}` : describeAffected(rest);
    return `${rest.isApplications ? '' : 'Also, '}${what}.`;
  }
  const isComplete =
    plan.downAtRest.length + plan.untested.length === 0 && describeWithoutHost(cluster, plan) === undefined;
  const isAnyLeft = servicesOf(cluster).length > distinct(plan.interrupted.map(({ service }) => service)).length;
  return !plan.isPatchNight && isComplete && isAnyLeft && 'Everything else keeps running.';
}

/** The kinds of obstacle that say who is off. */
const offKinds: readonly Obstacle['kind'][] = ['off', 'preempted'];

/** For other work than the patch night, the headline says who is off, and the instructions say why. */
function shownObstacles(plan: Maintenance): readonly Obstacle[] {
  if (plan.isPossible) return [];
  return obstaclesOf(plan).filter(({ kind }) => plan.isPatchNight || !offKinds.includes(kind));
}

/** Returns the obstacles that `planWords` leaves out, as sentences without a period. */
export function otherObstacles(plan: Maintenance): readonly string[] {
  return shownObstacles(plan)
    .slice(1)
    .map(({ text }) => text);
}

/** An outage is as long as in the table: with those of other reasons that adjoin it. */
function withAdjoining({ interrupted }: Maintenance, outage: PlannedOutage): PlannedOutage {
  const all = interrupted.filter(({ service }) => service === outage.service).flatMap(({ periods }) => periods);
  const periods = joinOutages(all).filter(({ parts }) => parts.some((part) => outage.periods.includes(part)));
  return { ...outage, periods };
}

function impossibleOpening(cluster: Cluster, plan: Maintenance, machine: MachineWord): Opening {
  const { steps, applications, isPatchNight } = plan;
  const [obstacle] = shownObstacles(plan);
  const unless = (kind?: Obstacle['kind']): string | false =>
    obstacle !== undefined && obstacle.kind !== kind && `${obstacle.text}.`;
  if (plan.isCutOff) return { headline: 'This plan may have an outage', sentence: unless() };
  if (plan.refusedDrains.length > 0) return { headline: 'This plan cannot be carried out', sentence: unless() };
  const outages = causedOutages(plan).filter(preventsPlan);
  const endless = outages.filter(({ staysDown, isPartial }) => staysDown && !isPartial);
  const data = plan.dataAtRisk;
  const ofData = `${formatSome(data)} may lose data`;
  const endlessApplications = plan.downAtRest.length > 0 ? [] : applications.filter(({ ms }) => ms === Infinity);
  const lost = affected(endlessApplications, endless, machine);
  if (lost) {
    const what = `${lost.who} ${lost.members.length === 1 ? 'does' : 'do'} not come back`;
    const work = isPatchNight ? 'the updates' : `the work on ${formatWorkElements(cluster, steps)}`;
    return {
      headline: fittingHeadline(`${what} after ${work}`, what),
      sentence: paragraph(data.length > 0 && `${ofData}.`, unless(lost.isApplications ? undefined : 'stays_down')),
    };
  }
  if (data.length > 0) return { headline: `${ofData} ${formatWhen(cluster, plan, steps)}`, sentence: unless() };
  const waiting = outages.filter(
    ({ staysDown, waitsForHost, why }) => !staysDown && (waitsForHost || why === 'stopped'),
  );
  const offApplications = interruptedApplications(plan).filter(({ name }) => plan.applicationsOff.includes(name));
  const off = affected(
    offApplications,
    waiting.map((outage) => withAdjoining(plan, outage)),
    machine,
  );
  if (!off) return { headline: (obstacle ?? obstaclesOf(plan)[0])?.text ?? 'This plan has an outage' };
  const what = `${off.who} ${describeInterrupted(lengthsOf(off), 'off')}`;
  return {
    headline: fittingHeadline(`${capitalised(formatWhen(cluster, plan, stepsOf(plan, off)))}, ${what}`, what),
    sentence: isPatchNight
      ? unless(waiting.length > 0 && (off.isApplications || off.members.length > 2) ? undefined : 'off')
      : paragraph(unless(), describeRest(cluster, plan, off, machine)),
  };
}

/** Says who is off and for how long, why, and what would happen without the plan. */
export function planWords(cluster: Cluster, plan: Maintenance, options: WordOptions): VerdictWords {
  const { machine, cite } = options;
  const { headline, sentence } = plan.isPossible
    ? possibleOpening(cluster, plan, options)
    : impossibleOpening(cluster, plan, machine);
  const { down, unmoved } = outageCauses(plan);
  const lacksDomain = plan.lacksDomain && !plan.steps.every(({ measures }) => measures.stopsCluster);
  return {
    headline,
    sentence: paragraph(
      sentence,
      ...describePlanCauses(plan, cite).map((cause) => `${cause}.`),
      lacksDomain && 'No domain controller runs during the work.',
      describeWithoutPlan(plan, machine),
      describeSpareVolume(cluster, plan),
      describePlanStarts(plan),
    ),
    ...(!plan.isPossible && { settings: settingsBehind([...down, ...unmoved]) }),
  };
}

/** Says which applications keep running, and what must not fail meanwhile; empty if there is nothing to say. */
export function describeUnaffected(cluster: Cluster, plan: Maintenance): string {
  const { isCutOff, untested, isPatchNight, interrupted } = plan;
  const isInHeadline = !isPatchNight && interrupted.length === 0;
  const running =
    isCutOff || untested.length > 0 || isInHeadline
      ? []
      : plan.applications.filter(({ ms }) => ms === 0).map(({ name }) => name);
  return paragraph(
    running.length > 0 && `${describeState('running', formatSome(running), running.length)}.`,
    ...riskLines(cluster, plan),
  );
}
