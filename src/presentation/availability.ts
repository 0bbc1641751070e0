/** Expected downtime and cut sets as text. */
import {
  availabilityAssumptions,
  type Availability,
  type DowntimeContribution,
  type ExpectedDowntime,
} from '../analysis/availability/availability';
import type { CutSets } from '../analysis/availability/cut-sets';
import { possibleFaults, type Fault } from '../analysis/failures/faults';
import { noOutage } from '../analysis/failures/outcome';
import { describeState } from '../analysis/failures/wording';
import type { Cluster } from '../model/cluster';
import { formatDuration, formatRounded } from '../model/duration';
import { elementKinds, type FaultKind } from '../model/kinds';
import type { Assumption } from '../protocol/assumptions';
import { groupBy } from '../util/arrays';
import { capitalised, formatCount, formatList } from '../util/text';
import {
  assumed,
  assumptionLines,
  designAssumptions,
  redundantData,
  untestedFailures,
  wholeNetworks,
} from './assumptions';
import { designVerdict } from './tolerance/design-verdict';
import { describeChecked } from './tolerance/verdict';
import { formatFault } from './verdict';

const { year_ms, administrator_ms, mttr_ms } = availabilityAssumptions;

/** Causes listed for each subject; `--format json` lists all. */
const maxCauses = 5;

/** Returns an expected downtime. An estimate has no fractions of a second. */
export function formatDowntime(ms: number): string {
  return ms > 0 && ms < 1000 ? 'less than 1 s' : formatRounded(Math.round(ms / 1000) * 1000);
}

/** Returns the share of a year without downtime, rounded down, so that only no downtime is `100 %`. */
function formatAvailability(downtime_ms: number): string {
  return `${Math.floor((1 - downtime_ms / year_ms) * 1_000_000) / 10_000} %`;
}

/** Returns the headline and the sentence of an estimate, from the subject that is down longest. */
export function availabilityVerdict({ subject, downtime_ms }: ExpectedDowntime): {
  readonly title: string;
  readonly detail: string;
} {
  if (downtime_ms === 0)
    return { title: 'No downtime is expected', detail: 'No element with a failure rate takes a role down.' };
  return {
    title: `Estimated availability: ${formatAvailability(downtime_ms)}`,
    detail: `${subject.name} is down longest: ${formatDowntime(downtime_ms)} a year, from the elements that have an mtbf.`,
  };
}

/** Lists what an estimate assumes. Elements without `mtbf` are counted by their kind. */
export function estimateAssumptions(
  cluster: Cluster,
  { unrated, ratedKinds, untested }: Pick<Availability, 'unrated' | 'ratedKinds' | 'untested'>,
): readonly Assumption[] {
  const names = [...groupBy(unrated, ({ kind }) => kind)].map(([kind, all]) =>
    all.length === 1 ? formatFault(all[0]) : formatCount(all.length, kind, elementKinds[kind].plural),
  );
  const verb = unrated.length === 1 ? 'has no mtbf, so it counts' : 'have no mtbf, so they count';
  return [
    assumed('Failures are independent, and at most two exist at the same time.'),
    assumed(`A repair takes ${formatDuration(mttr_ms)} where no mttr is set.`),
    ...designAssumptions(cluster, ratedKinds),
    ...untestedFailures(untested),
    ...(unrated.length > 0 ? [assumed(`${capitalised(formatList(names))} ${verb} as never failing.`)] : []),
  ];
}

function formatFrequency(times: number): string {
  const often = Number(times.toFixed(1));
  if (often > 1) return `${often} times a year`;
  const years = Number((1 / times).toPrecision(2));
  return years > 1 ? `once in ${years} years` : 'once a year';
}

/**
 * Describes one cause of downtime: its total in a year, its faults, how often they happen, and how long each outage
 * lasts.
 */
export function describeContribution({ faults, downtime_ms, times, needsAdministrator }: DowntimeContribution): string {
  if (faults.length === 0) return `${formatDowntime(downtime_ms)} from the start: it does not come online`;
  const wait = needsAdministrator
    ? `, with an assumed ${formatDuration(administrator_ms)} until an administrator starts it`
    : '';
  return `${formatDowntime(downtime_ms)} from ${formatList(faults.map(formatFault))} (${formatFrequency(times)}, ${formatDowntime(downtime_ms / times)} each${wait})`;
}

/** Describes the causes of a downtime that add a second or more to it. */
export function describeCauses({ contributions }: ExpectedDowntime): readonly string[] {
  return contributions.filter(({ downtime_ms }) => downtime_ms >= 1000).map(describeContribution);
}

function downtimeLines(downtime: ExpectedDowntime): readonly string[] {
  const { subject, downtime_ms } = downtime;
  if (downtime_ms === 0) return [`${subject.name}: no downtime`];
  const causes = describeCauses(downtime);
  const rest = causes.length - maxCauses;
  return [
    `${subject.name}: ${formatAvailability(downtime_ms)}, down ${formatDowntime(downtime_ms)} a year`,
    ...causes.slice(0, maxCauses).map((cause) => `  ${cause}`),
    ...(rest > 0 ? [`  … and ${rest} more. --format json lists all.`] : []),
  ];
}

/** Formats expected downtimes, the longest first. Without any `mtbf` there is nothing to estimate. */
export function availabilityText(cluster: Cluster, availability: Availability): string {
  const subjects = availability.subjects.toSorted((one, other) => other.downtime_ms - one.downtime_ms);
  const [worst] = subjects;
  if (!worst) return 'The design runs no virtual machine or role.\n';
  if (availability.rated === 0) {
    const down = subjects.filter(({ downtime_ms }) => downtime_ms > 0);
    const advice = 'Add for example mtbf = 500d  mttr = 4h to the node blocks.';
    return [`No element has mtbf, so no failure can be estimated. ${advice}`, ...down.flatMap(downtimeLines), ''].join(
      '\n',
    );
  }
  const { title, detail } = availabilityVerdict(worst);
  const assumptions = assumptionLines(estimateAssumptions(cluster, availability));
  return [`${title}.`, detail, '', ...subjects.flatMap(downtimeLines), ...assumptions, ''].join('\n');
}

/** Formats the verdict on one element, and its cut sets, one on each line. */
export function cutSetsText(
  cluster: Cluster,
  { of, order, sets, checked, untested }: CutSets,
  kinds: readonly FaultKind[],
): string {
  if (sets[0]?.length === 0) return `${describeState('atRest', of.name, 1)}.\n`;
  const faults = possibleFaults(cluster, kinds);
  if (faults.length === 0) return `The design has no ${formatList(kinds, 'or')} that can fail.\n`;
  const fatal = sets.map((set) => ({ ...noOutage, faults: set }));
  const { predicate } = designVerdict(cluster, { faults, failures: order, fatal, untested, unprotected: [] });
  const lines = sets.map((set) => `  ${formatList(set.map(({ kind, name }) => `${kind} ${name}`))}`);
  const alone = sets.flatMap((set): readonly Fault[] => (set.length === 1 ? set : []));
  return [
    `${of.name} ${predicate}.`,
    ...(lines.length > 0 ? ['', 'It stays down after the loss of:', ...lines, ''] : []),
    `${describeChecked(checked, order, faults)}.`,
    ...assumptionLines([
      ...designAssumptions(cluster, kinds),
      ...redundantData(cluster, alone),
      ...wholeNetworks(cluster, alone),
      ...untestedFailures(untested),
    ]),
    '',
  ].join('\n');
}
