/** The verdict in the review of an import: whether its hosts survive the loss of one. */
import { largestNode } from '../../analysis/capacity/equal-nodes';
import { hostsNeeded, type HostsNeeded } from '../../analysis/capacity/hosts-needed';
import { createLimitFinder, type Limit } from '../../analysis/capacity/limit';
import type { Progress } from '../../analysis/progress';
import { withoutMemory } from '../../analysis/tolerance/compare';
import type { Cluster } from '../../model/cluster';
import { bytesPerMb, formatMemory } from '../../model/memory';
import { countOf, formatList } from '../../util/text';
import type { Verdict } from '../../protocol/interchange';
import { describeDemand, describeFailure, describeLimit, describeSurvival, paragraph } from './sentences';

/** Says what is missing for a verdict; undefined if nothing is. `incomplete`: the names of elements without memory. */
export function pendingReview(cluster: Cluster, incomplete: readonly string[]): Verdict | undefined {
  const demand = describeDemand(cluster, 'virtual machine');
  const { length } = cluster.nodes.all;
  const pending = (title: string, detail: string): Verdict => ({ state: 'pending', title, detail });
  if (length === 0)
    return pending('Choose the hosts', paragraph(demand, 'Enter the number of hosts and their memory.'));
  if (incomplete.length > 0)
    return pending(
      `The memory of ${incomplete.length > 2 ? countOf(incomplete.length, 'element') : formatList(incomplete)} is missing`,
      `Add it to the design to see what fits: ${formatList(incomplete.slice(0, 3))}${incomplete.length > 3 ? ' and others' : ''}.`,
    );
  return length === 1
    ? pending('One host cannot take over from another', paragraph(demand, 'Add a second host.'))
    : undefined;
}

/** The verdict on hosts that survive the loss of one. */
export function survivedReview(cluster: Cluster): Verdict {
  const { length } = cluster.nodes.all;
  return {
    state: 'online',
    title: `${length - 1} of ${length} hosts ${length === 2 ? 'is' : 'are'} enough`,
    detail: paragraph(describeDemand(cluster, 'virtual machine'), describeSurvival(cluster, 1)),
  };
}

/** The verdict on hosts that do not. */
export function failedReview(cluster: Cluster, limit: Limit, { count, hostMb }: HostsNeeded): Verdict {
  const { length } = cluster.nodes.all;
  const isShort = count !== undefined && count > length;
  const advice =
    count === undefined
      ? `No number of hosts with ${formatMemory(hostMb)} is enough.`
      : `${count} hosts with ${formatMemory(hostMb)} each are enough if the cluster places the virtual machines itself.`;
  return {
    state: 'failed',
    title: isShort ? `You need ${count} hosts and have ${length}` : describeFailure(limit),
    detail: paragraph(describeDemand(cluster, 'virtual machine'), describeLimit(limit), advice),
  };
}

/** Returns the verdict of `verify` on the loss of one host, and what `capacity` says if it is not survived. */
export function* reviewVerdict(cluster: Cluster): Generator<Progress, Verdict, undefined> {
  const pending = pendingReview(cluster, withoutMemory(cluster));
  if (pending) return pending;
  const limit = yield* createLimitFinder(1)(cluster);
  if (!limit) return survivedReview(cluster);
  const hostMb = (largestNode(cluster.nodes.all)?.values.memory ?? 0) / bytesPerMb;
  return failedReview(cluster, limit, yield* hostsNeeded(cluster, hostMb, 1));
}
