/** The remarks below the headline of `capacity`: what decides the number of nodes, and what would change it. */
import type { Decisive, Remarks } from '../../analysis/capacity/decisive';
import { isLimitedByQuorum, limitingFactorOf, type HostsNeeded } from '../../analysis/capacity/hosts-needed';
import { processorSupply, virtualPerCore } from '../../analysis/capacity/resources';
import { otherKinds } from '../../analysis/capacity/tolerance';
import type { Cluster } from '../../model/cluster';
import { bytesPerMb, formatMemory } from '../../model/memory';
import { formatSpace } from '../../model/pool-space';
import { processorRatio, usualPerCore } from '../../model/processors';
import { formatCount, formatList } from '../../util/text';
import { formatAnyNodes, formatPerCore, paragraph } from './sentences';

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

function decides({ count }: HostsNeeded, isOne = true): string {
  if (count === undefined) return `${isOne ? 'is' : 'are'} why no number is enough`;
  return `${isOne ? 'decides' : 'decide'} the number of nodes`;
}

function describeMachines(needed: HostsNeeded, one: Extract<Decisive, { kind: 'machines' }>): Remark {
  const { names, needs, memoryMb, count, countWithPriority } = one;
  const isOne = names.length === 1;
  const size = needs === 'memory' ? ` (${isOne ? '' : 'up to '}${formatMemory(memoryMb)})` : '';
  const what = {
    memory: 'that much memory free on one node',
    processors: 'a node with as many logical processors as it has virtual ones',
    devices: 'a node with its devices',
  }[needs];
  const them = isOne ? 'it' : 'them';
  return {
    title: `${formatList(names)}${size} ${decides(needed, isOne)}`,
    text: paragraph(
      `${isOne ? 'It' : 'Each'} needs ${what}${needed.kinds.length > 0 ? ', also after a failure' : ''}.`,
      `Without ${them}, ${formatInstead(needed, count)}.`,
      countWithPriority !== undefined &&
        `With priority = high in ${isOne ? 'its role' : 'their roles'}, ${countWithPriority} would do.`,
    ),
  };
}

/** Says what decides the number of nodes, and how many would do without it. */
function describeDecisive(needed: HostsNeeded, one: Decisive): Remark {
  const instead = formatInstead(needed, one.count);
  const remark = (subject: string, text: string): Remark => ({ title: `${subject} ${decides(needed)}`, text });
  switch (one.kind) {
    case 'machines':
      return describeMachines(needed, one);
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
        `If the design only had to survive ${formatAnyNodes(needed.failures)}, ${instead}.`,
      );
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

function describeWitness({ count }: HostsNeeded): Remark {
  return {
    title: `Without a witness, ${count === undefined ? 'no number of nodes is enough' : `you need ${count} nodes`}`,
    text: 'The witness must not fail together with them: it can be a file share on another server.',
  };
}

/** Returns all remarks on an answer: first what would need more nodes, then what would need fewer. */
export function remarksOf(cluster: Cluster, needed: HostsNeeded, remarks: Remarks): readonly Remark[] {
  const { decisive, recommendedReserve, usualRatio } = remarks;
  return [
    ...(needed.withoutWitness ? [describeWitness(needed.withoutWitness)] : []),
    ...(usualRatio ? [describeRatio(cluster, needed, usualRatio)] : []),
    ...(recommendedReserve ? [describeReserve(needed, recommendedReserve)] : []),
    ...decisive.map((one) => describeDecisive(needed, one)),
  ];
}

/** Returns the remarks as lines of text. */
export function remarkLines(cluster: Cluster, needed: HostsNeeded, remarks: Remarks): readonly string[] {
  return remarksOf(cluster, needed, remarks).map(({ title, text }) => `${title}. ${text}`);
}

/** Names what limits a number of nodes in a few words; empty if no smaller cluster would have a node left. */
export function limitLabel(needed: HostsNeeded, decisive: readonly Decisive[] = []): string {
  const machines = decisive.find((one) => one.kind === 'machines');
  if (decisive.some(({ kind }) => kind === 'rule')) return 'a rule';
  if (machines?.needs === 'devices') return 'devices';
  if (machines) return machines.names.length === 1 ? 'one large VM' : 'large VMs';
  if (needed.shortage?.kind === 'volume') return 'resiliency';
  if (isLimitedByQuorum(needed)) return 'quorum';
  const factor = limitingFactorOf(needed);
  return factor === 'design' ? 'the design' : (factor ?? '');
}
