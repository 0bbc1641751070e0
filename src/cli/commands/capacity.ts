/** `hacluster capacity`: says which nodes and how much storage are needed, and how many more virtual machines fit. */
import { answerMore, answerSizing, type MoreAnswers, type SizingAnswers } from '../../analysis/capacity/answers';
import type { Decisive } from '../../analysis/capacity/decisive';
import {
  isLimitedByQuorum,
  limitingFactorOf,
  smallestHostMb,
  type HostsNeeded,
} from '../../analysis/capacity/hosts-needed';
import type { CapacityLimit } from '../../analysis/capacity/limit';
import { countsByNode, type Capacity } from '../../analysis/capacity/more-machines';
import { poolSpaces, processorSupply } from '../../analysis/capacity/resources';
import { exemptServices } from '../../analysis/failures/services';
import type { Cluster } from '../../model/cluster';
import { createDesignReader } from '../../model/design';
import { bytesPerMb } from '../../model/memory';
import { coresOf } from '../../model/processors';
import { capacityText, type CapacityTopic } from '../../presentation/capacity/text';
import { formatAction } from '../../presentation/verdict';
import {
  printedOutcome,
  formatJson,
  UsageError,
  type CapacityCall,
  type CommandOutcome,
  type OnProgress,
} from '../call';
import { readSource, readToRun } from '../io/read';
import { hostNamed, notRunOutcome, runWithProgress } from './common';

function limitReport({ why, after, actions, service, needsMb, largestFreeMb }: CapacityLimit): object {
  return {
    kind: why,
    after: after.map(({ kind, name }) => `${kind} ${name}`),
    actions: actions.map(formatAction),
    vm: service.name,
    service_kind: service.kind,
    needed_mb: needsMb,
    largest_free_mb: largestFreeMb,
  };
}

function capacityReport(found: Capacity): object {
  const { survives, more, withoutPlacement, limit, processors } = found;
  return {
    survives,
    more,
    placement: countsByNode(found),
    more_without_placement: withoutPlacement,
    more_limited_by: processors ? 'processors' : limit?.why === 'memory' ? 'memory' : 'design',
    reason: limit ? limitReport(limit) : null,
  };
}

function toMb(bytes: number): number {
  return Math.round(bytes / bytesPerMb);
}

function decisiveReport(one: Decisive): object {
  const names = one.kind === 'machines' ? one.names : one.kind === 'rule' ? [one.name] : [];
  return { kind: one.kind, names, hosts_without: one.count };
}

function resourcesReport(hosts: HostsNeeded): object {
  const { totals, built, usableMb, ratio } = hosts;
  const supply = processorSupply(built, hosts);
  const pools = poolSpaces(built, totals).map(({ pool, raw, reserve, footprint, usable }) => ({
    name: pool.storage.name,
    nodes: pool.servers.length,
    raw_mb: toMb(raw),
    reserve_mb: toMb(reserve),
    footprint_mb: toMb(footprint),
    usable_mb: toMb(usable),
  }));
  return {
    memory: { needed_mb: totals.memoryMb, usable_per_host_mb: usableMb },
    processors: {
      needed: totals.processors,
      ratio,
      available: supply?.virtual ?? null,
      per_core: supply ? Math.round((100 * totals.processors) / supply.cores) / 100 : null,
    },
    storage: {
      provisioned_mb: toMb(totals.provisioned),
      in_use_mb: totals.inUse === undefined ? null : toMb(totals.inUse),
      pools,
    },
  };
}

/** The keys that describe the nodes are about `hosts_needed`, so about the design without an added witness. */
function report(
  cluster: Cluster,
  { started, sizing: { needed }, remarks }: SizingAnswers,
  { request, now, replaced }: MoreAnswers,
  smallestMb: number | undefined,
): object {
  const hosts = needed.withoutWitness ?? needed;
  return {
    version: 1,
    failures: request.failures,
    kinds: needed.kinds,
    vm_memory: request.vmMemory / bytesPerMb,
    vm_processors: request.vmProcessors ?? null,
    ...capacityReport(now),
    unprotected: exemptServices(cluster).map(({ kind, name, unprotected }) => ({ kind, name, why: unprotected })),
    stopped: started ? { count: started.count, fit: started.limit === undefined } : null,
    hosts_needed: hosts.count ?? null,
    hosts_needed_with_witness: needed.count ?? null,
    hosts_needed_with_recommended_reserve: (remarks.recommendedReserve ?? needed).count ?? null,
    hosts_needed_with_usual_ratio: (remarks.usualRatio ?? needed).count ?? null,
    decided_by: remarks.decisive.map(decisiveReport),
    hosts_for_quorum: isLimitedByQuorum(hosts),
    limited_by: limitingFactorOf(hosts) ?? null,
    growth: hosts.growth,
    host_memory: hosts.node.memory / bytesPerMb,
    host_reserve: hosts.node.reserve / bytesPerMb,
    host_processors: hosts.node.processors ?? null,
    host_cores: coresOf(hosts.node) ?? null,
    smallest_host_memory: smallestMb ?? null,
    ...resourcesReport(hosts),
    replaced: replaced
      ? { host: replaced.host, memory: replaced.memory / bytesPerMb, ...capacityReport(replaced.capacity) }
      : null,
  };
}

function firstTopic({ replace, vmMemory, vmProcessors }: CapacityCall): CapacityTopic {
  if (replace) return 'replaced';
  return (vmMemory ?? vmProcessors) === undefined ? 'hosts' : 'more';
}

/**
 * Checks whether the options describe new nodes in detail, or growth. The search for how many more virtual machines fit is
 * then skipped.
 */
function isOnlySizing(call: CapacityCall): boolean {
  return firstTopic(call) === 'hosts' && (call.hostProcessors ?? call.hostReserve ?? call.growth) !== undefined;
}

/** The exit status is 0 whatever the answer is. */
export function capacityCommand(call: CapacityCall, stdin: Uint8Array, onProgress: OnProgress): CommandOutcome {
  const reader = createDesignReader();
  const { design, errors } = readToRun(readSource(call.file, stdin), reader);
  if (errors.length > 0) return notRunOutcome(call.format, design.documents[0]?.file ?? call.file, errors);
  const { cluster } = design;
  if (cluster.nodes.all.length === 0)
    throw new UsageError(
      `${call.file} has no nodes, so nothing can run there. Add a node block, or import it again with --hosts and --host-memory.`,
    );
  const questions = {
    ...call,
    memory: call.hostMemory,
    reserve: call.hostReserve,
    processors: call.hostProcessors,
    replace: call.replace && { node: hostNamed(cluster, call.replace.host), memory: call.replace.memory },
  };
  const answers = runWithProgress(answerSizing(design, questions), 'failures simulated', onProgress);
  const more = (): MoreAnswers =>
    runWithProgress(answerMore(design, questions, reader), 'failures simulated with more virtual machines', onProgress);
  if (call.format === 'json') {
    const { needed } = answers.sizing;
    const smallestMb =
      (needed.withoutWitness ? undefined : answers.smallestMb) ??
      runWithProgress(smallestHostMb(cluster, needed.withoutWitness ?? needed), 'failures simulated', onProgress);
    return printedOutcome(formatJson(report(cluster, answers, more(), smallestMb)), true);
  }
  return printedOutcome(
    capacityText(cluster, answers, isOnlySizing(call) ? undefined : more(), firstTopic(call)),
    true,
  );
}
