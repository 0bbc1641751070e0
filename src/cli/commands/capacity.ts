/** `hacluster capacity`: says how many nodes are needed, and how many more virtual machines fit. */
import { answerCapacity, type CapacityAnswers } from '../../analysis/capacity/answers';
import { largestNode } from '../../analysis/capacity/equal-nodes';
import { isForQuorum } from '../../analysis/capacity/hosts-needed';
import type { Limit } from '../../analysis/capacity/limit';
import { capacityRequest, countsByNode, type Capacity } from '../../analysis/capacity/more-machines';
import { exemptServices } from '../../analysis/failures/services';
import type { Cluster } from '../../model/cluster';
import { createDesignReader } from '../../model/design';
import { bytesPerMb } from '../../model/memory';
import { capacityText, type CapacityTopic } from '../../presentation/capacity/text';
import { formatAction } from '../../presentation/verdict';
import { answer, json, Unusable, type CapacityCall, type CommandOutcome, type OnProgress } from '../call';
import { readSource, readToRun } from '../io/read';
import { hostNamed, notRun, runWithProgress } from './common';

function limitReport({ why, after, actions, service, needsMb, largestFreeMb }: Limit): object {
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
  const { survives, more, withoutPlacement, limit } = found;
  return {
    survives,
    more,
    placement: countsByNode(found),
    more_without_placement: withoutPlacement,
    reason: limit ? limitReport(limit) : null,
  };
}

function report(cluster: Cluster, { request, now, replaced, started, hosts, smallestMb }: CapacityAnswers): object {
  return {
    version: 1,
    failures: request.failures,
    vm_memory: request.vmMemory / bytesPerMb,
    ...capacityReport(now),
    unprotected: exemptServices(cluster).map(({ kind, name, unprotected }) => ({ kind, name, why: unprotected })),
    stopped: started ? { count: started.count, fit: started.limit === undefined } : null,
    hosts_needed: hosts.count ?? null,
    hosts_for_quorum: isForQuorum(hosts),
    host_memory: hosts.hostMb,
    smallest_host_memory: smallestMb ?? null,
    replaced: replaced
      ? { host: replaced.host, memory: replaced.memoryMb, ...capacityReport(replaced.capacity) }
      : null,
  };
}

function topicsOf({ replace, vmMemory, hostMemory }: CapacityCall): readonly CapacityTopic[] {
  const options = { replaced: replace, more: vmMemory, hosts: hostMemory };
  return (['replaced', 'more', 'hosts'] as const).filter((topic) => options[topic] !== undefined);
}

/** The exit status is 0 whatever the answer is. */
export function capacityCommand(call: CapacityCall, stdin: Uint8Array, onProgress: OnProgress): CommandOutcome {
  const reader = createDesignReader();
  const { design, errors } = readToRun(readSource(call.file, stdin), reader);
  if (errors.length > 0) return notRun(call.format, design.documents[0]?.file ?? call.file, errors);
  const { cluster } = design;
  const largest = largestNode(cluster.nodes.all);
  if (!largest) throw new Unusable(`${call.file} has no nodes, so nothing can run there. Add a node block.`);
  const questions = {
    ...capacityRequest(cluster, call.failures, call.vmMemory),
    hostMemory: call.hostMemory ?? largest.values.memory ?? 0,
    replace: call.replace && { node: hostNamed(cluster, call.replace.host), memory: call.replace.memory },
  };
  const answers = runWithProgress(answerCapacity(design, questions, reader), 'failures simulated', onProgress);
  const text = call.format === 'json' ? json(report(cluster, answers)) : capacityText(cluster, answers, topicsOf(call));
  return answer(text, true);
}
