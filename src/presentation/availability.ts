/** The expected downtime in words. The page and the command show the same view. */
import type { Availability } from '../analysis/availability/availability';
import type { DowntimeContribution } from '../analysis/availability/contributions';
import type { ExpectedDowntime } from '../analysis/availability/downtime';
import { partialLossesAmong } from '../analysis/availability/partial-losses';
import { neverAvailable, untestedRatedFaults, verdictForAvailability } from '../analysis/availability/verdict';
import { availabilityAssumptions, elementToRate, ratedFaults } from '../analysis/recovery/rates';
import { faultsKey, type Fault } from '../analysis/failures/faults';
import { servicesOf } from '../analysis/failures/services';
import { describeDown, describeState, formatFailed, formatServices } from '../analysis/failures/wording';
import { destroysData } from '../analysis/recovery/plan/damage';
import type { Cluster } from '../model/cluster';
import { formatDuration } from '../model/duration';
import { elementKinds } from '../model/kinds';
import { reactionTimeOf } from '../model/tiers';
import type { Assumption } from '../protocol/assumptions';
import type { AvailabilityView, DowntimeCause, DowntimeRow, MissingRate } from '../protocol/availability';
import type { QuestionView } from '../protocol/questions';
import type { Subject } from '../run/trace';
import { distinct, groupBy, present, sumBy } from '../util/arrays';
import { capitalised, formatCount, formatList, formatNumber, formatSome, paragraph, withArticle } from '../util/text';
import { assumed, assumptionLines, designAssumptions, skippedKinds, untestedFailures } from './assumptions';
import { describeNothingToLose } from './no-services';
import { table, type Part, type Printout } from './printout';
import { questionLines } from './questions/verdict';
import { verdictView, verdictLines, otherDoubtLines, type VerdictWords, type StatedVerdict } from './stated-verdict';
import { formatFault } from './verdict';

const { year_ms, mttr_ms } = availabilityAssumptions;

const maxShown = { rows: 20, points: 4, names: 2, tooltip: 30, causes: 3 } as const;

/** A cause with a smaller share of a downtime is not named. */
const minCauseShare = 0.01;

/** Each unit, the number of them from which it is used, and below which it has a decimal. */
const units = [
  { unit: 'd', ms: 86_400_000, from: 2, decimalBelow: 10 },
  { unit: 'h', ms: 3_600_000, from: 1, decimalBelow: 10 },
  { unit: 'min', ms: 60_000, from: 1, decimalBelow: 0 },
] as const;

/** Returns an estimate in one unit: `40 s`, `4 min`, `2.4 h`. */
export function formatDowntime(downtime_ms: number): string {
  if (downtime_ms === 0) return 'none';
  const found = units.find(({ ms, from }) => downtime_ms >= from * ms);
  if (!found) return `${Math.max(1, Math.round(downtime_ms / 1000))} s`;
  const count = downtime_ms / found.ms;
  return `${Number(count.toFixed(count < found.decimalBelow ? 1 : 0))} ${found.unit}`;
}

/** Returns the share of a year without downtime, rounded down to as many decimals as are meaningful. */
function formatAvailability(downtime_ms: number): string {
  if (downtime_ms === 0 || downtime_ms === year_ms) return downtime_ms === 0 ? '100 %' : '0 %';
  const down = (100 * downtime_ms) / year_ms;
  const decimals = Math.min(4, Math.max(1, 1 - Math.floor(Math.log10(down))));
  return `${(Math.floor((100 - down) * 10 ** decimals) / 10 ** decimals).toFixed(decimals)} %`;
}

function formatFrequency(times: number): string {
  const often = Number(times.toFixed(1));
  if (often > 1) return `${often} times a year`;
  const years = Number((1 / times).toPrecision(2));
  return years > 1 ? `once in ${years < 1000 ? years : formatNumber(years)} years` : 'once a year';
}

function kindsIn({ faults }: DowntimeContribution): readonly Fault['kind'][] {
  return faults.map(({ kind }) => kind).sort();
}

function totalDowntime(parts: readonly { readonly downtime_ms: number }[]): number {
  return sumBy(parts, ({ downtime_ms }) => downtime_ms);
}

/** Returns `a node`, `two nodes` or `a disk and a node`. */
function formatKinds(kinds: readonly Fault['kind'][]): string {
  const [kind, other] = kinds;
  if (!kind) return 'does not start';
  return kind === other ? `two ${elementKinds[kind].plural}` : formatList(kinds.map(withArticle));
}

/** A cause stands for one kind of failure: all nodes, or all pairs of a node and a disk. */
interface CauseOfKind extends DowntimeCause {
  readonly kinds: string;
}

/** Returns the causes of the average downtime of some subjects, the largest first. */
function causesOf(subjects: readonly ExpectedDowntime[]): readonly CauseOfKind[] {
  const contributions = subjects.flatMap((subject) => subject.contributions);
  const byKinds = groupBy(contributions, (contribution) => kindsIn(contribution).join());
  const causes = [...byKinds.values()].map((alike) => {
    const kinds = formatKinds(kindsIn(alike[0]));
    const downtime_ms = totalDowntime(alike) / subjects.length;
    const times = sumBy(alike, (contribution) => contribution.times) / subjects.length;
    return {
      kinds,
      name: onlyElement(alike) ?? kinds,
      frequency: alike[0].faults.length > 0 ? formatFrequency(times) : '',
      down: formatDowntime(downtime_ms),
      downtime_ms,
    };
  });
  return causes.sort((left, right) => right.downtime_ms - left.downtime_ms);
}

/** Joins the small causes into one. */
function withOtherFailures(causes: readonly DowntimeCause[]): readonly DowntimeCause[] {
  const least_ms = minCauseShare * totalDowntime(causes);
  const named = causes.slice(0, maxShown.causes).filter(({ downtime_ms }) => downtime_ms >= least_ms);
  const rest_ms = totalDowntime(causes.slice(named.length));
  if (rest_ms <= least_ms) return named;
  return [...named, { name: 'other failures', frequency: '', down: formatDowntime(rest_ms), downtime_ms: rest_ms }];
}

/** Returns the name of the only element behind the causes of a row. Nodes take each other's place, so they are not named. */
function onlyElement(causes: readonly DowntimeContribution[]): string | undefined {
  const [fault, second] = causes[0]?.faults ?? [];
  const isOnly = distinct(causes.map(({ faults }) => faultsKey(faults))).length === 1;
  return fault && !second && isOnly && fault.kind !== 'node' ? formatFailed(fault) : undefined;
}

function nounOf(subjects: readonly Subject[]): string {
  const [kind, other] = distinct(subjects.map((one) => one.kind));
  if (kind === 'application') return 'applications';
  return other ? 'services' : kind === 'virtual_machine' ? 'VMs' : kind === 'group' ? 'roles' : 'services';
}

/** Returns a row for the subjects with the same figures, the longest downtime first. */
function downtimeRows(all: readonly ExpectedDowntime[]): readonly DowntimeRow[] {
  const figures = all
    .toSorted((one, other) => other.downtime_ms - one.downtime_ms)
    .map((expected) => ({
      expected,
      down: formatDowntime(expected.downtime_ms),
      available: formatAvailability(expected.downtime_ms),
      mainCause: causesOf([expected])[0],
    }));
  const alike = groupBy(figures, ({ down, available, mainCause }) =>
    [down, available, mainCause?.kinds, mainCause?.frequency].join(),
  );
  return [...alike.values()].map((some, index) => {
    const [{ down, available }] = some;
    const members = some.map(({ expected }) => expected);
    const names = members.map(({ subject }) => subject.name);
    const count = formatNumber(some.length);
    const noun = nounOf(members.map(({ subject }) => subject));
    const isCounted = some.length > maxShown.names && index === alike.size - 1;
    const counted = index === 0 ? `All ${count} ${noun}` : `${count} other ${noun}`;
    return {
      name: isCounted ? counted : formatSome(names, maxShown.names),
      members: formatSome(names, maxShown.tooltip),
      down,
      available,
      causes: withOtherFailures(causesOf(members)),
    };
  });
}

/** Returns a list of points as the beginning of a sentence. A name keeps its spelling. */
function beginning([first]: Availability['notCounted'], list: string): string {
  return first && formatFailed(first.fault) !== first.fault.name ? capitalised(list) : list;
}

/** Says what stays down without the single points of failure that have no rate. */
function describeUncounted(cluster: Cluster, { notCounted }: Availability): string | undefined {
  const [first, second] = notCounted;
  if (!first) return undefined;
  const all = servicesOf(cluster);
  const down = distinct(notCounted.flatMap((one) => one.down)).flatMap((position) => all[position] ?? []);
  const losses = notCounted
    .flatMap(({ roleLosses }) => roleLosses)
    .flatMap((loss) => present(all[loss.position]).map((service) => ({ ...loss, service })));
  const applications = distinct(notCounted.flatMap((point) => point.applications));
  const ofApplications = `${formatSome(applications)} ${applications.length === 1 ? 'stays' : 'stay'} down`;
  const who =
    down.length === 0
      ? ofApplications
      : describeDown(down, partialLossesAmong(losses), (some) => formatServices(some, all.length));
  if (second) return `They have no failure rate, and ${who} without them.`;
  return `${beginning(notCounted, formatFailed(first.fault))} has no failure rate, and ${who} without it.`;
}

/** Returns the headline of an estimate, from the subject that is down longest, and the sentence below it. */
function describeEstimate(cluster: Cluster, availability: Availability): VerdictWords {
  const { subjects, rated, notCounted } = availability;
  const longest_ms = subjects.reduce((longest, { downtime_ms }) => Math.max(longest, downtime_ms), 0);
  if (subjects.length === 0) return describeNothingToLose(cluster);
  const never = neverAvailable(availability);
  if (never.length > 0) return { headline: describeState('atRest', formatSome(never), never.length), sentence: '' };
  const points = formatSome(
    notCounted.map(({ fault }) => formatFailed(fault)),
    maxShown.points,
  );
  if (rated.length === 0) {
    const are = notCounted.length === 1 ? 'is a single point' : 'are single points';
    const detail = paragraph(
      'Nothing has a failure rate yet.',
      points !== '' && `${beginning(notCounted, points)} ${are} of failure.`,
    );
    return { headline: 'The downtime is not known', sentence: detail };
  }
  const open = untestedRatedFaults(availability).map(formatFailed);
  const figure = longest_ms === 0 ? 'No downtime is expected' : `Down about ${formatDowntime(longest_ms)} a year`;
  const gap = points ? `, not counting ${points}` : open.length > 0 ? ', as far as it is tested' : '';
  const detail = paragraph(
    describeUncounted(cluster, availability),
    open.length > 0 && `The loss of ${formatSome(open)} is not tested.`,
  );
  return {
    headline: figure + gap,
    sentence: detail || `An estimate from the failure rates of ${formatByKind(rated)}.`,
  };
}

export function availabilityVerdict(
  cluster: Cluster,
  availability: Availability,
  questions: readonly QuestionView[] = [],
): StatedVerdict {
  return { ...verdictForAvailability(cluster, availability, questions), ...describeEstimate(cluster, availability) };
}

/** Returns `3 nodes and storage SAN`. */
function formatByKind(faults: readonly Fault[]): string {
  return formatList(
    [...groupBy(faults, ({ kind }) => kind)].map(([kind, all]) =>
      all.length === 1 ? formatFault(all[0]) : formatCount(all.length, kind, elementKinds[kind].plural),
    ),
  );
}

/** Lists what an estimate assumes. */
function estimateAssumptions(cluster: Cluster, availability: Availability): readonly Assumption[] {
  const { subjects, rated, withoutMttr, unrated, untested, dataAtRisk } = availability;
  if (rated.length === 0) return [];
  const waits = subjects.some(({ contributions }) => contributions.some((one) => one.needsAdministrator));
  const loss = dataAtRisk.length > 0 ? `, and accepts that ${formatSome(dataAtRisk)} may lose data` : '';
  const destructive = rated.filter((fault) => destroysData(cluster, fault));
  const sentences = [
    'Failures are independent, and at most two exist at the same time.',
    destructive.length > 0 &&
      `No data is lost with ${formatByKind(destructive)}: it is back after the repair, without a restore.`,
    waits && `An administrator has done the manual steps after ${formatDuration(reactionTimeOf(cluster))}${loss}.`,
    withoutMttr.length > 0 &&
      `Without a stated repair time (mttr), a repair of ${formatByKind(withoutMttr)} takes ${formatDuration(mttr_ms)}.`,
    ...ratedFaults(cluster, rated).map(
      ({ fault, mttr_ms: taken_ms }) =>
        taken_ms > (elementToRate(cluster, fault)?.values.mttr ?? Infinity) &&
        `${capitalised(formatFault(fault))} is back after ${formatDuration(taken_ms)}, the longest mttr of what is in it.`,
    ),
    unrated.length > 0 && `Without mtbf, ${formatByKind(unrated)} never ${unrated.length === 1 ? 'fails' : 'fail'}.`,
  ];
  return [
    ...sentences.flatMap((text) => (text === false ? [] : assumed(text))),
    ...skippedKinds(availability.skipped, 'they were not asked for'),
    ...designAssumptions(cluster, distinct(rated.map(({ kind }) => kind))),
    ...untestedFailures(untested),
  ];
}

/** Returns the rates to ask for, one for each kind: those of the single points of failure, and of the nodes. */
function missingRates(cluster: Cluster, { notCounted, unrated }: Availability): readonly MissingRate[] {
  const faults = [
    ...unrated.filter(({ kind }) => kind === 'node'),
    ...notCounted.map(({ fault }) => fault).filter((fault) => fault.kind !== 'node' && elementToRate(cluster, fault)),
  ];
  return [...groupBy(faults, ({ kind }) => kind)].map(([kind, some]) => {
    const names = some.length > maxShown.names ? formatByKind(some) : formatList(some.map(({ name }) => name));
    return {
      kind,
      keys: some.map(({ key }) => key),
      name: some.length > 1 ? `Each of ${names}` : names,
      examples: kind === 'node' ? { mtbf: '2 years', mttr: '4 hours' } : { mtbf: '10 years', mttr: '1 day' },
    };
  });
}

/** Returns everything that the page and the command say about an estimate. */
export function availabilityView(
  cluster: Cluster,
  availability: Availability,
  questions: readonly QuestionView[] = [],
): AvailabilityView {
  const { subjects, rated } = availability;
  const tables =
    rated.length === 0
      ? []
      : [...groupBy(subjects, ({ subject }) => subject.kind === 'application').values()].map(downtimeRows);
  return {
    verdict: verdictView(availabilityVerdict(cluster, availability, questions)),
    questions,
    missing: subjects.length === 0 ? [] : missingRates(cluster, availability),
    rows: tables.flatMap((rows) => rows.slice(0, maxShown.rows)),
    note: tables.some((rows) => rows.length > maxShown.rows) ? 'The others are down for less time.' : '',
    assumptions: subjects.length === 0 ? [] : estimateAssumptions(cluster, availability),
  };
}

/** Returns `a node, once in 1.8 years`. */
export function formatMainCause([cause]: readonly DowntimeCause[]): string {
  if (!cause) return '';
  return cause.frequency === '' ? cause.name : `${cause.name}, ${cause.frequency}`;
}

function downtimeTable(rows: readonly DowntimeRow[]): Part {
  return table(
    rows.map(({ name, down, available, causes }) => [name, down, available, formatMainCause(causes)]),
    { head: ['A year', 'Down', 'Available', 'Mostly because of'], numbers: [1, 2], indent: 0 },
  );
}

/** Formats an estimate for a terminal. */
export function availabilityText(
  verdict: StatedVerdict,
  { questions = [], missing, rows, note, assumptions }: AvailabilityView,
): Printout {
  const kinds = formatList(missing.map(({ kind }) => kind));
  const example = missing[0]?.kind === 'node' ? 'mtbf = 730d  mttr = 4h' : 'mtbf = 3650d  mttr = 1d';
  return [
    ...verdictLines(verdict),
    ...(kinds ? [`Add rates to the ${kinds} blocks, such as ${example}.`] : []),
    ...questionLines(questions),
    ...(rows.length > 0 ? ['', downtimeTable(rows)] : []),
    ...(note ? [note] : []),
    ...otherDoubtLines(verdict),
    ...assumptionLines(assumptions),
  ];
}
