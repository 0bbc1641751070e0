/** The text of `hacluster capacity`. */
import type { MoreAnswers, SizingAnswers } from '../../analysis/capacity/answers';
import { nodeSizeOf } from '../../analysis/capacity/equal-nodes';
import type { HostsNeeded } from '../../analysis/capacity/hosts-needed';
import { tooManyOf, type Capacity, type CapacityRequest } from '../../analysis/capacity/more-machines';
import { servicesOf } from '../../analysis/failures/services';
import type { Cluster } from '../../model/cluster';
import { bytesPerMb, formatMemory } from '../../model/memory';
import { formatCount, formatNumber, paragraph } from '../../util/text';
import { assumed, assumptionLines } from '../assumptions';
import { describeDynamicMemory } from '../verdict';
import { alternativesText, describeAlternatives, type Alternative } from './alternatives';
import { remarkLines } from './remarks';
import { poolSteps, resourceRows, resourcesTitle } from './resources';
import {
  describeAllStarted,
  describeFailure,
  describeFullPools,
  describeLimit,
  describePlacement,
  describeSmaller,
  describeUncountedSpace,
  describeWhyNotMore,
  formatIfStarted,
  formatMachineSize,
  formatNodeSize,
  formatSurvives,
  reasonLines,
  whyNotToday,
  withoutGrowth,
} from './sentences';
import { nodeAssumptions, sizingVerdict } from './verdict';

/** The topic that is printed first. */
export type CapacityTopic = 'hosts' | 'more' | 'replaced';

function moreText(cluster: Cluster, found: Capacity, request: CapacityRequest): string {
  const { more, survives, limit } = found;
  const size = formatMachineSize(request);
  if (!survives && limit) return `No more virtual machines fit: ${describeFailure(limit)}.\n${describeLimit(limit)}`;
  if (more === 0) return `No more virtual machines of ${size} fit.\n${describeWhyNotMore(found, request)}`;
  const fit = `${formatCount(more, 'more virtual machine')} of ${size} ${more === 1 ? 'fits' : 'fit'}`;
  const answer = paragraph(
    `${fit}: the design still ${formatSurvives(cluster, found)}.`,
    describePlacement(found),
    describeFullPools(cluster) ?? describeUncountedSpace(cluster),
  );
  return `${answer}\nWhy not ${formatNumber(tooManyOf(found))}? ${describeWhyNotMore(found, request)}`;
}

/** Formats rows of a name, a value and an explanation in aligned columns. */
function table(title: string, rows: readonly (readonly [string, string, string])[]): string {
  const [names, valueWidth] = [0, 1].map((column) => Math.max(...rows.map((row) => row[column]?.length ?? 0)));
  const lines = rows.map(
    ([name, value, why]) => `  ${name.padEnd(names ?? 0)}  ${value.padStart(valueWidth ?? 0)}  ${why}`,
  );
  return [`${title}:`, ...lines].join('\n');
}

function tables(needed: HostsNeeded): readonly string[] {
  const resources = resourceRows(needed).map(
    ({ name, needed: amount, available, why }) =>
      [name, available === null ? amount : `${amount} of ${available}`, why] as const,
  );
  return [
    table(resourcesTitle(needed), resources),
    ...poolSteps(needed).map(({ title, steps }) =>
      table(
        title,
        steps.map(({ name, size, why }) => [name, size, why]),
      ),
    ),
  ];
}

/** After the table of other nodes, a sentence would seem to be about those. */
function aboutOwnNodes(cluster: Cluster, { count, node }: HostsNeeded, text: string): string {
  const own = nodeSizeOf(cluster);
  const areOwn = count === cluster.nodes.all.length && node.memory === own.memory && node.processors === own.processors;
  return areOwn ? text : `With the nodes that you have: ${text}`;
}

function stoppedText({ sizing: { needed }, started, areEnoughWithStopped }: SizingAnswers): string | undefined {
  if (!started || needed.count === undefined) return undefined;
  if (areEnoughWithStopped === undefined) return describeAllStarted(started, 'virtual machine');
  const nodes = `${formatCount(needed.count, 'node')} of ${formatNodeSize(needed.node)}`;
  return `${formatIfStarted(started.count, 'virtual machine')}, ${nodes} would ${areEnoughWithStopped ? 'still' : 'not'} be enough.`;
}

function hostsText(cluster: Cluster, answers: SizingAnswers, alternatives: readonly Alternative[]): readonly string[] {
  const { sizing, smallestMb, remarks } = answers;
  const { needed } = sizing;
  const { title, detail } = sizingVerdict(cluster, sizing);
  const verdict = `${title}.\n${detail}`;
  if (servicesOf(cluster).length === 0) return [verdict, whyNotToday(sizing)?.text ?? ''];
  const reasons = [...remarkLines(cluster, needed, remarks), ...reasonLines(sizing)];
  const notes = [stoppedText(answers), describeSmaller(needed, smallestMb)];
  return [
    verdict,
    reasons.join('\n'),
    ...tables(needed),
    alternativesText(alternatives),
    notes.filter(Boolean).join('\n'),
  ];
}

function moreTexts(
  cluster: Cluster,
  { request, now, replaced }: MoreAnswers,
  first: CapacityTopic,
): Partial<Record<CapacityTopic, string>> {
  const withNewNode =
    replaced &&
    `With ${formatMemory(replaced.memory / bytesPerMb)} in ${replaced.host}: ${moreText(cluster, replaced.capacity, request)}`;
  return {
    ...((now.survives || first === 'more') && { more: moreText(cluster, now, request) }),
    ...(withNewNode && { replaced: withNewNode }),
  };
}

/** Formats the answers. `more` is undefined if the options only ask what is needed. */
export function capacityText(
  cluster: Cluster,
  answers: SizingAnswers,
  more: MoreAnswers | undefined,
  first: CapacityTopic,
  alternatives: readonly Alternative[],
): string {
  const { needed } = answers.sizing;
  const others = more ? moreTexts(cluster, more, first) : {};
  const paragraphs = [...new Set([first, 'hosts', 'more', 'replaced'] as const)].flatMap((topic) => {
    const text = others[topic];
    if (topic === 'hosts') return hostsText(cluster, answers, alternatives);
    if (text === undefined) return [];
    return withoutGrowth(needed, topic === 'more' && first === 'hosts' ? aboutOwnNodes(cluster, needed, text) : text);
  });
  const assumptions = [
    ...nodeAssumptions(cluster, needed),
    ...[...describeDynamicMemory(cluster), ...describeAlternatives(alternatives)].map(assumed),
  ];
  return [paragraphs.filter(Boolean).join('\n\n'), ...assumptionLines(assumptions), ''].join('\n');
}
