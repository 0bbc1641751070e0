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
import { answer, heading, markOfState, table, type AnswerMark, type Part, type Printout } from '../printout';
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

/** Says how many more virtual machines fit on some nodes. If that was asked for, it is the answer, with its reason. */
function moreLines(
  nodes: string,
  cluster: Cluster,
  found: Capacity,
  request: CapacityRequest,
  isAsked: boolean,
): Printout {
  const { more, survives, limit } = found;
  const size = formatMachineSize(request);
  const say = (mark: AnswerMark, text: string): Part =>
    isAsked ? answer(mark, `${nodes}, ${text}`) : `${nodes}, ${text}`;
  const unknown = describeUnknownLoad(cluster);
  if (unknown) return [say('amber', `further virtual machines are not counted: ${unknown}.`)];
  if (!survives && limit) return [say('red', 'no more virtual machines fit.'), describeLimit(limit)];
  if (more === 0)
    return [
      say('none', `no more virtual machines of ${size} fit.`),
      ...(isAsked ? [describeWhyNotMore(found, request)] : []),
    ];
  const fitting = paragraph(
    `${formatCount(more, 'more virtual machine')} of ${size} ${more === 1 ? 'fits' : 'fit'}, ${formatNotCounting(cluster)}.`,
    describePlacement(found),
  );
  return [
    say('none', fitting),
    ...(isAsked ? [`Why not ${formatNumber(tooManyOf(found))}? ${describeWhyNotMore(found, request)}`] : []),
  ];
}

/** Formats rows of a name, a value and an explanation in aligned columns; empty without rows. */
function titledTable(title: string, rows: readonly (readonly string[])[]): Printout {
  return rows.length === 0 ? [] : [heading(`${title}:`), table(rows, { numbers: [1] })];
}

function tables(needed: HostsNeeded): readonly Printout[] {
  const resources = resourceRows(needed).map(
    ({ name, needed: amount, available, isLimit }) =>
      [isLimit ? `${name} (limit)` : name, available === null ? amount : `${amount} of ${available}`] as const,
  );
  return [
    titledTable(resourcesTitle(needed), resources),
    ...poolSteps(needed).map(({ title, steps }) =>
      titledTable(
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
): readonly Printout[] {
  const { needed, remarks, questions = [] } = sizing;
  const { state, title, detail } = sizingVerdict(cluster, sizing);
  const verdict = [
    answer(markOfState(state), `${title}.`),
    detail,
    ...questionLines(questionViews(cluster, questions)),
  ];
  const reasons = [...remarksOf(needed, remarks), ...reasonLines(sizing)];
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
): Printout {
  const { needed } = sizing;
  const grown = needed.growth > 0 ? ' and without growth' : '';
  const { replaced } = more ?? {};
  const texts: Readonly<Record<CapacityTopic, readonly Printout[]>> = {
    hosts: hostsText(cluster, sizing, alternatives),
    more:
      more && (more.now.survives || first === 'more')
        ? [moreLines(`On today’s nodes${grown}`, cluster, more.now, more.request, first === 'more')]
        : [],
    replaced:
      more && replaced
        ? [
            moreLines(
              `With ${formatMemory(replaced.memory / bytesPerMb)} in ${replaced.host}${grown}`,
              cluster,
              replaced.capacity,
              more.request,
              true,
            ),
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
  const separated = paragraphs.flatMap((parts) => (parts.length > 0 ? ['', ...parts] : [])).slice(1);
  return [...separated, ...assumptionLines(assumptions)];
}
