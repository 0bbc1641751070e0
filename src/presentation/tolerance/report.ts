/** Failures in the report of a design: what each does, and what brings its services back. */
import { describeReason } from '../../analysis/failures/losses';
import { allDown, isUntested, longestInterruption, worstFirst, worstOutcome } from '../../analysis/failures/outcome';
import { afterSettling, describeServices, outcomeCell, outcomeRow } from '../../analysis/failures/wording';
import { isAcceptedPoint } from '../../analysis/rules/design/single-point-of-failure';
import type { NodeLoss, ReportedFailures } from '../../analysis/tolerance/report';
import { partsOfPoints, singlePointsAmong, type SingleFault } from '../../analysis/tolerance/single-faults';
import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import { formatRounded } from '../../model/duration';
import { groupBy } from '../../util/arrays';
import { capitalised, formatList, formatNumber, pluralOf } from '../../util/text';
import { isFaultAssumed, markAssumed } from '../report/assumed';
import { reportSection, type ReportSection, type ReportTable } from '../report/document';
import { describeWayBack, type ReportedRecovery } from '../report/recovery';
import { formatFault } from '../verdict';
import { describeStillDown } from './single-faults';

/** More failures of one kind share a row. */
const maxRowsOfKind = 8;

/** Checks whether the longest interruption is that of a service on another node, which was stopped to free memory. */
function isLongestPreempted(result: SingleFault): boolean {
  const longest = longestInterruption(result);
  const slowest = result.interrupted.find(({ outage_ms }) => outage_ms === longest);
  return slowest !== undefined && result.preempted.includes(slowest.service);
}

/** Returns the resiliency period if it is a part of the longest interruption, else 0. */
function waitIn(loss: NodeLoss | undefined): number {
  return loss && loss.waited_ms <= longestInterruption(loss) && !isLongestPreempted(loss) ? loss.waited_ms : 0;
}

/** Says why services stay down after a fault, or why their outage lasts so long. */
function describeCause(result: SingleFault, { nodes }: ReportedFailures): string {
  const { fault, isAfterSettling, lost, unprotected, preempted } = result;
  const waited_ms = waitIn(nodes.find((one) => one.fault === fault));
  const when = isAfterSettling ? ` (${afterSettling})` : '';
  if (lost[0]) return describeReason(lost) + when;
  if (unprotected.length > 0) return 'stays down with its own node';
  if (isLongestPreempted(result)) return describeServices('preempted', preempted, 2) + when;
  if (fault.kind === 'storage' || fault.kind === 'disk') return `waits for its storage, then comes back${when}`;
  const wait = waited_ms > 0 ? `waits ${formatRounded(waited_ms)} for the node, then ` : '';
  return `${wait}starts elsewhere${preempted.length > 0 ? `; ${describeServices('preempted', preempted, 2)}` : ''}${when}`;
}

/** Failures of one kind that share a row, with the worst of them. */
interface FailureRow {
  readonly name: string;
  readonly results: readonly SingleFault[];
  readonly worst: SingleFault;
}

function failureRow(cluster: Cluster, results: readonly [SingleFault, ...SingleFault[]], total: number): FailureRow {
  const [{ fault }] = results;
  const several = `${results.length === total ? 'any one' : 'one'} of ${formatNumber(results.length)} ${pluralOf(fault.kind)}`;
  const name = results.length > 1 ? several : formatFault(fault);
  const isAssumed = results.every((one) => isFaultAssumed(cluster, one.fault));
  return { name: markAssumed(capitalised(name), isAssumed), results, worst: worstOutcome(results) };
}

function describeWhy({ results, worst }: FailureRow, failures: ReportedFailures): string {
  const isAffected = allDown(worst).length + worst.interrupted.length > 0;
  const cause = isUntested(worst) ? 'see Assumptions' : isAffected ? describeCause(worst, failures) : '';
  const which = results.some((one) => worstFirst(worst, one) !== 0) ? `worst is ${worst.fault.name}: ` : '';
  return [which + cause, describeStillDown(worst)].filter(Boolean).join('; ');
}

function pairRows({ pairs }: ReportedFailures): readonly (readonly string[])[] {
  const [first] = pairs?.counterexamples ?? [];
  if (first) {
    const names = formatList(first.faults.map(({ name }) => name));
    return [['Two nodes at once', `such as ${names}`, capitalised(outcomeCell(first)), describeReason(first.lost), '']];
  }
  return pairs?.isComplete ? [['Any two nodes at once', '', 'No lasting outage', '', '']] : [];
}

/** Each row has the failure and its detail, the outcome and its reason, and the way back. */
function failureTable(rows: readonly (readonly string[])[]): ReportTable {
  return {
    head: ['Failure', 'What happens', 'What brings it back'],
    numbers: [],
    rows: rows.map(([name = '', , outcome = '', , wayBack = '']) => [name, outcome, wayBack]),
    details: rows.map(([, remark = '', , why = '']) => [remark, why]),
  };
}

/** Returns the table of the first page for a design without targets: the worst failure of each kind. */
export function worstFailuresTable(cluster: Cluster, { results }: ReportedFailures, recovery: ReportedRecovery) {
  const parts = partsOfPoints(cluster, results);
  const kinds = groupBy(results, ({ fault }) => fault.kind);
  const rows = [...kinds.values()]
    .filter((own) => !own.every(({ fault }) => fault.kind === 'disk' && parts.has(fault)))
    .map((own) => failureRow(cluster, own, own.length))
    .map(({ name, results: own, worst }) => {
      const which = own.some((one) => worstFirst(worst, one) !== 0) ? `worst is ${worst.fault.name}` : '';
      return [name, which, outcomeRow(worst), describeStillDown(worst), describeWayBack(cluster, worst, recovery)];
    });
  return failureTable(rows);
}

/** Returns the section *What each failure does*. Failures of one kind share a row, unless a few of them keep something down. */
export function failuresSection(design: Design, failures: ReportedFailures, recovery: ReportedRecovery): ReportSection {
  const { cluster } = design;
  const { results, isBalanced } = failures;
  const points = new Set(singlePointsAmong(cluster, results).map(({ fault }) => fault));
  const remarkOf = ({ fault }: SingleFault): string =>
    points.has(fault) ? `single point of failure${isAcceptedPoint(design, fault) ? ', accepted' : ''}` : '';
  const rows = [...groupBy(results, ({ fault }) => fault.kind)].flatMap(([kind, ofKind]) =>
    [...groupBy(ofKind, (one) => [remarkOf(one), isUntested(one)].join()).values()].flatMap((alike) => {
      const [first] = alike;
      const isSplit = alike.length <= maxRowsOfKind && (kind === 'node' || kind === 'site' || points.has(first.fault));
      return (isSplit ? alike.map((one) => [one] as const) : [alike]).map((own) => {
        const row = failureRow(cluster, own, ofKind.length);
        const { name, worst } = row;
        const wayBack = describeWayBack(cluster, worst, recovery);
        return [name, remarkOf(worst), outcomeRow(worst), describeWhy(row, failures), wayBack];
      });
    }),
  );
  const starts = isBalanced ? ' and from the one that the load balancer settles on' : '';
  return reportSection('What each failure does', {
    lead: `Each failure was simulated from today’s placement${starts}. The second column says what happens if nobody acts.`,
    tables: [failureTable([...rows, ...pairRows(failures)])],
  });
}
