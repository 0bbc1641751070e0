/** The text of `hacluster capacity`. */
import type { MoreAnswers } from '../../analysis/capacity/answers';
import type { HostsNeeded } from '../../analysis/capacity/hosts-needed';
import { tooManyOf, type Capacity, type CapacityRequest } from '../../analysis/capacity/more-machines';
import { servicesOf } from '../../analysis/failures/services';
import type { QuestionedSizing } from '../../analysis/questions/capacity';
import type { Cluster } from '../../model/cluster';
import { bytesPerMb, formatMemory } from '../../model/memory';
import { formatCount, formatNumber, paragraph } from '../../util/text';
import { assumed, assumptionLines } from '../assumptions';
import { columnLines } from '../columns';
import { questionLines } from '../questions/verdict';
import { questionViews } from '../questions/view';
import { describeUncountedMemory } from '../verdict';
import { alternativesText, describeAlternatives, type Alternative } from './alternatives';
import { describeStorageUnits, nodeAssumptions } from './assumptions';
import { remarksOf } from './remarks';
import { poolSteps, resourceRows, resourcesTitle } from './resources';
import {
  describeLimit,
  describePlacement,
  describeUnknownLoad,
  describeWhyNotMore,
  formatMachineSize,
  formatNotCounting,
  reasonLines,
} from './sentences';
import { sizingVerdict } from './verdict';

/** The topic that is printed first. */
export type CapacityTopic = 'hosts' | 'more' | 'replaced';

/** Returns the end of a sentence, and the reason for the number if that was asked for. */
function moreText(cluster: Cluster, found: Capacity, request: CapacityRequest, isAsked: boolean): string {
  const { more, survives, limit } = found;
  const size = formatMachineSize(request);
  const unknown = describeUnknownLoad(cluster);
  if (unknown) return `further virtual machines are not counted: ${unknown}.`;
  if (!survives && limit) return `no more virtual machines fit.\n${describeLimit(limit)}`;
  if (more === 0)
    return `no more virtual machines of ${size} fit.${isAsked ? `\n${describeWhyNotMore(found, request)}` : ''}`;
  const answer = paragraph(
    `${formatCount(more, 'more virtual machine')} of ${size} ${more === 1 ? 'fits' : 'fit'}, ${formatNotCounting(cluster)}.`,
    describePlacement(found),
  );
  if (!isAsked) return answer;
  return `${answer}\nWhy not ${formatNumber(tooManyOf(found))}? ${describeWhyNotMore(found, request)}`;
}

/** Formats rows of a name, a value and an explanation in aligned columns; empty without rows. */
function table(title: string, rows: readonly (readonly string[])[]): string {
  return rows.length === 0 ? '' : [`${title}:`, ...columnLines(rows, [1])].join('\n');
}

function tables(needed: HostsNeeded): readonly string[] {
  const resources = resourceRows(needed).map(
    ({ name, needed: amount, available, isLimit }) =>
      [isLimit ? `${name} (limit)` : name, available === null ? amount : `${amount} of ${available}`] as const,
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

function hostsText(
  cluster: Cluster,
  sizing: QuestionedSizing,
  alternatives: readonly Alternative[],
): readonly string[] {
  const { needed, remarks, questions = [] } = sizing;
  const { title, detail } = sizingVerdict(cluster, sizing);
  const verdict = [`${title}.`, detail, ...questionLines(questionViews(cluster, questions))].join('\n');
  const reasons = [...remarksOf(needed, remarks), ...reasonLines(sizing)].join('\n');
  if (servicesOf(cluster).length === 0) return [verdict, reasons];
  return [verdict, reasons, alternativesText(alternatives), ...tables(needed)];
}

/** Formats the answers. `more` is undefined if only what is needed is asked for. */
export function capacityText(
  cluster: Cluster,
  sizing: QuestionedSizing,
  more: MoreAnswers | undefined,
  first: CapacityTopic,
  alternatives: readonly Alternative[],
): string {
  const { needed } = sizing;
  const grown = needed.growth > 0 ? ' and without growth' : '';
  const { replaced } = more ?? {};
  const texts = {
    hosts: hostsText(cluster, sizing, alternatives),
    more:
      more && (more.now.survives || first === 'more')
        ? [`On today’s nodes${grown}, ${moreText(cluster, more.now, more.request, first === 'more')}`]
        : [],
    replaced:
      more && replaced
        ? [
            `With ${formatMemory(replaced.memory / bytesPerMb)} in ${replaced.host}${grown}, ${moreText(cluster, replaced.capacity, more.request, true)}`,
          ]
        : [],
  };
  const paragraphs = [...new Set([first, 'hosts', 'more', 'replaced'] as const)].flatMap((topic) => texts[topic]);
  const assumptions = [
    ...nodeAssumptions(cluster, needed),
    ...[
      ...describeStorageUnits(needed),
      ...describeUncountedMemory(cluster),
      ...describeAlternatives(alternatives, needed),
    ].map(assumed),
  ];
  return [paragraphs.filter(Boolean).join('\n\n'), ...assumptionLines(assumptions), ''].join('\n');
}
