/** The verdicts at the top of the side bar, each in a few words. They use the results behind the pages that they open. */

import type { Fault } from '../../analysis/failures/faults';
import { exemptServices, servicesOf } from '../../analysis/failures/services';
import { singlePointsAmong, type SingleFault, type SingleFaults } from '../../analysis/tolerance/single-faults';
import { ids } from '../../diagram/ids';
import type { Finding } from '../../language/declaration';
import type { Cluster } from '../../model/cluster';
import type { PageVerdictView } from '../../protocol/interchange';
import type { SideBarRow, VerdictRow } from '../../protocol/side-bar';
import { formatCount, formatList, formatSome } from '../../util/text';
import { nodeVerdict } from '../tolerance/single-faults';
import { pluralOfKind } from '../tolerance/verdict';
import { describeWhyUntested, formatServiceCount } from '../verdict';

const titles = { tolerance: 'Node failures', singlePoints: 'Single points of failure', capacity: 'Capacity' } as const;

export type VerdictName = keyof typeof titles;

const marks = {
  good: { tone: 'good', icon: 'pass' },
  info: { tone: 'info', icon: 'info' },
  warning: { tone: 'warning', icon: 'warning' },
  bad: { tone: 'bad', icon: 'error' },
  open: { tone: 'off', icon: 'circle-large-outline' },
  working: { tone: 'off', icon: 'loading~spin' },
} as const;

function verdictRow(name: VerdictName, mark: keyof typeof marks, label: string, description = ''): VerdictRow {
  return { key: name, page: name, ...marks[mark], label, description };
}

export function calculatingVerdict(name: VerdictName): VerdictRow {
  return verdictRow(name, 'working', titles[name], 'calculating…');
}

/** `reason` is a sentence. */
export function skippedVerdict(name: VerdictName, reason: string): VerdictRow {
  return { ...verdictRow(name, 'open', titles[name], 'not calculated'), detail: reason };
}

/** Replaces all verdicts while the design cannot be simulated. */
export function blockedVerdict(problem: string): VerdictRow {
  return { key: 'tolerance', page: 'problems', ...marks.bad, label: 'No verdicts', description: problem };
}

function nodeFailureVerdict(cluster: Cluster, found: SingleFaults): VerdictRow {
  const { survives, text } = nodeVerdict(cluster, found, 'VM');
  const row = (mark: keyof typeof marks, label: string, description?: string): VerdictRow => ({
    ...verdictRow('tolerance', mark, label, description),
    detail: `The cluster ${text}.`,
  });
  if (found.skipped.includes('node')) return skippedVerdict('tolerance', 'The design has too many nodes.');
  if (found.lostAtRest.length > 0) {
    const services = found.lostAtRest.map(({ service }) => service);
    return row('bad', `${formatServiceCount(services, 'VM')} cannot run`, formatSome(services.map(({ name }) => name)));
  }
  if (cluster.nodes.all.length === 0) return row('open', 'No nodes yet');
  if (servicesOf(cluster).length === 0) return row('open', 'No roles yet');
  if (!survives) {
    const fatal = found.results.filter(({ fault, lost }) => fault.kind === 'node' && lost.length > 0);
    return row('bad', 'Does not survive a node failure', formatSome(fatal.map(({ fault }) => fault.name)));
  }
  const exempt = exemptServices(cluster);
  if (exempt.length === 0) return row('good', 'Survives any one node');
  return row('warning', `Survives one node, except ${formatServiceCount(exempt, 'VM')}`, 'not protected');
}

function elementOf({ kind, name, adapter }: Fault): string {
  return adapter ? ids.adapter(adapter.node, adapter.name) : `${kind}:${name}`;
}

function pointRow({ fault, lost }: SingleFault): SideBarRow {
  const services = lost.map(({ service }) => service);
  const description = `${formatServiceCount(services, 'VM')} down`;
  const detail = `If it fails, these stay down: ${formatSome(services.map(({ name }) => name))}.`;
  const element = elementOf(fault);
  return { key: element, element, menu: 'fail goToText', ...marks.info, label: fault.name, description, detail };
}

/** The page lists all single points of failure. */
const maxPoints = 50;

function singlePointsVerdict(cluster: Cluster, { lostAtRest, results, skipped }: SingleFaults): VerdictRow {
  const points = singlePointsAmong(cluster, results).toSorted((one, other) => other.lost.length - one.lost.length);
  const untested = results.flatMap((result) => result.untested ?? []);
  const gaps = [
    ...(skipped.length > 0
      ? [`Not simulated, because there are too many: ${formatList(skipped.map(pluralOfKind))}.`]
      : []),
    ...new Set(untested.map(describeWhyUntested)),
    ...(lostAtRest.length > 0 ? ['Roles that cannot run are left out.'] : []),
  ];
  const detail = gaps.length > 0 ? gaps.join(' ') : undefined;
  if (points.length > 0) {
    const label = formatCount(points.length, 'single point of failure', 'single points of failure');
    const names = formatSome(points.map(({ fault }) => fault.name));
    const row = verdictRow('singlePoints', 'info', label, detail === undefined ? names : `${names} · not all tested`);
    return { ...row, detail, children: 'collapsed', rows: points.slice(0, maxPoints).map(pointRow) };
  }
  if (servicesOf(cluster).length === 0) return verdictRow('singlePoints', 'open', titles.singlePoints, 'no roles yet');
  if (detail === undefined) return verdictRow('singlePoints', 'good', 'No single point of failure');
  return { ...verdictRow('singlePoints', 'open', titles.singlePoints, 'not all tested'), detail };
}

/** Returns the verdicts on node failures and on single points of failure. */
export function failureVerdicts(cluster: Cluster, found: SingleFaults): readonly VerdictRow[] {
  return [nodeFailureVerdict(cluster, found), singlePointsVerdict(cluster, found)];
}

/**
 * Removes the check mark from the verdict on one node if the checks have found that the failures in `tolerates` are not
 * survived.
 */
export function withRequiredFailures(
  row: VerdictRow,
  { tolerates }: Cluster,
  findings: readonly Finding[],
): VerdictRow {
  if (row.key !== 'tolerance' || row.tone !== 'good' || tolerates < 2) return row;
  const finding = findings.find(
    ({ code }) => code.endsWith('/not-tolerant') || code === 'capacity/rule-misses-placement',
  );
  if (!finding) return row;
  return { ...row, ...marks.bad, label: `Survives one node, but not ${tolerates}`, detail: finding.message };
}

/** Shows the short answer of the capacity page. */
export function capacityVerdict({ state, title, detail }: PageVerdictView): VerdictRow {
  const row = { ...verdictRow('capacity', state === 'failed' ? 'bad' : 'info', title), detail };
  return state === 'online' ? { ...row, icon: 'dashboard', tone: 'normal' } : row;
}

/** The result of a scenario. `failed` lists the expectations that did not hold, or the reason why it could not run. */
export interface ScenarioOutcome {
  readonly expectations: number;
  readonly failed: readonly string[];
}

/** Returns the mark and the words for a scenario; `undefined`: it has not run. */
export function scenarioVerdict(outcome: ScenarioOutcome | undefined): Omit<SideBarRow, 'key' | 'label'> {
  if (!outcome) return { ...marks.open, description: 'not run' };
  const { expectations, failed } = outcome;
  if (failed.length > 0) return { ...marks.bad, description: 'failed', detail: failed.join('\n') };
  if (expectations === 0) return { icon: 'beaker', tone: 'normal', description: 'no expectations' };
  return { ...marks.good, description: '', detail: `Passed: ${formatCount(expectations, 'expectation')}.` };
}
