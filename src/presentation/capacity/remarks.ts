/** The remarks below the headline of `capacity`, a sentence each: what the answer lacks, what decides its number, and what would change it. */
import type { Decisive } from '../../analysis/capacity/decisive';
import type { HostsNeeded } from '../../analysis/capacity/hosts-needed';
import type { GivenUp } from '../../analysis/capacity/location-losses';
import { areNodesEnough, type ExplainedSizing, type Sizing } from '../../analysis/capacity/sizing';
import { tooSmallDisks } from '../../analysis/capacity/storage';
import { otherKinds } from '../../analysis/capacity/tolerance';
import { initiallyRunningMachines, stoppedMachines } from '../../analysis/failures/services';
import { bytesPerMb, formatMemory, machineMb, nodeMb } from '../../model/memory';
import { resiliencyNames } from '../../model/pools';
import { lacksProcessors, usualPerCore } from '../../model/processors';
import { distinct } from '../../util/arrays';
import { formatCount, formatList, formatSome, paragraph } from '../../util/text';
import { formatFault } from '../verdict';
import { describeDeclared, formatToBuy } from './resources';
import { describeLostTargets, formatInAll } from './sentences';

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

const settingNouns = {
  feature: 'the feature',
  virtual_switch: 'virtual switch',
  network: 'network',
  storage: 'a path to',
} as const;

/** Names the settings that an answer counts on; undefined if the nodes have them all. */
export function describeCorrections({ corrections = [] }: Pick<HostsNeeded, 'corrections'>): string | undefined {
  const parts = corrections.map(({ kind, name, nodes }) => `${settingNouns[kind]} ${name} on ${formatSome(nodes)}`);
  return parts.length > 0 ? `First add ${parts.join('; ')}.` : undefined;
}

function describeTargetsGivenUp({ lostTargets }: HostsNeeded): string | undefined {
  return lostTargets.length > 0 ? `These nodes miss a target. ${describeLostTargets(lostTargets)}` : undefined;
}

function describePreemption({ preempts }: HostsNeeded): string | undefined {
  return preempts ? 'With these nodes, a failover stops VMs of lower priority to free memory.' : undefined;
}

export function describeResiliencyChanges({ resiliencyChanges }: HostsNeeded): string | undefined {
  const [first] = resiliencyChanges;
  if (!first) return undefined;
  const names = formatSome(resiliencyChanges.map(({ disk }) => disk.name));
  return `These nodes change ${names} from ${resiliencyNames[first.before]} to ${resiliencyNames[first.after]}: a volume that exists must be created again.`;
}

/** Names the stopped virtual machines for which a node is too small even if it is empty; undefined if there are none. */
export function describeStopped({ built, count }: HostsNeeded): string | undefined {
  const names = stoppedMachines(built)
    .filter((machine) =>
      built.nodes.all.every((node) => machineMb(machine) > nodeMb(node) || lacksProcessors(node, machine)),
    )
    .map(({ name }) => name);
  if (count === undefined || names.length === 0) return undefined;
  return `${formatSome(names)} ${names.length === 1 ? 'is' : 'are'} stopped, and too large to start on these nodes.`;
}

/** Names the disks of the design that are too small for its growth and free space; undefined if there are none. */
export function describeSmallDisks({ built, totals, growth, freeSpace }: HostsNeeded, unit = ''): string | undefined {
  const disks = tooSmallDisks(built, totals).map(({ name, size }) => `${name} needs ${formatToBuy(size)}${unit}`);
  if (disks.length === 0) return undefined;
  return `${growth > 0 ? 'To have space for the growth' : `To keep ${freeSpace}% free`}, ${formatSome(disks)}.`;
}

/** Says what decides the number of nodes, and how many would do without it. */
export function describeDecisive(needed: HostsNeeded, one: Decisive): string {
  const { withoutWitness, growth, node } = needed;
  const wouldDo = `${formatCount(one.count, 'node')}${formatInAll(needed)}${withoutWitness ? ' and a witness' : ''} would do`;
  switch (one.kind) {
    case 'machines': {
      const memory = `${one.names.length === 1 ? '' : 'up to '}${formatMemory(one.memoryMb)}${growth > 0 ? ' with growth' : ''}`;
      const needs = { memory, processors: 'many processors', devices: 'assigned devices' }[one.needs];
      return `Without ${formatList(one.names)} (${needs}), ${wouldDo}.`;
    }
    case 'priority':
      return `With priority = high for ${formatList(one.names)}, ${wouldDo}, but a failover could then stop VMs of lower priority to free memory.`;
    case 'rule':
      return `Without the ${one.rule === 'affinity_rule' ? 'affinity rule' : 'anti-affinity class'} ${one.name}, ${wouldDo}.`;
    case 'resiliency':
      return `With resiliency = ${one.other}, ${wouldDo}${one.other === 'two_way_mirror' ? ', but the data would have only two copies' : ''}. Existing volumes would have to be created again.`;
    case 'domain':
      return `With a further domain controller that does not fail with the others, ${wouldDo}.`;
    case 'volumes':
      return `With volumes no larger than they need to be, ${wouldDo}.`;
    case 'locations':
      return `If no ${formatList(otherKinds(needed), 'or')} could fail, ${wouldDo}.`;
    case 'kept': {
      const faults = distinct(one.givenUp.map(({ fault }) => fault)).map(formatFault);
      return `${wouldDo}, but less would come back after the loss of ${formatSome(faults)}.`;
    }
    case 'administrator':
      return `With the steps of an administrator after such a loss, ${wouldDo}.`;
    case 'reserve':
      return `With a memory_reserve of only ${formatMemory(one.reserve / bytesPerMb)} instead of ${formatMemory(node.reserve / bytesPerMb)}, ${wouldDo}.`;
  }
}

/** Returns `you need 5 nodes`. */
function formatOtherNeed(needed: HostsNeeded): string {
  const { count, withoutWitness } = needed;
  if (count === undefined)
    return needed.keepsNodes ? 'these nodes are not enough' : 'no number of these nodes is enough';
  return `you need ${formatCount(count, 'node')}${formatInAll(needed)}${withoutWitness ? ' and a witness' : ''}`;
}

function describeRecommendedReserve(needed: HostsNeeded): string {
  const reserves = needed.built.nodes.all.map(({ values }) => values.memory_reserve / bytesPerMb);
  const range = distinct([Math.min(...reserves), Math.max(...reserves)]).map((mb) => formatMemory(mb));
  return `With the recommended memory_reserve of ${range.join(' to ')}, ${formatOtherNeed(needed)}.`;
}

/** No number of nodes helps a virtual machine that has more processors than one of them. */
function describeTooFewProcessors({ built, node }: HostsNeeded): string | undefined {
  const { processors = Infinity } = node;
  const names = initiallyRunningMachines(built).flatMap(({ name, values }) =>
    values.processors > processors ? name : [],
  );
  if (names.length === 0) return undefined;
  return `A node has only ${formatCount(processors, 'logical processor')}, too few for ${formatSome(names)}.`;
}

/** Says what the nodes of an answer need first, and what they give up. */
export function drawbacksOf(needed: HostsNeeded): readonly string[] {
  return [
    describeCorrections(needed),
    describeGivenUp(needed.givenUp),
    describeTargetsGivenUp(needed),
    describePreemption(needed),
    describeResiliencyChanges(needed),
  ].flatMap((text) => (text ? [text] : []));
}

/** If the headline is about today's nodes, the drawbacks of fewer nodes must not read as theirs. */
function drawbacksBelowHeadline(sizing: Sizing): readonly string[] {
  const { needed, today } = sizing;
  const drawbacks = drawbacksOf(needed);
  if (!today || today.count === needed.count || !areNodesEnough(sizing)) return drawbacks;
  const ofMinimum = paragraph(
    `The minimum of ${formatCount(needed.built.nodes.all.length, 'node')} has a drawback.`,
    ...drawbacks,
  );
  return [...drawbacksOf(today), ...(drawbacks.length > 0 ? [ofMinimum] : [])];
}

/** Returns all remarks on an answer: first what it lacks, then what would need more nodes, then what would save the most. */
export function remarksOf(sizing: ExplainedSizing): readonly string[] {
  const { needed } = sizing;
  const { decisive, recommendedReserve, usualRatio, todaysDrives } = sizing.remarks;
  const { withoutWitness } = needed;
  // With a domain controller, an administrator or another priority, all that is asked for is still covered.
  const strongest =
    decisive.find(({ kind }) => kind === 'domain') ??
    decisive.find(({ kind }) => kind === 'administrator' || kind === 'priority') ??
    decisive.toSorted((one, other) => one.count - other.count)[0];
  return [
    ...drawbacksBelowHeadline(sizing),
    describeStopped(needed),
    describeDeclared(needed),
    describeSmallDisks(needed),
    withoutWitness && `Without a witness, ${formatOtherNeed(withoutWitness)}.`,
    todaysDrives && `Without more drives in each node, ${formatOtherNeed(todaysDrives)}.`,
    usualRatio &&
      `With the usual ${usualPerCore} virtual processors for each core, ${formatOtherNeed(usualRatio)}: set processors_per_core.`,
    recommendedReserve && describeRecommendedReserve(recommendedReserve),
    describeTooFewProcessors(needed),
    strongest && describeDecisive(needed, strongest),
  ].flatMap((text) => (text ? [text] : []));
}
