/** The sentences about capacity that the command line, the page and the review of an import share. */
import { memoryInUse, type HostsNeeded, type Shortage } from '../../analysis/capacity/hosts-needed';
import type { Limit } from '../../analysis/capacity/limit';
import { countsByNode, maxMachines, type Capacity } from '../../analysis/capacity/more-machines';
import type { AllStarted } from '../../analysis/capacity/stopped-machines';
import { reasons } from '../../analysis/failures/reasons';
import { exemptServices, runningMachines, servicesOf } from '../../analysis/failures/services';
import type { Cluster } from '../../model/cluster';
import { formatMemory, machineOverheadMb } from '../../model/memory';
import { formatCount, formatList, formatNumber } from '../../util/text';
import { afterSettling, describeUnprotected, serviceNouns } from '../verdict';

/** What a virtual machine is called: in full on the command line, `VM` on pages. */
export type MachineWord = 'virtual machine' | 'VM';

/** Joins the sentences that exist. */
export function paragraph(...sentences: readonly (string | false | undefined)[]): string {
  return sentences.filter(Boolean).join(' ');
}

/** Returns `the loss of any one node`. */
export function formatLoss(failures: number): string {
  return `the loss of any ${failures === 1 ? 'one node' : `${failures} nodes`}`;
}

/** Returns `survives the loss of any one node`, with the services that this leaves out. */
export function formatSurvives(cluster: Cluster, failures: number): string {
  if (failures === 0) return 'runs while no node fails';
  return `survives ${formatLoss(failures)}${describeUnprotected(exemptServices(cluster))}`;
}

/** Says that a design survives. */
export function describeSurvival(cluster: Cluster, failures: number): string {
  if (servicesOf(cluster).length === 0) return 'The design has no services yet, so it has nothing to lose.';
  return `The design ${formatSurvives(cluster, failures)}.`;
}

/** Says that a design does not survive; `describeLimit` says why. */
export function describeFailure({ after }: Limit): string {
  if (after.length === 0) return 'Not everything in the design can run';
  return `The design does not survive every loss of ${after.length === 1 ? 'one node' : `${after.length} nodes`}`;
}

/** Says which service stays down after which loss, and why. */
export function describeLimit(limit: Limit): string {
  const { after, actions, service, others, why, needsMb, largestFreeMb, nodes } = limit;
  const isLater = (actions[0]?.time_ms ?? 0) > 0;
  const lost = formatList(after.map(({ name }) => name));
  const when =
    after.length === 0
      ? 'Without any failure'
      : isLater
        ? `If ${lost} ${after.length === 1 ? 'fails' : 'fail'} ${afterSettling}`
        : `After the loss of ${lost}`;
  const name = service.kind === 'virtual_machine' ? service.name : `${serviceNouns[service.kind]} ${service.name}`;
  const more = others > 0 && `${formatCount(others, 'other service')} would stay down too.`;
  if (why !== 'memory' || nodes?.length === 0 || largestFreeMb >= needsMb)
    return paragraph(`${when}, ${name} would not run: ${reasons[why]}.`, more);
  const needs = `${name} would need ${formatMemory(needsMb - machineOverheadMb)}, and ${formatMemory(machineOverheadMb)} for Hyper-V`;
  const free = formatMemory(largestFreeMb);
  const available =
    nodes?.length === 1
      ? `${nodes[0]?.name ?? ''}, the only node that could take it, has ${free} free`
      : `the most free memory on ${nodes ? 'a node that could take it' : 'one node'} is ${free}`;
  return paragraph(`${when}, ${needs}; ${available}.`, more);
}

/** Says why not one more virtual machine fits. */
export function describeWhyNotMore({ more, bound, limit }: Capacity): string {
  if (!limit) return `A cluster can have ${formatNumber(maxMachines)} virtual machines.`;
  const isOpen = more > 0 && more < bound && limit.why === 'memory';
  return paragraph(
    describeLimit(limit),
    isOpen && `With another placement, up to ${formatNumber(bound)} might fit; the free memory holds no more.`,
  );
}

/** Says which owners the extra virtual machines need, and how many fit without; undefined if they need none. */
export function describePlacement(found: Capacity): string | undefined {
  const { more, withoutPlacement } = found;
  if (more === withoutPlacement) return undefined;
  const counts = countsByNode(found).map(({ node, count }) => `${formatNumber(count)} on ${node}`);
  const without =
    withoutPlacement === 0
      ? 'none fits'
      : `${formatNumber(withoutPlacement)} ${withoutPlacement === 1 ? 'fits' : 'fit'}`;
  return `This needs a certain placement: ${formatList(counts)}. If the cluster places them, ${without}.`;
}

/** Says whether the design would still survive with its stopped virtual machines running. */
export function describeAllStarted({ count, limit }: AllStarted, machine: MachineWord): string {
  const those =
    count === 1 ? `${machine} that is stopped now was` : `${formatCount(count, machine)} that are stopped now were`;
  return limit
    ? `If the ${those} started, the design would not survive. ${describeLimit(limit)}`
    : `If the ${those} started, the design would still survive.`;
}

/** Says how much memory the running virtual machines need; undefined if there are none. */
export function describeDemand(cluster: Cluster, machine: MachineWord): string | undefined {
  const { length } = runningMachines(cluster);
  if (length === 0) return undefined;
  const overhead = `${formatMemory(machineOverheadMb)}${length === 1 ? '' : ' each'}`;
  return `${formatCount(length, `running ${machine}`)} ${length === 1 ? 'needs' : 'need'} ${formatMemory(memoryInUse(cluster))}, including ${overhead} for Hyper-V.`;
}

/** Returns `4 nodes with 64 GB`. */
export function formatNodes(count: number, hostMb: number): string {
  return `${formatCount(count, 'node')} with ${formatMemory(hostMb)}`;
}

/** Says why a number of nodes is not enough. */
export function describeShortage(shortage: Shortage, { failures, usableMb }: HostsNeeded): string {
  const remaining = formatCount(shortage.count - failures, failures === 0 ? 'node' : 'remaining node');
  switch (shortage.kind) {
    case 'memory':
      return `${remaining} would have ${formatMemory(shortage.haveMb)} for virtual machines, and ${formatMemory(shortage.needsMb)} have to run there. A node has ${formatMemory(usableMb)} without its memory_reserve.`;
    case 'volume':
      return `Disk ${shortage.disk} cannot be a ${shortage.resiliency}: ${shortage.reason}.`;
    case 'named':
      return 'The design needs these nodes as possible owners, or as hosts of virtual machines outside the cluster.';
    case 'failure':
      return paragraph(
        describeLimit(shortage.limit),
        shortage.couldBePacked &&
          `${remaining} could hold all virtual machines, but the cluster does not place them that way.`,
      );
  }
}

/** Returns the question that `describeShortage` answers. */
export function shortageQuestion({ count }: HostsNeeded, shortage: Shortage): string {
  return count === undefined ? `Why not even ${shortage.count}?` : `Why not ${shortage.count}?`;
}

/** Says that smaller nodes would do; undefined if they would not. */
export function describeSmaller({ count, hostMb }: HostsNeeded, smallestMb: number | undefined): string | undefined {
  if (count === undefined || smallestMb === undefined || smallestMb >= hostMb) return undefined;
  return `${formatNodes(count, smallestMb)} would be enough too, with little to spare.`;
}
