/** Failures in the report of a design: the sentences of its summary, what was tested, the longest failover and the single points of failure. */
import { describeReason } from '../../analysis/failures/losses';
import {
  isAnyApplicationDown,
  allDown,
  isUntested,
  longestInterruption,
  worstFirst,
  worstOutcome,
  type Outcome,
} from '../../analysis/failures/outcome';
import { exemptServices } from '../../analysis/failures/services';
import {
  describeApplications,
  afterSettling,
  describeServices,
  describeStepsAndData,
  formatServiceNames,
  outcomeCell,
  outcomeHeadline,
  serviceNoun,
} from '../../analysis/failures/wording';
import { isAcceptedPoint } from '../../analysis/rules/design/single-point-of-failure';
import type { NodeLoss, ReportedFailures } from '../../analysis/tolerance/report';
import { singlePointsAmong, type SingleFault } from '../../analysis/tolerance/single-faults';
import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import { formatRounded } from '../../model/duration';
import { distinct } from '../../util/arrays';
import { capitalised, formatCount, formatList, formatNumber, pluralOf } from '../../util/text';
import { outageSteps } from '../outage-steps';
import { isFaultAssumed, markAssumed } from '../report/assumed';
import type { ReportSection } from '../report/document';
import { formatFault, formatNumberRange } from '../verdict';
import { applicationFaultRows, describeStillDown } from './single-faults';

/** With more nodes, their failures share a row. */
const maxNodeRows = 8;

/** Single points of failure on the first page. */
const maxPoints = 3;

/** Maximum number of services to name in a cell. */
const maxNames = 12;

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

function describeOneNode({ nodes }: ReportedFailures, worst: Outcome): string {
  if (worst.down.length > 0) return `${outcomeHeadline(worst)}.`;
  const when = `When one of the ${nodes.length} nodes fails`;
  const slowest = nodes.reduce((one, other) => (longestInterruption(other) > longestInterruption(one) ? other : one));
  const longest = longestInterruption(slowest);
  const others = nodes.some(({ unprotected }) => unprotected.length > 0) ? 'protected ' : '';
  if (longest === 0) return `${when}, no ${others}role is interrupted.`;
  const waited = waitIn(slowest);
  const wait = waited > 0 ? `, including ${formatRounded(waited)} in which Windows waits for the node to return` : '';
  const noun = serviceNoun(nodes.flatMap(({ interrupted }) => interrupted.map(({ service }) => service)));
  const preempted = distinct(nodes.flatMap((one) => one.preempted));
  if (preempted.length > 0)
    return `${when}, all ${others}${noun}s come back, and the longest outage lasts ${formatRounded(longest)}${wait}. That can also affect the other nodes, where ${describeServices('preempted', preempted, 2)}.`;
  return `${when}, its ${others}${noun}s are back on the others after about ${formatRounded(longest)}${wait}.`;
}

function describeTwoNodes(cluster: Cluster, { pairs }: ReportedFailures): readonly string[] {
  const [first] = pairs?.counterexamples ?? [];
  if (first) return [`Two nodes at once are too many. ${outcomeHeadline(first)}.`];
  if (!pairs) return [];
  if (!pairs.isComplete) return ['Not every pair of nodes was tested, because the design is too large for that here.'];
  const protectedOnly = exemptServices(cluster).length > 0 ? ' of a protected role' : '';
  return [`With today’s load, any two nodes can fail at once without a lasting outage${protectedOnly}.`];
}

/** Names the single points of failure, the worst first, for the first page. */
export function describeSinglePoints(cluster: Cluster, { results, atRest }: ReportedFailures): string {
  const points = singlePointsAmong(cluster, results).toSorted(worstFirst);
  if (points.length === 0) return results.length === 0 || atRest.down.length > 0 ? '' : 'None of the failures tested.';
  const named = points
    .slice(0, maxPoints)
    .map(
      (one) =>
        `${markAssumed(capitalised(formatFault(one.fault)), isFaultAssumed(cluster, one.fault))}: ${outcomeCell(one)}.`,
    );
  const more = points.length - named.length;
  return [...named, ...(more > 0 ? [`${formatCount(more, 'more is', 'more are')} listed below.`] : [])].join(' ');
}

/** Returns the sentences that follow the verdict. If a service is down even without a failure, they only say why. */
export function describeFailures(cluster: Cluster, failures: ReportedFailures): readonly string[] {
  if (failures.atRest.down.length > 0) return [`${outcomeHeadline(failures.atRest)}.`];
  const worst = worstOutcome(failures.nodes);
  if (!worst) return [];
  return [describeOneNode(failures, worst), ...describeTwoNodes(cluster, failures)];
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

function testRow(name: string, results: readonly SingleFault[], failures: ReportedFailures): readonly string[] {
  const worst = worstOutcome(results);
  const affected = formatNumberRange(results.map((one) => allDown(one).length + one.interrupted.length));
  if (!worst) return [];
  const isAffected = allDown(worst).length + worst.interrupted.length > 0;
  const cause = isUntested(worst) ? 'see Assumptions' : isAffected ? describeCause(worst, failures) : '';
  const which = results.some((one) => worstFirst(worst, one) !== 0) ? `worst is ${worst.fault.name}: ` : '';
  const why = [which + cause, describeStillDown(worst)].filter(Boolean).join('; ');
  return [name, isUntested(worst) ? '' : affected, outcomeCell(worst), why];
}

function pairRows({ pairs }: ReportedFailures): readonly (readonly string[])[] {
  const [first] = pairs?.counterexamples ?? [];
  if (first) {
    const names = formatList(first.faults.map(({ name }) => name));
    return [[`two nodes at once, such as ${names}`, '', outcomeCell(first), describeReason(first.lost)]];
  }
  return pairs?.isComplete ? [['any two nodes at once', '', 'no lasting outage', '']] : [];
}

/** Returns the section *What was tested*. Nodes, switches and servers have a row each while there are few; other kinds share one. */
export function testsSection(cluster: Cluster, failures: ReportedFailures): ReportSection {
  const { results, isBalanced } = failures;
  const row = (name: string, own: readonly SingleFault[]): readonly string[] =>
    testRow(
      markAssumed(
        name,
        own.every(({ fault }) => isFaultAssumed(cluster, fault)),
      ),
      own,
      failures,
    );
  const rows = [...new Set(results.map(({ fault }) => fault.kind))].flatMap((kind) => {
    const own = results.filter(({ fault }) => fault.kind === kind);
    const isFew = own.length <= maxNodeRows && (kind === 'node' || kind === 'switch' || kind === 'server');
    const isSplit = own.length === 1 || isFew || own.some(isUntested);
    return isSplit
      ? own.map((one) => row(kind === 'storage' ? formatFault(one.fault) : `${kind} ${one.fault.name}`, [one]))
      : [row(`any one of ${own.length} ${pluralOf(kind)}`, own)];
  });
  const starts = isBalanced ? ' and from the one that the load balancer settles on' : '';
  const ofApplications = [...applicationFaultRows(cluster, failures)].flatMap(([name, own]) =>
    own.map(({ label, text }) => [name, label, text]),
  );
  return {
    title: 'What was tested',
    lead: `Each failure was simulated from the placement today${starts}, until nothing more changed.`,
    tables: [
      ...(ofApplications.length > 0
        ? [{ head: ['Application', 'Failure', 'Outcome'], numbers: [], rows: ofApplications }]
        : []),
      {
        head: ['Failure', 'Roles affected', 'Outcome', 'Why'],
        numbers: [1],
        rows: [...rows, ...pairRows(failures)],
      },
    ],
    list: [],
  };
}

/** Returns the section *Longest failover*, if the loss of a node interrupts anything. */
export function longestFailoverSections({ longest, nodes }: ReportedFailures): readonly ReportSection[] {
  if (!longest) return [];
  const { run, interrupted, faults } = longest;
  const outage_ms = longestInterruption(longest);
  const { kind, name = '' } = interrupted.find((one) => one.outage_ms === outage_ms)?.service ?? {};
  const outage = run.outages.findLast(({ subject }) => subject.kind === kind && subject.name === name);
  const loss = nodes.find(({ fault }) => fault === faults[0]);
  if (!outage || !loss) return [];
  const rows = outageSteps(run, outage).map(({ after_ms, text }) => [formatRounded(after_ms), text]);
  const wait = 'Windows waits for the node to return, because it may only have lost its network.';
  const late = isLongestPreempted(loss)
    ? ` It is stopped to free memory for another role, ${formatRounded(outage.from_ms - (loss.actions[0]?.time_ms ?? 0))} after the failure. The times count from then.`
    : '';
  return [
    {
      title: 'Longest failover',
      lead: `Why ${name} is out of service for ${formatRounded(outage_ms)} after the loss of ${loss.fault.name}.${late}`,
      tables: [{ head: ['After', 'Event'], numbers: [], rows }],
      list: waitIn(loss) > 0 ? [wait] : [],
    },
  ];
}

/** Returns the section *Single points of failure*, if there are any. */
export function singlePointsSections(design: Design, failures: ReportedFailures): readonly ReportSection[] {
  const { cluster } = design;
  const points = singlePointsAmong(cluster, failures.results);
  const rows = points.map((one) => [
    markAssumed(one.fault.name, isFaultAssumed(cluster, one.fault)) +
      (isAcceptedPoint(design, one.fault) ? ' (accepted)' : ''),
    one.fault.kind,
    formatNumber(allDown(one).length),
    (isAnyApplicationDown(one) ? `${describeApplications(one.applications, maxNames)}. Roles: ` : '') +
      (formatServiceNames(allDown(one), maxNames) || 'none'),
    (allDown(one).length > 0 ? describeCause(one, failures) : 'an application needs it') +
      describeStepsAndData(one, '; '),
  ]);
  const table = { head: ['Element', 'Kind', 'Down', 'Which', 'Why'], numbers: [2], rows };
  return rows.length > 0 ? [{ title: 'Single points of failure', lead: '', tables: [table], list: [] }] : [];
}
