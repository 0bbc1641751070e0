/** The text of `hacluster capacity`. */
import type { CapacityAnswers } from '../../analysis/capacity/answers';
import type { Capacity, CapacityRequest } from '../../analysis/capacity/more-machines';
import { servicesOf } from '../../analysis/failures/services';
import type { Cluster } from '../../model/cluster';
import { bytesPerMb, formatMemory } from '../../model/memory';
import { formatCount, formatNumber } from '../../util/text';
import { describeDynamicMemory } from '../verdict';
import {
  describeAllStarted,
  describeDemand,
  describeFailure,
  describeLimit,
  describePlacement,
  describeShortage,
  describeSmaller,
  describeSurvival,
  describeWhyNotMore,
  formatNodes,
  formatSurvives,
  paragraph,
  shortageQuestion,
} from './sentences';

/** The answer that the options ask for. It comes first; without any, whether the nodes are enough. */
export type CapacityTopic = 'more' | 'replaced' | 'hosts';

const machine = 'virtual machine';

function moreText(cluster: Cluster, found: Capacity, { vmMemory, failures }: CapacityRequest): string {
  const { more, survives, limit } = found;
  const size = formatMemory(vmMemory / bytesPerMb);
  if (!survives && limit) return `No more virtual machines fit. ${describeFailure(limit)}. ${describeLimit(limit)}`;
  if (more === 0) return `No more virtual machines of ${size} fit. ${describeWhyNotMore(found)}`;
  const fit = `${formatCount(more, 'more virtual machine')} of ${size} ${more === 1 ? 'fits' : 'fit'}`;
  const answer = paragraph(`${fit}: the design still ${formatSurvives(cluster, failures)}.`, describePlacement(found));
  return `${answer}\nWhy not ${formatNumber(more + 1)}? ${describeWhyNotMore(found)}`;
}

function verdictText(cluster: Cluster, { now: { survives, limit }, request }: CapacityAnswers): string {
  if (survives || !limit) return describeSurvival(cluster, request.failures);
  return `${describeFailure(limit)}. ${describeLimit(limit)}`;
}

/** Says how many nodes with the chosen memory are needed. */
function neededText({ hosts: { count, hostMb } }: CapacityAnswers): string {
  if (count === undefined) return `No number of nodes with ${formatMemory(hostMb)} is enough`;
  return `You need ${formatNodes(count, hostMb)}`;
}

/** Compares the nodes that are needed with those of the design. The number holds for equal nodes and the cluster's own placement. */
function enoughText(cluster: Cluster, answers: CapacityAnswers): string {
  const { now, hosts } = answers;
  const { count, hostMb } = hosts;
  const have = cluster.nodes.all.length;
  const verdict = verdictText(cluster, answers);
  const isShort = count === undefined || count > have;
  if (servicesOf(cluster).length === 0) return verdict;
  if (now.survives && isShort) {
    const needed = count === undefined ? 'no number of them would be' : `${formatNodes(count, hostMb)} would be needed`;
    return `Your ${formatCount(have, 'node')} ${have === 1 ? 'is' : 'are'} enough, but only as the groups are placed now. ${verdict}\nIf the cluster placed all groups itself, ${needed}.`;
  }
  if (count === undefined) return `${neededText(answers)}. ${verdict}`;
  if (now.survives || isShort) return `${neededText(answers)} and have ${have}. ${verdict}`;
  return `${verdict}\nYou have enough nodes: ${formatNodes(count, hostMb)} each would do, if all were up and the cluster placed all groups itself.`;
}

function hostsDetails(cluster: Cluster, { now, hosts, smallestMb }: CapacityAnswers): readonly (string | undefined)[] {
  const { shortage } = hosts;
  const why = shortage && describeShortage(shortage, hosts);
  const isSaid = !now.survives && now.limit !== undefined && why === describeLimit(now.limit);
  return [
    shortage && !isSaid ? `${shortageQuestion(hosts, shortage)} ${why ?? ''}` : undefined,
    paragraph(describeDemand(cluster, machine), ...describeDynamicMemory(cluster), describeSmaller(hosts, smallestMb)),
  ];
}

/** Formats the answers. `topics`: what the options have asked for, the most specific first. */
export function capacityText(cluster: Cluster, answers: CapacityAnswers, topics: readonly CapacityTopic[]): string {
  const { request, now, replaced, started } = answers;
  const details = servicesOf(cluster).length === 0 ? [] : hostsDetails(cluster, answers);
  const asksForHosts = topics.includes('hosts');
  const parts = {
    enough: [
      ...(asksForHosts ? [verdictText(cluster, answers)] : [enoughText(cluster, answers), ...details]),
      started && describeAllStarted(started, machine),
    ],
    more: now.survives
      ? [moreText(cluster, now, request)]
      : topics[0] === 'more'
        ? ['No more virtual machines fit.']
        : [],
    replaced: replaced
      ? [
          `With ${formatMemory(replaced.memoryMb)} in ${replaced.host}: ${moreText(cluster, replaced.capacity, request)}`,
        ]
      : [],
    hosts: asksForHosts ? [`${neededText(answers)}, if the cluster places all groups itself.`, ...details] : [],
  };
  const order = new Set([...topics.slice(0, 1), 'enough', 'more', 'replaced', 'hosts'] as const);
  const paragraphs = [...order].map((topic) => parts[topic].filter(Boolean).join('\n')).filter(Boolean);
  return `${paragraphs.join('\n\n')}\n`;
}
