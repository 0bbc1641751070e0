/** The column _If its node fails_, from the runs that the verdict of the design rests on. */

import { allDown } from '../../analysis/failures/outcome';
import { findService, type Service } from '../../analysis/failures/services';
import { simulateStart } from '../../analysis/placement/after-start';
import type { SingleFault, SingleFaults } from '../../analysis/tolerance/single-faults';
import { machineId } from '../../diagram/ids';
import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import type { VirtualMachine } from '../../model/elements';
import type { MachineCell, MachineOutages } from '../../protocol/machine-table';
import { timings } from '../../simulation/rules';
import { mapProgress } from '../../util/slices';

/** Sorts after every outage that ends. JSON has no infinity. */
const endless = Number.MAX_SAFE_INTEGER;

function outageCell(service: Service, result: SingleFault | undefined): MachineCell {
  const effect = result?.effects.find((candidate) => candidate.service === service.position);
  if (effect?.level === 'down') return { text: 'stays down', state: 'failed', amount: endless };
  if (effect?.level === 'unprotected') return { text: 'not protected', state: 'pending', amount: endless - 1 };
  if (!result || result.notTested.includes(service))
    return { text: 'not tested', state: 'pending', amount: endless - 2 };
  const [text, amount] = effect ? [formatRounded(effect.outage_ms), effect.outage_ms] : ['no outage', 0];
  return result.losingData.includes(service)
    ? { text: `${text}, data may be lost`, state: 'pending', amount }
    : { text, state: 'online', amount };
}

/** The node of a virtual machine is the one on which it runs once the cluster has started. */
export function* machineOutageCells(
  cluster: Cluster,
  { atRest, results }: SingleFaults,
): Generator<undefined, MachineOutages['cells'], undefined> {
  const state = yield* mapProgress(simulateStart(cluster, timings.maximumEvents), () => undefined);
  const byNode = new Map(
    results.filter(({ fault }) => fault.kind === 'node').map((result) => [result.fault.key, result]),
  );
  const downAtRest = new Set(allDown(atRest));
  const cellOf = (machine: VirtualMachine): MachineCell => {
    const service = findService(cluster, machine);
    if (!service) return { text: 'is off', state: 'offline' };
    if (downAtRest.has(service)) return { text: 'does not start', state: 'failed', amount: endless };
    const node = service.group ? state.get('group', service.group.name, 'owner') : machine.values.host?.name;
    return outageCell(service, typeof node === 'string' ? byNode.get(node.toLowerCase()) : undefined);
  };
  return Object.fromEntries(cluster.virtualMachines.all.map((machine) => [machineId(machine), cellOf(machine)]));
}
