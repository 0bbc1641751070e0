/** The remarks below the headline of `capacity`: what decides the number of nodes, and what would change it. */
import type { Decisive, Remarks } from '../../analysis/capacity/decisive';
import {
  isLimitedByQuorum,
  lacksProcessorsToo,
  limitingFactorOf,
  type HostsNeeded,
} from '../../analysis/capacity/hosts-needed';
import { processorSupply, virtualPerCore } from '../../analysis/capacity/resources';
import type { GivenUp } from '../../analysis/capacity/location-losses';
import { keptKinds, otherKinds } from '../../analysis/capacity/tolerance';
import type { DownReason } from '../../analysis/failures/reasons';
import { initiallyRunningMachines, stoppedMachines } from '../../analysis/failures/services';
import { formatAny } from '../../analysis/failures/wording';
import type { Cluster } from '../../model/cluster';
import { bytesPerMb, formatMemory, machineMb } from '../../model/memory';
import { formatSpace } from '../../model/pool-space';
import { lacksProcessors, processorRatio, usualPerCore } from '../../model/processors';
import { distinct } from '../../util/arrays';
import { formatCount, formatList, formatSome, paragraph } from '../../util/text';
import { formatFault } from '../verdict';
import { formatIfStarted, formatPerCore } from './sentences';

/** The title is a sentence without its full stop. */
export interface Remark {
  readonly title: string;
  readonly text: string;
}

/** Returns `16 nodes would do instead of 29`. */
function formatInstead({ count, withoutWitness }: HostsNeeded, fewer: number): string {
  const nodes = `${formatCount(fewer, 'node')}${withoutWitness ? ' and a witness' : ''}`;
  return `${nodes} would do${count === undefined ? '' : ` instead of ${count}`}`;
}

/** `isFurther`: something else has been named before. */
function decides({ count }: HostsNeeded, isFurther: boolean, isOne = true): string {
  if (count === undefined) return `${isOne ? 'is' : 'are'} why no number is enough`;
  return `${isFurther ? 'also ' : ''}${isOne ? 'decides' : 'decide'} the number of nodes`;
}

function describeMachines(
  needed: HostsNeeded,
  one: Extract<Decisive, { kind: 'machines' }>,
  isFurther: boolean,
): Remark {
  const { names, needs, memoryMb, count, countWithPriority } = one;
  const isOne = names.length === 1;
  const size =
    needs === 'memory'
      ? ` (${isOne ? '' : 'up to '}${formatMemory(memoryMb)}${needed.growth > 0 ? ' with growth' : ''})`
      : '';
  const what = {
    memory: 'that much memory free on one node',
    processors: 'a node with as many logical processors as it has virtual ones',
    devices: 'a node with its devices',
  }[needs];
  const them = isOne ? 'it' : 'them';
  const down = needed.shortage?.kind === 'failure' ? needed.shortage.limit.service.name : undefined;
  return {
    title: `${formatList(names)}${size} ${decides(needed, isFurther, isOne)}`,
    text: paragraph(
      `${isOne ? 'It' : 'Each'} needs ${what}${needed.kinds.length > 0 ? ', also after a failure' : ''}.`,
      down !== undefined &&
        needed.count !== undefined &&
        !names.includes(down) &&
        `With fewer nodes, that leaves too little for ${down}.`,
      `Without ${them}, ${formatInstead(needed, count)}.`,
      countWithPriority !== undefined &&
        `With priority = high in ${isOne ? 'its role' : 'their roles'}, ${countWithPriority} would do, but a failover can then stop roles on other nodes to free memory, and take much longer.`,
    ),
  };
}

/** Further losses are only counted. */
const maxGivenUp = 2;

/** Says which services would stay down after the loss of a site or rack, although they run after it today. */
export function describeGivenUp(givenUp: readonly GivenUp[]): string {
  const named = distinct(givenUp.map(({ fault }) => fault)).slice(0, maxGivenUp);
  const others = distinct(givenUp.map(({ fault }) => fault)).length - named.length;
  return paragraph(
    ...givenUp
      .filter(({ fault }) => named.includes(fault))
      .map(({ fault, names, today }) =>
        today === 'by itself'
          ? `After the loss of ${formatFault(fault)}, ${formatSome(names)} would stay down; today ${names.length === 1 ? 'it needs' : 'they need'} no administrator.`
          : `After the loss of ${formatFault(fault)}, an administrator could no longer bring back ${formatSome(names)}.`,
      ),
    others > 0 && `${formatCount(others, 'other loss', 'other losses')} would be worse too.`,
  );
}

/** Returns the remark that belongs beside the headline; undefined if the nodes keep everything. */
export function givenUpRemark({ givenUp }: HostsNeeded): Remark | undefined {
  const kinds = formatList(distinct(givenUp.map(({ fault }) => fault.kind)), 'or');
  if (givenUp.length === 0) return undefined;
  return {
    title: `These nodes keep less running after the loss of a ${kinds} than today’s`,
    text: describeGivenUp(givenUp),
  };
}

/** Names the stopped virtual machines for which a node is too small even if it is empty; undefined if there are none. */
export function stoppedRemark({ built, usableMb, count }: HostsNeeded): Remark | undefined {
  const [node] = built.nodes.all;
  const names = stoppedMachines(built)
    .filter((machine) => machineMb(machine) > usableMb || (node && lacksProcessors(node, machine)))
    .map(({ name }) => name);
  if (count === undefined || names.length === 0) return undefined;
  return {
    title: `${formatSome(names)} could not start on any of these nodes`,
    text: `${names.length === 1 ? 'It is stopped and not counted, and needs' : 'They are stopped and not counted, and need'} more memory or processors than one node has.`,
  };
}

/** Says that the nodes of an answer are too small for the stopped virtual machines. */
export function tooFewWithStoppedRemark(cluster: Cluster, { growth }: HostsNeeded): Remark {
  const names = stoppedMachines(cluster).map(({ name }) => name);
  return {
    title: `${formatIfStarted(names.length, 'VM')}, these nodes would not be enough${growth > 0 ? ' with growth' : ''}`,
    text: `${formatSome(names)} ${names.length === 1 ? 'is' : 'are'} not counted. Only what runs in the design is.`,
  };
}

/** Says what decides the number of nodes, and how many would do without it. */
function describeDecisive(needed: HostsNeeded, one: Decisive, isFurther: boolean): Remark {
  const instead = formatInstead(needed, one.count);
  const remark = (subject: string, text: string): Remark => ({
    title: `${subject} ${decides(needed, isFurther)}`,
    text,
  });
  switch (one.kind) {
    case 'machines':
      return describeMachines(needed, one, isFurther);
    case 'rule':
      return remark(
        `The ${one.rule === 'affinity_rule' ? 'affinity rule' : 'anti-affinity class'} ${one.name}`,
        `Without it, ${instead}.`,
      );
    case 'resiliency': {
      const price = one.other === 'two_way_mirror' ? ', but the data would have only two copies' : '';
      return remark('The resiliency of the volumes', `With resiliency = ${one.other}, ${instead}${price}.`);
    }
    case 'volumes':
      return remark(
        'The size of the volumes',
        `If they were only as large as their contents, ${formatSpace(needed.totals.provisioned, Math.ceil)}, ${instead}.`,
      );
    case 'locations':
      return remark(
        `The loss of one ${formatList(otherKinds(needed), 'or')}`,
        `If the design only had to survive ${formatAny(['node'], needed.failures)}, ${instead}.`,
      );
    case 'kept':
      return remark(
        `What runs after the loss of a ${formatList(keptKinds(needed), 'or')} today`,
        `Without that, ${instead}. With so few: ${describeGivenUp(one.givenUp).replace(/^A/, 'a')}`,
      );
    case 'administrator':
      return {
        title: `With the steps of an administrator, ${instead}`,
        text: `An administrator can then bring everything back after the loss of a ${formatList(
          otherKinds(needed).filter((kind) => kind === 'site' || kind === 'rack'),
          'or',
        )}; it does not return by itself.`,
      };
    case 'reserve':
      return remark(
        `The reserve of ${formatMemory(needed.node.reserve / bytesPerMb)} in each node`,
        `With a memory_reserve of ${formatMemory(one.reserve / bytesPerMb)}, ${instead}, but that leaves little for the nodes themselves.`,
      );
  }
}

/** Returns `you need 5 nodes`. */
function formatOtherNeed({ count, withoutWitness }: HostsNeeded): string {
  if (count === undefined) return 'no number of these nodes is enough';
  return `you need ${formatCount(count, 'node')}${withoutWitness ? ' and a witness' : ''}`;
}

function describeReserve(needed: HostsNeeded, recommended: HostsNeeded): Remark {
  const [own, usual] = [needed, recommended].map(({ node }) => formatMemory(node.reserve / bytesPerMb));
  return {
    title: `With the recommended reserve of ${usual}, ${formatOtherNeed(recommended)}`,
    text: `In the design, each node keeps only ${own} for itself (memory_reserve).`,
  };
}

function describeRatio(cluster: Cluster, needed: HostsNeeded, usual: HostsNeeded): Remark {
  const supply = processorSupply(needed.built, needed);
  const today = virtualPerCore(cluster);
  const when = needed.kinds.length > 0 ? ' after a failure' : '';
  return {
    title: `With the usual ${usualPerCore} virtual processors for each core, ${formatOtherNeed(usual)}`,
    text: paragraph(
      `The design has no processor_ratio, so it allows ${processorRatio(cluster)} for each logical processor.`,
      supply &&
        `With ${formatCount(needed.built.nodes.all.length, 'node')}, each core carries ${formatPerCore(needed.totals.processors / supply.cores)}${when}${today === undefined ? '' : `; today it carries ${formatPerCore(today)}`}.`,
    ),
  };
}

/** No number of nodes helps a virtual machine that has more processors than one of them. */
function describeTooFewProcessors({ built, node }: HostsNeeded): readonly Remark[] {
  const { processors = Infinity } = node;
  const names = initiallyRunningMachines(built).flatMap(({ name, values }) =>
    values.processors > processors ? name : [],
  );
  if (names.length === 0) return [];
  return [
    {
      title: `A node has too few processors for ${formatSome(names)}`,
      text: `It has ${formatCount(processors, 'logical processor')}, and no virtual machine can have more virtual ones. Choose more cores.`,
    },
  ];
}

function describeWitness({ count }: HostsNeeded): Remark {
  return {
    title: `Without a witness, ${count === undefined ? 'no number of nodes is enough' : `you need ${count} nodes`}`,
    text: 'The witness must not fail together with them: it can be a file share on another server.',
  };
}

/** Returns all remarks on an answer: first what it gives up, then what would need more nodes, then what would need fewer. */
export function remarksOf(cluster: Cluster, needed: HostsNeeded, remarks: Remarks): readonly Remark[] {
  const { decisive, recommendedReserve, usualRatio } = remarks;
  return [
    ...[givenUpRemark(needed), stoppedRemark(needed)].filter((one) => one !== undefined),
    ...(needed.withoutWitness ? [describeWitness(needed.withoutWitness)] : []),
    ...(usualRatio ? [describeRatio(cluster, needed, usualRatio)] : []),
    ...(recommendedReserve ? [describeReserve(needed, recommendedReserve)] : []),
    ...(decisive.some(({ kind }) => kind === 'machines') ? [] : describeTooFewProcessors(needed)),
    ...decisive.map((one, index) => describeDecisive(needed, one, index > 0)),
  ];
}

/** Returns the remarks as lines of text. */
export function remarkLines(cluster: Cluster, needed: HostsNeeded, remarks: Remarks): readonly string[] {
  return remarksOf(cluster, needed, remarks).map(({ title, text }) => `${title}. ${text}`);
}

const failureLabels: Readonly<Partial<Record<DownReason, string>>> = {
  affinity: 'a rule',
  no_replica: 'replicas',
  no_device: 'devices',
  not_possible_owner: 'possible owners',
  no_path: 'paths to storage',
  disk: 'disks',
  guest_quorum: 'a guest cluster',
  too_few_hosts: 'an NLB cluster',
  no_domain: 'domain controllers',
};

/** Names what limits a number of nodes in a few words. */
export function limitLabel(needed: HostsNeeded, decisive: readonly Decisive[] = []): string {
  const machines = decisive.find((one) => one.kind === 'machines');
  if (decisive.some(({ kind }) => kind === 'rule')) return 'a rule';
  if (machines?.needs === 'devices') return 'devices';
  if (machines) return machines.names.length === 1 ? 'one large VM' : 'large VMs';
  if (needed.shortage?.kind === 'volume') return 'resiliency';
  if (isLimitedByQuorum(needed)) return 'quorum';
  const { shortage } = needed;
  const factor = limitingFactorOf(needed);
  if (lacksProcessorsToo(needed)) return 'memory, processors';
  if (factor !== 'design') return factor ?? 'fewest possible';
  if (shortage?.kind !== 'failure') return 'possible owners';
  return failureLabels[shortage.limit.why] ?? 'failover';
}
