/** Single faults in a few words: the verdict on the failure of one node, and a row for each fault or for those that end alike. */
import { exemptServices, servicesOf, type Service } from '../../analysis/failures/services';
import { longestInterruption } from '../../analysis/failures/simulator';
import type { SingleFault, SingleFaults } from '../../analysis/tolerance/single-faults';
import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import type { SingleFaultRow } from '../../protocol/overview';
import { formatCount, formatList, formatNumber } from '../../util/text';
import {
  afterSettling,
  describeDownAtRest,
  describeUnprotected,
  describeWhyUntested,
  formatAction,
  formatServiceCount,
  formatServiceNames,
} from '../verdict';
import { pluralOfKind } from './verdict';

/** Whether a design survives the failure of any one node. */
export interface NodeVerdict {
  readonly survives: boolean;
  /** `survives the loss of any one node` or another phrase that can follow the name of the cluster. */
  readonly text: string;
}

/** More faults of one kind with the same outcome share a row. */
const maxRowsAlike = 4;

/** Returns the verdict on node failures. `found` has to include them. */
export function nodeVerdict(
  cluster: Cluster,
  { lostAtRest, results }: SingleFaults,
  machineNoun?: string,
): NodeVerdict {
  const nodes = results.filter(({ fault }) => fault.kind === 'node');
  const failing = nodes.filter(({ lost }) => lost.length > 0);
  if (nodes.length === 0) return { survives: false, text: 'has no nodes' };
  if (lostAtRest.length > 0)
    return {
      survives: false,
      text: `is not fully online: ${describeDownAtRest(lostAtRest.map(({ service }) => service))}`,
    };
  if (servicesOf(cluster).length === 0)
    return { survives: true, text: 'runs no virtual machine or role, so it has nothing to lose' };
  if (failing.length === 0)
    return {
      survives: true,
      text: `survives the loss of any one node${describeUnprotected(exemptServices(cluster), machineNoun)}`,
    };
  const some =
    failing.length > maxRowsAlike
      ? `${formatNumber(failing.length)} of its ${formatNumber(nodes.length)} nodes`
      : formatList(
          failing.map(({ fault }) => fault.name),
          'or',
        );
  const when = failing.every(({ action }) => action.time_ms > 0) ? ` ${afterSettling}` : '';
  const which = failing.length === nodes.length && nodes.length > 1 ? 'any node' : some;
  return { survives: false, text: `does not survive the loss of ${which}${when}` };
}

function outcomeOf({ lost, unprotected, untested, interrupted }: SingleFault): SingleFaultRow['outcome'] {
  if (lost.length + unprotected.length > 0) return 'staysDown';
  if (untested) return 'notTested';
  return interrupted.length > 0 ? 'interrupted' : 'keepsRunning';
}

/** Returns `SQL stays`, `3 VMs stay` or `All 4 roles stay`. */
function subjectWith(services: readonly Service[], total: number, [one, many]: readonly [string, string]): string {
  if (services.length === 1) return `${formatServiceNames(services)} ${one}`;
  return `${services.length === total && total > 2 && one === 'stays' ? 'All ' : ''}${formatServiceCount(services, 'VM')} ${many}`;
}

function describeEffects(result: SingleFault, total: number): string {
  const { lost, unprotected, untested, interrupted } = result;
  const down = [...lost.map(({ service }) => service), ...unprotected];
  if (down.length > 0)
    return `${subjectWith(down, total, ['stays', 'stay'])} down${lost.length === 0 ? ' (not protected)' : ''}`;
  if (untested) return 'Not tested';
  if (interrupted.length === 0) return 'No outage';
  const services = interrupted.map(({ service }) => service);
  return `${subjectWith(services, total, ['is', 'are'])} back after ${formatRounded(longestInterruption(result))}`;
}

/** An outcome that needs the placement after load balancing says so, because the diagram shows the placement as written. */
function describeResult(result: SingleFault, total: number): string {
  return `${result.action.time_ms > 0 ? 'Worst after rebalancing: ' : ''}${describeEffects(result, total)}`;
}

function rowOf(alike: readonly SingleFault[], total: number): SingleFaultRow {
  const sizeOf = ({ lost, unprotected }: SingleFault): number => lost.length + unprotected.length;
  const worst = alike.reduce((one, other) =>
    (sizeOf(other) - sizeOf(one) || longestInterruption(other) - longestInterruption(one)) > 0 ? other : one,
  );
  const { fault, action, untested } = worst;
  const text = describeResult(worst, total);
  const isSame = alike.every((one) => describeResult(one, total) === text);
  const name = fault.kind === 'witness' ? 'Witness' : fault.name;
  return {
    label: alike.length > 1 ? formatCount(alike.length, fault.kind, pluralOfKind(fault.kind)) : name,
    faults: alike.map(({ fault: { kind, name } }) => ({ kind, name })),
    outcome: outcomeOf(worst),
    text: isSame ? text : `${text} (worst: ${fault.name})`,
    detail: untested
      ? describeWhyUntested(untested)
      : action.time_ms > 0
        ? `The outcome is worst ${afterSettling}: the load balancer can move virtual machines to other nodes than the diagram shows.`
        : '',
    action: formatAction(action),
  };
}

/** Checks whether faults of one kind with the same outcome share a row. Switches and adapters that cause no outage always do. */
function isMerged(alike: readonly SingleFault[]): boolean {
  const isSpare = (one: SingleFault): boolean =>
    (one.fault.kind === 'switch' || one.fault.kind === 'adapter') && outcomeOf(one) === 'keepsRunning';
  return alike.length > maxRowsAlike || alike.every(isSpare);
}

/** Returns the verdict on node failures and the rows of *If it fails*. */
export function presentSingleFaults(
  cluster: Cluster,
  found: SingleFaults,
): { readonly verdict: NodeVerdict; readonly rows: readonly SingleFaultRow[] } {
  const alike = new Map<string, SingleFault[]>();
  for (const result of found.results) {
    const key = `${result.fault.kind} ${outcomeOf(result)} ${result.lost.length > 0 ? 'fails' : ''}`;
    alike.set(key, [...(alike.get(key) ?? []), result]);
  }
  const merged = new Map([...alike.values()].flatMap((all) => (isMerged(all) ? all.map((one) => [one, all]) : [])));
  const rows = found.results.flatMap((result) => {
    const all = merged.get(result) ?? [result];
    return all[0] === result ? [rowOf(all, servicesOf(cluster).length)] : [];
  });
  return { verdict: nodeVerdict(cluster, found, 'VM'), rows };
}
