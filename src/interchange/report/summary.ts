import type { Failure, Failures } from '../../analysis';
import type { Cluster } from '../../model/cluster';
import type { ClusterNode, VirtualMachine } from '../../model/elements';
import { listOf } from '../../model/words';
import { figuresOf } from './figures';
import type { Figure, FiguresInput } from './figures';
import { countRoles, isHost, kindWords, lostIn, mostNames, nameOf, namesOf, rangeOf, sayTime } from './words';
import type { Point } from './words';

/** The first lines of a report. */
export interface Summary {
  readonly isSound: boolean;
  readonly verdict: string;
  readonly sentences: readonly string[];
  readonly figures: readonly Figure[];
}

/** `1 virtual machine stays down`, `3 to 5 virtual machines stay down` or `up to 5 virtual machines stay down`. */
function stayDown(numbers: readonly number[], what = 'virtual machine'): string {
  const most = Math.max(...numbers);
  const count = numbers.includes(0) ? `up to ${String(most)}` : rangeOf(numbers);
  return `${count} ${what}${most === 1 ? ' stays' : 's stay'} down`;
}

/** The virtual machines that only one host can run, and that are down while it is. */
function boundIn(hosts: readonly Failure[]): readonly VirtualMachine[] {
  return [...new Set(hosts.flatMap(({ bound }) => bound))];
}

/** `running`: the virtual machines that run before any failure. */
function verdictOf(
  cluster: Cluster,
  hosts: readonly Failure[],
  without: Failure,
  running: number,
): Pick<Summary, 'isSound' | 'verdict'> {
  const down = [...without.lost, ...without.roles];
  if (down.length > 0)
    return {
      isSound: false,
      verdict: `${namesOf(down)} ${down.length === 1 ? 'does' : 'do'} not run in ${cluster.name}`,
    };
  if (hosts.length === 0) return { isSound: false, verdict: `${cluster.name} has no hosts` };
  const bound = boundIn(hosts);
  // If only one host can run each of them, there is nothing that survives.
  const isAllBound = bound.length > 0 && bound.length === running;
  const deadly = hosts
    .filter(({ lost, bound: own, roles }) => lost.length + roles.length > 0 || (isAllBound && own.length > 0))
    .map(nameOf);
  if (deadly.length === 0) {
    const except = bound.length > 0 ? `, except ${namesOf(bound)}, which only one host can run` : '';
    return { isSound: true, verdict: `${cluster.name} survives the loss of any one host${except}` };
  }
  const which =
    deadly.length === hosts.length && hosts.length > 1 ? 'any host' : listOf(deadly.slice(0, mostNames), 'or');
  return { isSound: false, verdict: `${cluster.name} does not survive the loss of ${which}` };
}

function hostSentences(hosts: readonly Failure[], running: number): readonly string[] {
  if (hosts.length === 1) return ['When the only host fails, everything is down until it is repaired.'];
  const when = `When one of the ${String(hosts.length)} hosts fails`;
  const lost = hosts.map((one) => one.lost.length);
  const bound = [...boundIn(hosts), ...new Set(hosts.flatMap(({ roles }) => roles))];
  const unmoved =
    bound.length > 0
      ? [`${namesOf(bound)} ${bound.length === 1 ? 'stays' : 'stay'} down until the host is repaired.`]
      : [];
  if (lost.some((count) => count > 0)) return [`${when}, ${stayDown(lost)} until it is repaired.`, ...unmoved];
  const longest = Math.max(0, ...hosts.map(({ longest_ms }) => longest_ms));
  const waited = Math.max(0, ...hosts.map(({ waited_ms }) => waited_ms));
  if (longest === 0) return [`${when}, no other virtual machine is interrupted.`, ...unmoved];
  const wait = waited > 0 ? `, including ${sayTime(waited)} in which Windows waits for the host to return` : '';
  return [
    `${when}, its ${running > 0 ? 'virtual machines' : 'roles'} are back on the others after ${sayTime(longest)} at most${wait}.`,
    ...unmoved,
  ];
}

function pairSentence(pairs: readonly Failure[] | undefined): readonly string[] {
  if (!pairs || pairs.length < 2) return [];
  const lost = pairs.map((one) => lostIn(one).length);
  const what = pairs.some(({ roles }) => roles.length > 0) ? 'role' : undefined;
  return lost.some((count) => count > 0)
    ? [`When two hosts fail at once, ${stayDown(lost, what)} until one is repaired.`]
    : ['Any two hosts can fail at once without a lasting outage.'];
}

function pointSentence(points: readonly Point[]): readonly string[] {
  const others = points.filter((one) => !isHost(one)).toSorted((one, other) => other.lost.length - one.lost.length);
  const [worst, ...rest] = others;
  const [fault] = worst?.faults ?? [];
  if (!worst || !fault) return [];
  const what =
    rest.length > 0 ? `one of ${String(others.length)} single points of failure` : 'a single point of failure';
  return [
    `The ${kindWords[fault.kind]} ${fault.name} is ${what}: without it, ${countRoles(worst.lost)} ${worst.lost.length === 1 ? 'is' : 'are'} down.`,
  ];
}

function lateSentence({ late }: Failures): readonly string[] {
  if (late.length === 0) return [];
  const [host, them] = late.length === 1 ? ['its host', 'it'] : ['their hosts', 'them'];
  return [`${namesOf(late)} cannot start at once on ${host} in the design; the cluster starts ${them} later.`];
}

function pausedSentence(nodes: readonly ClusterNode[]): readonly string[] {
  const paused = nodes.filter(({ values }) => values.state === 'paused').map(({ name }) => name);
  if (paused.length === 0) return [];
  const [is, takes, it] = paused.length === 1 ? ['is', 'takes', 'it is'] : ['are', 'take', 'they are'];
  return [`${listOf(paused)} ${is} paused and ${takes} no virtual machines until ${it} resumed.`];
}

/** What a summary is made of. */
interface SummaryInput extends FiguresInput {
  /** The single points of failure. */
  readonly points: readonly Point[];
}

/** Writes the verdict, its reasons in a few sentences, and four figures. */
export function summaryOf(input: SummaryInput): Summary {
  const { cluster, failures, hosts, points } = input;
  return {
    ...verdictOf(cluster, hosts, failures.without, failures.hosts.size),
    sentences:
      hosts.length === 0
        ? []
        : [
            ...hostSentences(hosts, failures.hosts.size),
            ...pairSentence(failures.pairs),
            ...pointSentence(points),
            ...lateSentence(failures),
            ...pausedSentence(cluster.nodes.all),
          ],
    figures: figuresOf(input),
  };
}
