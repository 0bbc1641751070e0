import {
  capacity,
  hostsNeeded,
  largestHost,
  sayGrowing,
  saySmallerHosts,
  smallestHostMb,
  startAll,
  startedMachines,
  usualMemory,
  whyNotFewer,
  withHostMemory,
} from '../../analysis';
import type { AllStarted, Capacity, HostsNeeded } from '../../analysis';
import type { Document } from '../../language/document';
import { createDesignReader } from '../../model/design';
import type { Design, DesignReader } from '../../model/design';
import type { ClusterNode } from '../../model/elements';
import { bytesPerMb } from '../../model/memory';
import { Unusable, answer, json } from '../call';
import type { CapacityCall, Outcome, Tell } from '../call';
import { readToRun } from '../design';
import { readSource } from '../files';
import { hostNamed } from '../hosts';
import { notRun } from '../not-run';
import { finish } from '../progress';
import { capacityText } from '../text/capacity';

/** The answers to one call. Memory in MB. */
export interface CapacityAnswers {
  readonly failures: number;
  readonly vmMb: number;
  readonly now: Capacity;
  readonly replaced: { readonly host: string; readonly memoryMb: number; readonly capacity: Capacity } | undefined;
  readonly hostMb: number;
  readonly hostsNeeded: HostsNeeded | undefined;
  /** Why fewer hosts are not enough; undefined if nothing needs to be said. */
  readonly whyNotFewer: string | undefined;
  /** The least memory of each host with which as many would do; undefined if there is no such number. */
  readonly smallestMb: number | undefined;
  /** The same as a sentence; undefined if the hosts cannot be smaller. */
  readonly smaller: string | undefined;
  /** Number of virtual machines that run. */
  readonly running: number;
  /** Undefined if none is stopped, or the design needs more memory already. */
  readonly started: AllStarted | undefined;
  /** Dynamic memory that is not counted, as a sentence. */
  readonly growing: string;
  /** Number of hosts that are up. */
  readonly up: number;
  /** What the call has asked about in particular. */
  readonly asked: 'more' | 'replaced' | 'hosts' | undefined;
}

/** Counts the further virtual machines on each host. */
export function placementOf({
  more = 0,
  hosts,
}: Capacity): readonly { readonly node: string; readonly count: number }[] {
  const counts = new Map<ClusterNode, number>();
  for (const host of hosts.slice(0, more)) counts.set(host, (counts.get(host) ?? 0) + 1);
  const inOrder = [...counts].toSorted(([one], [other]) => one.id - other.id);
  return inOrder.map(([{ name }, count]) => ({ node: name, count }));
}

function capacityReport(found: Capacity): object {
  const { more, limit } = found;
  const reason = limit && {
    kind: limit.why,
    after: limit.after.map(({ kind, name }) => `${kind} ${name}`),
    vm: limit.machine.name,
    needed_mb: limit.needsMb,
    largest_free_mb: limit.largestFreeMb,
  };
  return { survives: more !== undefined, more: more ?? 0, placement: placementOf(found), reason: reason ?? null };
}

function report(answers: CapacityAnswers): object {
  const { failures, vmMb, now, replaced, hostMb, hostsNeeded: hosts, smallestMb, started } = answers;
  return {
    version: 1,
    failures,
    vm_memory: vmMb,
    ...capacityReport(now),
    stopped: started ? { count: started.count, fit: started.limit === undefined } : null,
    hosts_needed: hosts?.count ?? null,
    hosts_for_quorum: hosts?.isForQuorum ?? false,
    host_memory: hostMb,
    smallest_host_memory: smallestMb ?? null,
    replaced: replaced
      ? { host: replaced.host, memory: replaced.memoryMb, ...capacityReport(replaced.capacity) }
      : null,
  };
}

function answers(
  { documents, cluster }: Design,
  reader: DesignReader,
  call: CapacityCall,
  tell: Tell,
): CapacityAnswers {
  const largest = largestHost(cluster);
  const vmMemory = call.vmMemory ?? usualMemory(cluster);
  if (!largest) throw new Unusable(`${call.file} has no nodes, so nothing can run there. Add a node block.`);
  if (vmMemory === undefined)
    throw new Unusable('say how large the new virtual machines are, for example --vm-memory 16GB.');
  const request = { failures: call.failures ?? Math.max(1, cluster.tolerates), vmMemory };
  const capacityOf = (changed: readonly Document[]): Capacity =>
    finish(capacity(changed, request, reader), 'combinations simulated', tell);
  const { replace } = call;
  const host = replace && hostNamed(cluster, replace.host);
  const hostMb = (call.hostMemory ?? largest.values.memory ?? 0) / bytesPerMb;
  const reserveMb = largest.values.memory_reserve / bytesPerMb;
  const usableMb = Math.floor(hostMb - reserveMb);
  const needed = hostsNeeded(cluster, usableMb, request.failures);
  const left = (needed?.count ?? 0) - request.failures;
  const smallestMb = needed && smallestHostMb(cluster, left, usableMb) + reserveMb;
  const now = capacityOf(documents);
  const all = startAll(documents, cluster, request.failures);
  const up = cluster.nodes.all.filter(({ values }) => values.state === 'up');
  return {
    failures: request.failures,
    vmMb: vmMemory / bytesPerMb,
    now,
    replaced: replace &&
      host && {
        host: host.name,
        memoryMb: replace.memory / bytesPerMb,
        capacity: capacityOf(withHostMemory(documents, host, replace.memory)),
      },
    hostMb,
    hostsNeeded: needed,
    whyNotFewer: whyNotFewer(cluster, usableMb, request.failures, needed),
    smallestMb,
    smaller:
      smallestMb !== undefined && smallestMb < hostMb
        ? saySmallerHosts(cluster, left, smallestMb, reserveMb)
        : undefined,
    running: startedMachines(cluster).length,
    started: now.more === undefined ? undefined : finish(all, 'losses simulated', tell),
    growing: sayGrowing(cluster),
    up: up.length,
    asked: replace
      ? 'replaced'
      : call.vmMemory !== undefined
        ? 'more'
        : call.hostMemory !== undefined
          ? 'hosts'
          : undefined,
  };
}

/** `hacluster capacity`: says how many more virtual machines fit. The exit status is always 0. */
export function capacityCommand(call: CapacityCall, stdin: Uint8Array, tell: Tell): Outcome {
  const reader = createDesignReader();
  const { design, errors } = readToRun(readSource(call.file, stdin), reader);
  if (errors.length > 0) return notRun(call.format, design.documents[0]?.file ?? call.file, errors);
  const found = answers(design, reader, call, tell);
  return answer(call.format === 'json' ? json(report(found)) : capacityText(found), true);
}
