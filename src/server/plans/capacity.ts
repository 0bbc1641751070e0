import {
  furtherMachines,
  hostsNeeded,
  largestHost,
  loadsAfter,
  memoryInUse,
  sayAllStarted,
  sayNotCounted,
  saySmallerHosts,
  sayWhyNotMore,
  smallestHostMb,
  startAll,
  startedMachines,
  usualMemory,
  whyNotFewer,
  withHostMemory,
} from '../../analysis';
import type { AllStarted, Capacity, CapacityRequest, HostsNeeded } from '../../analysis';
import { createDocument } from '../../language/document';
import type { Document } from '../../language/document';
import { writeSize } from '../../language/schema/units';
import type { Cluster } from '../../model/cluster';
import { createDesignReader } from '../../model/design';
import type { Design, DesignReader } from '../../model/design';
import type { ClusterNode } from '../../model/elements';
import { bytesPerMb, mbPerGb, nodeMb, sayMemory } from '../../model/memory';
import { listOf } from '../../model/words';
import type {
  CapacityHosts,
  CapacityMore,
  CapacityReplaced,
  PlanAnswer,
  PlanReason,
  PlanValues,
} from '../../protocol/plans';
import { figure, figureOf } from '../figures';

const bytesPerGb = mbPerGb * bytesPerMb;

/** Memory of a virtual machine if the design has none to go by, GB. */
const usualGb = 8;

/** What the page shows at most. */
const most = { bars: 12, sizes: 12 } as const;

/** Memory that servers are sold with, GB. */
const serverSizes = [64, 128, 192, 256, 384, 512, 768, 1024, 1536, 2048, 3072, 4096, 6144, 8192] as const;

/** A calculation that lets others take turns. */
export type Work<T> = Generator<unknown, T, undefined>;

/** A design with other hosts; its name tells it from the others. */
export interface Variant {
  readonly name: string;
  readonly documents: readonly Document[];
}

/** Finds out the capacity of a variant of the design. */
export type CapacityOf = (variant: Variant, request: CapacityRequest) => Work<Capacity>;

/** The design as it is. */
export function asItIs({ documents }: Design): Variant {
  return { name: 'As it is', documents };
}

/** The request behind the first question of the page: what the user has chosen, else what the design suggests. */
export function requestOf(cluster: Cluster, { vmMemory, failures }: PlanValues): CapacityRequest {
  return {
    failures: failures ?? Math.max(1, cluster.tolerates),
    vmMemory: vmMemory === undefined ? (usualMemory(cluster) ?? usualGb * bytesPerGb) : vmMemory * bytesPerGb,
  };
}

function hostsFail(failures: number): string {
  if (failures === 0) return 'while no host fails';
  return failures === 1 ? 'if any one host fails' : `if any ${String(failures)} hosts fail`;
}

function moreText({ more }: Capacity): string {
  return more === undefined || more === 0 ? 'No more VMs' : figureOf(more, 'more VM');
}

function whyNotMore(found: Capacity): PlanReason {
  const { more } = found;
  return { question: more === undefined ? 'Why?' : `Why not ${figure(more + 1)}?`, text: sayWhyNotMore(found) };
}

function answerOf(found: Capacity, cluster: Cluster, { failures, vmMemory }: CapacityRequest): PlanAnswer {
  const { more } = found;
  const why = whyNotMore(found);
  const size = sayMemory(vmMemory / bytesPerMb);
  const running = startedMachines(cluster).length;
  if (more === undefined) {
    const detail = `Some of its ${figureOf(running, 'VM')} do not run ${hostsFail(failures)}.`;
    const title = found.limit?.why === 'memory' ? 'The design needs more memory already' : 'Some VMs are down already';
    return { verdict: { state: 'failed', title, detail }, why };
  }
  const all = running + more;
  const detail =
    more === 0 && found.limit
      ? `Not one of ${size} fits: all ${figureOf(all, 'VM')} would no longer run ${hostsFail(failures)}.`
      : `${more > 0 ? `With ${size} each. ` : ''}All ${figureOf(all, 'VM')} still run ${hostsFail(failures)}.`;
  return { verdict: { state: more === 0 ? 'pending' : 'online', title: moreText(found), detail }, why };
}

/** The design with a further virtual machine on each of these hosts, and their declarations. */
export function withMachines(
  { documents, cluster }: Design,
  hosts: readonly ClusterNode[],
  vmMemory: number,
): { readonly text: string; readonly documents: readonly Document[] } {
  const text = furtherMachines(cluster, hosts, vmMemory);
  return { text, documents: [...documents, createDocument('', text)] };
}

/** One virtual machine of each size, the most common sizes first. */
function likeIn({ virtualMachines }: Cluster): CapacityMore['like'] {
  const bySize = new Map<number, { readonly name: string; count: number }>();
  for (const { name, values } of virtualMachines.all) {
    if (!values.memory) continue;
    const size = bySize.get(values.memory) ?? { name, count: 0 };
    size.count += 1;
    bySize.set(values.memory, size);
  }
  return [...bySize]
    .toSorted(([, one], [, other]) => other.count - one.count)
    .slice(0, most.sizes)
    .map(([memory, { name }]) => ({ name, memory: memory / bytesPerGb }))
    .toSorted((one, other) => one.memory - other.memory);
}

/** Finds out whether everything that is stopped could be started. */
export type StartAll = (failures: number) => Work<AllStarted | undefined>;

/** How many more virtual machines fit, and how full the hosts are after the failure that limits it. */
export function* morePart(
  design: Design,
  values: PlanValues,
  capacityOf: CapacityOf,
  startAllIn: StartAll = (failures) => startAll(design.documents, design.cluster, failures),
  reader: DesignReader = createDesignReader(),
): Work<CapacityMore> {
  const { cluster } = design;
  const request = requestOf(cluster, values);
  const found = yield* capacityOf(asItIs(design), request);
  const more = found.more ?? 0;
  const started = found.more === undefined ? undefined : yield* startAllIn(request.failures);
  const after = found.limit?.after ?? [];
  const { documents } = withMachines(design, found.hosts.slice(0, more), request.vmMemory);
  const loads = loadsAfter(cluster, more === 0 ? cluster : reader.read(documents).cluster, after);
  const shown = loads
    .toSorted((one, other) => one.freeMb - other.freeMb)
    .slice(0, most.bars)
    .toSorted((one, other) => one.node.id - other.node.id);
  const bars = shown.map(({ node, usedMb, newMb, freeMb }) => {
    const all = Math.max(1, usedMb + newMb + freeMb);
    const why = `${sayMemory(nodeMb(node))} for VMs, of which ${sayMemory(usedMb + newMb)} are in use. The host keeps ${sayMemory(node.values.memory_reserve / bytesPerMb)} for itself.`;
    return {
      host: node.name,
      used: usedMb / all,
      added: newMb / all,
      free: { text: `${sayMemory(freeMb)} free`, why },
    };
  });
  const lost = after.length === 0 ? '' : ` after the loss of ${listOf(after.map(({ name }) => name))}`;
  return {
    part: 'more',
    about: `${cluster.name}, ${figureOf(cluster.nodes.all.length, 'host')}, ${figureOf(cluster.virtualMachines.all.length, 'VM')}`,
    ...answerOf(found, cluster, request),
    vmMemory: request.vmMemory / bytesPerGb,
    failures: request.failures,
    more,
    stopped: started ? sayAllStarted(started, 'VM') : null,
    // A copy has no place from which it could include other files.
    canStepThrough: after.length > 0 && design.documents.length === 1,
    like: likeIn(cluster),
    title: more === 0 ? `Memory of the hosts${lost}` : `With ${figure(more)} more,${lost || ' without a failure'}`,
    bars,
    others: loads.length - shown.length,
  };
}

/** The host with the least memory: the first one to be replaced. */
function smallestHost({ nodes }: Cluster): ClusterNode | undefined {
  return nodes.all.toSorted((one, other) => nodeMb(one) - nodeMb(other))[0];
}

/** The host that is replaced, and the memory of the new one in bytes. */
export function replacementOf(
  cluster: Cluster,
  { host: name, hostMemory }: PlanValues,
): { readonly host: ClusterNode; readonly memory: number } | undefined {
  const host = cluster.nodes.get(name?.toLowerCase() ?? '') ?? smallestHost(cluster);
  if (!host) return undefined;
  return { host, memory: hostMemory === undefined ? 2 * (host.values.memory ?? 0) : hostMemory * bytesPerGb };
}

/** A name that no node has. */
function newNode({ nodes }: Cluster): string {
  for (let number = nodes.all.length + 1; ; number += 1) {
    const name = `NEW-HOST-${String(number)}`;
    if (!nodes.get(name.toLowerCase())) return name;
  }
}

/** What a larger host gains, beside one more host like the largest. */
export function* replacedPart(
  design: Design,
  values: PlanValues,
  capacityOf: CapacityOf,
): Work<CapacityReplaced | undefined> {
  const { cluster, documents } = design;
  const request = requestOf(cluster, values);
  const replacement = replacementOf(cluster, values);
  const largest = largestHost(cluster);
  if (!replacement || !largest) return undefined;
  const { host, memory } = replacement;
  const size = largest.values.memory ?? 0;
  const further = `node "${newNode(cluster)}" { memory = ${writeSize(size)}  memory_reserve = ${writeSize(largest.values.memory_reserve)} }`;
  const variants: readonly Variant[] = [
    asItIs(design),
    {
      name: `${host.name} with ${sayMemory(memory / bytesPerMb)}`,
      documents: withHostMemory(documents, host, memory),
    },
    {
      name: `One more host with ${sayMemory(size / bytesPerMb)}`,
      documents: [...documents, createDocument('', further)],
    },
  ];
  const found: Capacity[] = [];
  for (const variant of variants) found.push(yield* capacityOf(variant, request));
  const [now, then] = found;
  const [before, after] = [now?.more ?? 0, then?.more ?? 0];
  const gained = after - before;
  const isLimit = then?.limit?.after.some(({ key }) => key === host.key) === true;
  const detail =
    gained === 0
      ? `The new host changes nothing${isLimit ? ': it can fail itself' : ''}.`
      : `${figureOf(Math.abs(gained), 'VM')} of ${sayMemory(request.vmMemory / bytesPerMb)} ${gained > 0 ? 'more' : 'fewer'} than today, ${hostsFail(request.failures)}.`;
  return {
    part: 'replaced',
    verdict: {
      state: gained > 0 ? 'online' : gained < 0 ? 'failed' : 'pending',
      title:
        gained === 0 ? `${figure(after)} more VMs, as today` : `${figure(after)} more VMs instead of ${figure(before)}`,
      detail,
    },
    why: then ? whyNotMore(then) : null,
    host: host.name,
    hostMemory: memory / bytesPerGb,
    hosts: cluster.nodes.all.map(({ name }) => name),
    rows: found.map((one, index) => ({
      label: variants[index]?.name ?? '',
      more: one.more ?? 0,
      why: whyNotMore(one),
    })),
  };
}

function reserveGb({ values }: ClusterNode): number {
  return values.memory_reserve / bytesPerGb;
}

/** The memory that was chosen among sizes of servers: one smaller, two larger. */
function sizesAround(chosen: number): readonly number[] {
  const smaller = serverSizes.filter((size) => size < chosen).slice(-1);
  return [...smaller, chosen, ...serverSizes.filter((size) => size > chosen).slice(0, 3 - smaller.length)];
}

/** How many equal hosts the virtual machines of the design need. */
export function hostsPart(cluster: Cluster, values: PlanValues): CapacityHosts | undefined {
  const largest = largestHost(cluster);
  if (!largest) return undefined;
  const { failures } = requestOf(cluster, values);
  const newMemory = values.newMemory ?? (largest.values.memory ?? 0) / bytesPerGb;
  const usableMb = (size: number): number => (size - reserveGb(largest)) * mbPerGb;
  const sizes = memoryInUse(cluster);
  const total = sizes.reduce((sum, one) => sum + one, 0);
  const needed = (size: number): HostsNeeded | undefined =>
    usableMb(size) > 0 ? hostsNeeded(cluster, usableMb(size), failures) : undefined;
  const found = needed(newMemory);
  const hosts = found?.count;
  const rows = sizesAround(newMemory).map((memory) => {
    const count = memory === newMemory ? hosts : needed(memory)?.count;
    if (count === undefined) return { memory, hosts: null, free: null };
    const all = (count - failures) * usableMb(memory);
    const why = `${figureOf(count - failures, 'remaining host')} ${count - failures === 1 ? 'has' : 'have'} ${sayMemory(all)} for VMs, and ${sayMemory(total)} are in use. Each host keeps ${sayMemory(reserveGb(largest) * mbPerGb)} for itself.`;
    return { memory, hosts: count, free: { text: sayMemory(all - total), why } };
  });
  const running = figureOf(startedMachines(cluster).length, 'running VM');
  const needs = `The ${running} need ${sayMemory(total)}.${sayNotCounted(cluster)}`;
  const why = whyNotFewer(cluster, usableMb(newMemory), failures, found);
  if (hosts === undefined) {
    const verdict = { state: 'failed', title: 'Larger hosts are needed', detail: needs } as const;
    return { part: 'hosts', verdict, why: { question: 'Why?', text: why ?? '' }, newMemory, rows };
  }
  const left = hosts - failures;
  const smallest = smallestHostMb(cluster, left, usableMb(newMemory)) / mbPerGb + reserveGb(largest);
  const reserve =
    failures === 0
      ? 'None of the hosts can fail.'
      : `${failures === 1 ? 'Any one' : `Any ${String(failures)}`} of the hosts can fail.`;
  return {
    part: 'hosts',
    verdict: {
      state: 'online',
      title: `${figureOf(hosts, 'host')} with ${sayMemory(newMemory * mbPerGb)}`,
      detail: `${needs} ${reserve}${smallest < newMemory ? ` ${saySmallerHosts(cluster, left, smallest * mbPerGb, reserveGb(largest) * mbPerGb)}` : ''}`,
    },
    why: why === undefined ? null : { question: `Why not ${String(hosts - 1)}?`, text: why },
    newMemory,
    rows,
  };
}
