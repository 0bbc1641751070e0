/** The sentences of the page of failure tolerance: its verdict, and what a cell says. */
import type { Fault } from '../../analysis/failures/faults';
import { exemptServices, type Service } from '../../analysis/failures/services';
import { includesAll, untestedAmong, type UntestedFaults } from '../../analysis/failures/untested';
import type { Downtimes } from '../../analysis/tolerance/downtimes';
import { servicesDown, type EffectsPlan, type FailureEffects } from '../../analysis/tolerance/effects';
import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import type { WorkState } from '../../protocol/jobs';
import type { ToleranceTable, ToleranceTone } from '../../protocol/tolerance';
import { capitalised, formatCount, formatList, formatNumber } from '../../util/text';
import {
  describeDownAtRest,
  describeAssumptions,
  describeUnprotected,
  describeUntested,
  formatServiceCount,
  formatServiceNames,
  serviceNoun,
} from '../verdict';

/** The results of a verification so far, and what the user searches for in them. */
export interface ToleranceResults {
  readonly cluster: Cluster;
  readonly failures: number;
  readonly kinds: ToleranceTable['kinds'];
  readonly plan: EffectsPlan;
  readonly found: readonly FailureEffects[];
  readonly done: number;
  readonly downtimes: Downtimes | undefined;
  readonly state: WorkState;
  /** Text that the name of a service or element has to contain. */
  readonly words: string;
}

/** Returns the plural of a kind of fault. */
export function pluralOfKind(kind: Fault['kind']): string {
  return kind === 'witness' || kind === 'switch' ? `${kind}es` : `${kind}s`;
}

/** Returns the faults of a row. */
export function faultsIn(plan: EffectsPlan, { faults }: Pick<FailureEffects, 'faults'>): readonly Fault[] {
  return faults.flatMap((position) => plan.faults[position] ?? []);
}

/**
 * Returns the requested sets of faults whose effect the design does not describe, unless they fail the design anyway.
 */
export function untestedIn({ cluster, plan, found, failures }: ToleranceResults): readonly UntestedFaults[] {
  const failing = found.filter((one) => servicesDown(one).length > 0).map((one) => ({ faults: faultsIn(plan, one) }));
  return untestedAmong(cluster, plan.faults).filter(
    ({ faults }) => faults.length <= failures && !failing.some((one) => includesAll(faults, one)),
  );
}

/** Returns `HV-01`, `HV-01 or HV-02`, `5 of 64 nodes` or `any node`. */
function formatFaults(faults: readonly Fault[], plan: EffectsPlan): string {
  if (faults.length <= 2)
    return formatList(
      faults.map(({ name }) => name),
      'or',
    );
  const [kind, ...otherKinds] = new Set(faults.map((fault) => fault.kind));
  if (kind === undefined || otherKinds.length > 0) return `${formatNumber(faults.length)} other elements`;
  const count = plan.faults.filter((one) => one.kind === kind).length;
  return faults.length === count
    ? `any ${kind}`
    : `${formatNumber(faults.length)} of ${formatNumber(count)} ${pluralOfKind(kind)}`;
}

const bySize = ['no failure', 'each single failure', 'any two failures at once', 'any three failures at once'];

function describeTitle(
  results: ToleranceResults,
  failing: readonly FailureEffects[],
  points: readonly Fault[],
): string {
  const { cluster, plan, failures } = results;
  const [smallest] = failing;
  if (smallest?.faults.length === 0)
    return describeDownAtRest(servicesDown(smallest).flatMap((one) => plan.services[one] ?? []));
  const singles = failing.filter(({ faults }) => faults.length === 1).flatMap((one) => faultsIn(plan, one));
  const nodes = singles.filter(({ kind }) => kind === 'node');
  if (nodes.length > 0) return `Does not survive the loss of ${formatFaults(nodes, plan)}`;
  const hasNodes = plan.faults.some(({ kind }) => kind === 'node');
  const except = hasNodes ? describeUnprotected(exemptServices(cluster), 'VM') : '';
  if (singles.length > 0) {
    const names = formatFaults(points.length > 0 ? points : singles, plan);
    return hasNodes ? `Survives the loss of each node, but not of ${names}` : `Does not survive the loss of ${names}`;
  }
  if (!smallest)
    return `Survives ${bySize[failures] ?? ''}${untestedIn(results).length > 0 ? ' that could be tested' : ''}${except}`;
  const names = formatList(faultsIn(plan, smallest).map(({ name }) => name));
  return `Survives ${bySize[smallest.faults.length - 1] ?? ''}, but not the loss of ${names} together`;
}

/** Names the longest outage, so that its cell can be found. */
function describeLongest({ plan, found }: ToleranceResults): readonly string[] {
  const cells = found.flatMap((failure) => failure.effects.map((effect) => ({ failure, effect })));
  if (cells.length === 0) return found.length === 0 ? [] : ['Nothing is interrupted.'];
  const { failure, effect } = cells.reduce((one, other) =>
    other.effect.outage_ms > one.effect.outage_ms ? other : one,
  );
  const names = formatList(faultsIn(plan, failure).map(({ name }) => name));
  const service = plan.services[effect.service]?.name ?? '';
  return effect.outage_ms > 0
    ? [`The longest interruption takes ${formatRounded(effect.outage_ms)}: ${service} after the loss of ${names}.`]
    : [];
}

function describeFailing({ plan, found }: ToleranceResults, failing: readonly FailureEffects[]): readonly string[] {
  const parts = [...new Set(plan.faults.map(({ kind }) => kind))].flatMap((kind) => {
    const isOfKind = ({ faults }: FailureEffects): boolean =>
      faults.length === 1 && plan.faults[faults[0] ?? -1]?.kind === kind;
    const count = failing.filter(isOfKind).length;
    return count === 0
      ? []
      : [`${formatNumber(count)} of ${formatNumber(found.filter(isOfKind).length)} ${kind} failures`];
  });
  const together = failing.filter(({ faults }) => faults.length > 1).length;
  const all = [...parts, ...(together > 0 ? [formatCount(together, 'combination')] : [])];
  return all.length === 0 ? [] : [`${capitalised(serviceNoun(plan.services))}s stay down after ${formatList(all)}.`];
}

/** Single points of failure other than nodes are a warning: the design still survives any one node, as the side bar says. */
function stateOf({ plan, failures }: ToleranceResults, failing: readonly FailureEffects[]): string {
  if (failing.length === 0) return 'online';
  const isNode = ({ kind }: Fault): boolean => kind === 'node';
  const isOtherElement = (one: FailureEffects): boolean => faultsIn(plan, one).some((fault) => !isNode(fault));
  return failures === 1 && plan.faults.some(isNode) && failing.every(isOtherElement) ? 'pending' : 'failed';
}

/** Returns the verdict, with what it is based on and what it leaves out. `points` are the single points of failure. */
export function toleranceVerdict(results: ToleranceResults, points: readonly Fault[]): ToleranceTable['verdict'] {
  const { cluster, plan, found, failures, done, state } = results;
  if (typeof state === 'object')
    return { state: 'failed', title: 'Could not verify the design', detail: state.problem };
  if (plan.services.length === 0)
    return { state: 'offline', title: 'Nothing to lose', detail: 'The design runs no virtual machine or role.' };
  if (plan.total === 0)
    return { state: 'offline', title: 'Nothing can fail', detail: 'Select other kinds of elements.' };
  const failing = found.filter((one) => servicesDown(one).length > 0);
  const exempt = plan.faults.some(({ kind }) => kind === 'node') && failing.length > 0 ? exemptServices(cluster) : [];
  const detail = [
    ...describeAssumptions(
      cluster,
      plan.faults.map(({ kind }) => kind),
    ),
    `${formatNumber(done)} of ${formatCount(plan.total, failures === 1 ? 'failure' : 'combination')} simulated.`,
    ...(failing.length === 0 ? describeLongest(results) : describeFailing(results, failing)),
    ...(exempt.length > 0
      ? [
          `Not protected, and down with ${exempt.length === 1 ? 'its' : 'their'} own node: ${formatServiceNames(exempt)}.`,
        ]
      : []),
    ...describeUntested(untestedIn(results)),
  ].join(' ');
  if (state === 'working' && done < plan.total) return { state: 'queued', title: 'Simulating failures…', detail };
  if (state === 'stopped' && done < plan.total) return { state: 'paused', title: 'Stopped before the end', detail };
  return { state: stateOf(results, failing), title: describeTitle(results, failing, points), detail };
}

const endings: Readonly<Record<ToleranceTone, readonly [one: string, many: string]>> = {
  restarts: ['is back', 'are back'],
  unprotected: ['is not protected and stays down with its node', 'are not protected and stay down with their node'],
  waits: ['waits for a node that can take it', 'wait for a node that can take them'],
  down: ['stays down', 'stay down'],
};

/** Returns `ERP1 waits for a node that can take it`, or `12 virtual machines are back after 5 min 30 s at most`. */
export function describeEffect(services: readonly Service[], tone: ToleranceTone, outage_ms: number): string {
  const [only, ...others] = services;
  const after = tone === 'restarts' ? ` after ${formatRounded(outage_ms)}` : '';
  if (only && others.length === 0) return `${only.name} ${endings[tone][0]}${after}`;
  return `${formatServiceCount(services)} ${endings[tone][1]}${after && `${after} at most`}`;
}
