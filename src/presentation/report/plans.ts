/** The parts of the report that need many further runs: the pages *Availability*, *Maintenance* and *Moves*. */
import { estimateAvailability, findUncountedPoints } from '../../analysis/availability/availability';
import { elementToRate, ratedFaults } from '../../analysis/recovery/rates';
import { possibleFaults } from '../../analysis/failures/faults';
import { servicesOf } from '../../analysis/failures/services';
import type { FailureSimulator } from '../../analysis/failures/simulator';
import type { Maintenance, MaintenanceRuns } from '../../analysis/maintenance/plan';
import { draftPlan } from '../../analysis/maintenance/planner';
import { inPart, type Progress } from '../../analysis/progress';
import { maintenanceQuestions } from '../../analysis/questions/maintenance';
import { isTooLargeForPlans } from '../../analysis/report/failures';
import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import { faultKinds } from '../../model/kinds';
import { maintenanceSettingsOf } from '../../model/maintenance';
import { isRateAssumed } from '../../model/stated';
import type { Assumption } from '../../protocol/assumptions';
import { reportLimits } from '../../util/limits';
import { capitalised, formatCount, formatNumber, paragraph } from '../../util/text';
import { availabilityView, formatMainCause, availabilityVerdict } from '../availability';
import { describeLeftOutGuests, describeResiliencyAdvice } from '../maintenance/advice';
import { describeUnaffected, otherObstacles, planWords } from '../maintenance/headline';
import { outageRows } from '../maintenance/outage-rows';
import { outageCells, outageHead, reasonLines } from '../maintenance/outage-text';
import {
  catchUpLabel,
  describeDisplaced,
  formatLoad,
  formatSeconds,
  maintenanceAssumptions,
} from '../maintenance/sentences';
import { stepListOf } from '../maintenance/step-list/list';
import { describeStepHarm } from '../maintenance/steps';
import { spanOf } from '../maintenance/time-line';
import { describeQuestion } from '../questions/verdict';
import { questionViews } from '../questions/view';
import { textsWithout } from './assumed';
import { moveTests } from './acceptance';
import { maxNames, reportSection, type ReportSection, type ReportTable } from './document';
import { namesOrCount } from './members';

export type ReportedPlans = Readonly<Record<'downtime' | 'updates' | 'moves', ReportSection>>;

/** Says why sizing and manual steps are left out, if they are: both simulate the loss of a site many times. */
export function describeSitesLimit(cluster: Cluster): string | undefined {
  if (cluster.sites.all.length < 2 || servicesOf(cluster).length <= reportLimits.services) return undefined;
  return `Omitted for a design with several sites and more than ${formatNumber(reportLimits.services)} running roles.`;
}

type SectionWork = Generator<Progress, Partial<ReportSection>, undefined>;

/** A figure from assumed failure rates alone says nothing about the customer's hardware. */
function hasStatedRate(cluster: Cluster): boolean {
  return ratedFaults(cluster, possibleFaults(cluster, faultKinds))
    .flatMap(({ fault }) => elementToRate(cluster, fault) ?? [])
    .some((element) => !isRateAssumed(cluster, element));
}

/** A figure that leaves out a single point of failure would mislead, so there is none then. */
function* downtimeParts(simulator: FailureSimulator, known: readonly Assumption[]): SectionWork {
  const { cluster } = simulator;
  const all = possibleFaults(cluster, faultKinds);
  const rated = new Set(ratedFaults(cluster, all).map(({ fault }) => fault));
  if ((yield* findUncountedPoints(simulator, all, rated, { done: 0, total: 1 })).length > 0) return {};
  const estimate = yield* estimateAvailability(simulator, faultKinds);
  const { headline, sentence } = availabilityVerdict(cluster, estimate);
  const { rows, note, assumptions } = availabilityView(cluster, estimate);
  const assumed = estimate.rated
    .flatMap((fault) => elementToRate(cluster, fault) ?? [])
    .filter((element) => isRateAssumed(cluster, element));
  const cells = rows.map(({ name, down, available, causes }) => [name, down, available, formatMainCause(causes)]);
  return {
    lead: paragraph(
      `${headline}.`,
      sentence,
      assumed.length > 0 && `The failure rate of ${namesOrCount(assumed, 'element')} is assumed.`,
    ),
    tables: [{ head: ['Service', 'Down', 'Available', 'Mostly because of'], numbers: [1, 2], rows: cells }],
    list: [note, ...textsWithout(assumptions, known)].filter(Boolean),
  };
}

/** The table of interruptions has this many lines at most. */
const maxOutageLines = 40;

function nodeTable(cluster: Cluster, { steps }: Maintenance, start: string): ReportTable {
  const unlessZero = (ms: number): string => (ms > 0 ? formatSeconds(ms) : '');
  return {
    head: ['Node', 'When', 'Moves', 'Drain', 'Update', 'Return', capitalised(catchUpLabel(cluster, 'repair'))],
    numbers: [3, 4, 5, 6],
    rows: steps.map((step) => [
      step.host,
      spanOf(start, step.from_ms, step.to_ms),
      formatLoad(cluster, step) || 'no running role moves',
      formatSeconds(step.drained_ms - step.from_ms),
      formatSeconds(step.booted_ms - step.drained_ms),
      unlessZero(step.returned_ms - step.booted_ms),
      unlessZero(step.to_ms - step.returned_ms),
    ]),
  };
}

/** Says for each node what an administrator has to do beside its drain, and what breaks down. */
function measureLines(cluster: Cluster, plan: Maintenance): readonly string[] {
  return stepListOf(cluster, plan).works.flatMap(({ context: { step }, down, back }) => {
    const measures = (steps: typeof down, when: string): string | false => {
      const texts = steps.filter(({ role }) => role === 'measure').map(({ text }) => `${text}.`);
      return texts.length > 0 && paragraph(`${when} the update of ${step.host}:`, ...texts);
    };
    return paragraph(measures(down, 'Before'), measures(back, 'After'), describeStepHarm(plan, step)) || [];
  });
}

function* updateParts(
  simulator: FailureSimulator,
  maintenance: MaintenanceRuns | undefined,
  known: readonly Assumption[],
): SectionWork {
  if (!maintenance) return {};
  const { cluster } = simulator;
  const request = maintenanceSettingsOf(cluster);
  const plan = yield* draftPlan(simulator, maintenance).complete();
  if (plan.steps.length + plan.refusedDrains.length === 0) return {};
  const questions = questionViews(cluster, yield* maintenanceQuestions(cluster, request, plan));
  const { start, update_ms } = request;
  const { headline, sentence } = planWords(cluster, plan, { start, machine: 'VM' });
  const { applications, others } = outageRows(cluster, plan, start);
  const outages = outageCells([...applications, ...others], maxNames);
  const rest = outages.length - maxOutageLines;
  const list = [
    ...questions.map((question) => `Open question: ${describeQuestion(question)}`),
    ...otherObstacles(plan).map((obstacle) => `${obstacle}.`),
    describeLeftOutGuests(plan),
    describeResiliencyAdvice(plan),
    ...measureLines(cluster, plan),
    ...reasonLines(cluster, plan, maxNames),
    describeDisplaced(plan),
    `The plan assumes a start at ${start}, and ${formatRounded(update_ms)} to update and restart a node.`,
    ...textsWithout(maintenanceAssumptions(cluster, plan), known),
  ];
  const tables = [
    { head: outageHead, numbers: [], rows: outages.slice(0, maxOutageLines) },
    nodeTable(cluster, plan, start),
  ];
  return {
    lead: paragraph(`${headline}.`, sentence, describeUnaffected(cluster, plan)),
    tables: tables.filter(({ rows }) => rows.length > 0),
    ...(rest > 0 && { note: `The first table leaves out ${formatCount(rest, 'line')}. The page Maintenance has all.` }),
    list: list.filter((line) => typeof line === 'string'),
  };
}

/** `known`: the assumptions in the chapter Failures and in the appendix, which are not repeated. */
export function* reportedPlans(
  simulator: FailureSimulator,
  maintenance: MaintenanceRuns | undefined,
  known: readonly Assumption[],
): Generator<Progress, ReportedPlans, undefined> {
  const { cluster } = simulator;
  function* unlessLarge(page: string, work: SectionWork): SectionWork {
    const limit = `${reportLimits.nodes} nodes or ${formatNumber(reportLimits.services)} running roles`;
    return isTooLargeForPlans(simulator)
      ? { lead: `Omitted for a design with more than ${limit}. See the page ${page} in HA Cluster Designer.` }
      : yield* work;
  }
  return {
    downtime: reportSection(
      'Downtime in a year',
      hasStatedRate(cluster)
        ? yield* inPart('Downtime in a year', unlessLarge('Availability', downtimeParts(simulator, known)))
        : {},
    ),
    updates: reportSection(
      'Plan for updates',
      yield* inPart('Plan for updates', unlessLarge('Maintenance', updateParts(simulator, maintenance, known))),
    ),
    moves: reportSection('Planned moves', yield* inPart('Planned moves', unlessLarge('Moves', moveTests(cluster)))),
  };
}
