/** The text of `hacluster capacity`. */
import type { MoreAnswers } from '../../analysis/capacity/answers';
import type { Remarks } from '../../analysis/capacity/decisive';
import type { HostsNeeded } from '../../analysis/capacity/hosts-needed';
import { tooManyOf, type Capacity, type CapacityRequest } from '../../analysis/capacity/more-machines';
import type { Sizing } from '../../analysis/capacity/sizing';
import { defaultNodes } from '../../analysis/capacity/todays-nodes';
import { servicesOf } from '../../analysis/failures/services';
import type { OpenQuestion } from '../../analysis/questions/question';
import type { Cluster } from '../../model/cluster';
import { bytesPerMb, formatMemory } from '../../model/memory';
import { formatCount, formatNumber, paragraph } from '../../util/text';
import { assumed, assumptionLines } from '../assumptions';
import {
  answer,
  deferred,
  heading,
  markOfState,
  table,
  variants,
  type AnswerMark,
  type Part,
  type Printout,
} from '../printout';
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

/** Each of these is computed when its text is due, and only once. */
export interface CapacityAnswers {
  readonly sizing: () => Sizing;
  readonly questions: () => readonly OpenQuestion[];
  readonly remarks: () => Remarks;
  readonly alternatives: () => readonly Alternative[];
  /** Undefined if only what is needed is asked for. */
  readonly more: () => MoreAnswers | undefined;
}

/** Returns some lines that an empty line sets off from the others; nothing if they do not apply. */
type Block = (cluster: Cluster, answers: CapacityAnswers) => Printout;

function afterEmptyLine(parts: Printout): Printout {
  return parts.length > 0 ? ['', ...parts] : [];
}

const verdictBlock: Block = (cluster, { sizing, questions }) => {
  const { state, title, detail } = sizingVerdict(cluster, sizing());
  return [answer(markOfState(state), `${title}.`), detail, ...questionLines(questionViews(cluster, questions()))];
};

const remarksBlock: Block = (_, { sizing, remarks }) => [
  ...remarksOf({ ...sizing(), remarks: remarks() }),
  ...reasonLines(sizing()),
];

const tablesBlock: Block = (cluster, { sizing, alternatives }) => {
  if (servicesOf(cluster).length === 0) return [];
  return [alternativesText(alternatives()), ...tables(defaultNodes(sizing()))].flatMap(afterEmptyLine).slice(1);
};

function withoutGrowth({ needed }: Sizing): string {
  return needed.growth > 0 ? ' and without growth' : '';
}

function moreBlock(isAsked: boolean): Block {
  return (cluster, { sizing, more }) => {
    const found = more();
    if (!found || !(found.now.survives || isAsked)) return [];
    return moreLines(`On today’s nodes${withoutGrowth(sizing())}`, cluster, found.now, found.request, isAsked);
  };
}

const replacedBlock: Block = (cluster, { sizing, more }) => {
  const found = more();
  if (!found?.replaced) return [];
  const { memory, host, capacity } = found.replaced;
  const nodes = `With ${formatMemory(memory / bytesPerMb)} in ${host}${withoutGrowth(sizing())}`;
  return moreLines(nodes, cluster, capacity, found.request, true);
};

const hostBlocks = [verdictBlock, remarksBlock, tablesBlock] as const;

const blocksByFirstTopic: Readonly<Record<CapacityTopic, readonly [Block, ...Block[]]>> = {
  hosts: [...hostBlocks, moreBlock(false)],
  more: [moreBlock(true), ...hostBlocks],
  replaced: [replacedBlock, ...hostBlocks, moreBlock(false)],
};

function assumptionsText(cluster: Cluster, { sizing, alternatives }: CapacityAnswers): Printout {
  const needed = defaultNodes(sizing());
  return assumptionLines([
    ...nodeAssumptions(cluster, needed),
    ...[
      ...describeStorageUnits(needed),
      ...describeUncountedMemory(cluster),
      ...describeAlternatives(alternatives(), needed),
    ].map(assumed),
  ]);
}

/** Formats the answers. A terminal gets the `errors` of the design with the headline, because the user may stop there. */
export function capacityText(
  cluster: Cluster,
  answers: CapacityAnswers,
  first: CapacityTopic,
  errors: Printout = [],
): Printout {
  const [headline, ...others] = blocksByFirstTopic[first];
  const rest = [
    ...others.map((block) => deferred(() => afterEmptyLine(block(cluster, answers)))),
    deferred(() => assumptionsText(cluster, answers)),
  ];
  return [
    ...headline(cluster, answers),
    variants(
      () => [...rest, ...errors],
      () => [...errors, ...rest],
    ),
  ];
}
