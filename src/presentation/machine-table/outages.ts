/** The column _If its node fails_, from the runs that the verdict of the design rests on. */

import { allDown } from '../../analysis/failures/outcome';
import { findService, type Service } from '../../analysis/failures/services';
import type { FailureSimulator } from '../../analysis/failures/simulator';
import { simulateStart } from '../../analysis/placement/after-start';
import { plannedEffects } from '../../analysis/tolerance/planned-effects';
import type { SingleFault, SingleFaults } from '../../analysis/tolerance/single-faults';
import { machineId } from '../../diagram/ids';
import type { Cluster } from '../../model/cluster';
import { formatRounded } from '../../model/duration';
import type { VirtualMachine } from '../../model/elements';
import type { MachineCell, MachineOutages } from '../../protocol/machine-table';
import { timings } from '../../simulation/rules';
import { mapProgress } from '../../util/slices';
import { stateOfCell } from '../stated-verdict';

/** Sorts after every outage that ends. JSON has no infinity. */
const endless = Number.MAX_SAFE_INTEGER;

function outageCell(cluster: Cluster, service: Service, result: SingleFault | undefined): MachineCell {
  const effect = result?.effects.find((candidate) => candidate.service === service.position);
  if (effect?.level === 'down') return { text: 'stays down', state: 'failed', amount: endless };
  if (effect?.level === 'unprotected') return { text: 'not protected', state: 'pending', amount: endless - 1 };
  if (!result || result.notTested.includes(service))
    return { text: 'not tested', state: 'pending', amount: endless - 2 };
  const [text, amount] = effect ? [formatRounded(effect.outage_ms), effect.outage_ms] : ['no outage', 0];
  if (effect?.missedRto_ms !== undefined) return { text: `${text}, misses its RTO`, state: 'pending', amount };
  if (result.losingData.includes(service)) return { text: `${text}, data may be lost`, state: 'pending', amount };
  // An outage is never shown as good: it can be too long for an application that needs the virtual machine.
  return { text, state: stateOfCell(cluster, effect ? 'nothing_judged' : 'holds'), amount };
}

/** Gives the effects the times and the missed RTOs that `targets` counts. */
function* withTargets(simulator: FailureSimulator, result: SingleFault): Generator<undefined, SingleFault, undefined> {
  const { tiers, workloads } = simulator.cluster;
  if (tiers.all.length + workloads.all.length === 0) return result;
  yield;
  const planned = plannedEffects(simulator, simulator.outcomes([result.fault]));
  return { ...result, effects: result.effects.map(planned) };
}

/** The node of a virtual machine is the one on which it runs once the cluster has started. */
export function* machineOutageCells(
  simulator: FailureSimulator,
  { atRest, results }: SingleFaults,
): Generator<undefined, MachineOutages['cells'], undefined> {
  const { cluster } = simulator;
  const state = yield* mapProgress(simulateStart(cluster, timings.maximumEvents), () => undefined);
  const byNode = new Map<string, SingleFault>();
  for (const result of results.filter(({ fault }) => fault.kind === 'node'))
    byNode.set(result.fault.key, yield* withTargets(simulator, result));
  const downAtRest = new Set(allDown(atRest));
  const cellOf = (machine: VirtualMachine): MachineCell => {
    const service = findService(cluster, machine);
    if (!service) return { text: 'is off', state: 'offline' };
    if (downAtRest.has(service)) return { text: 'does not start', state: 'failed', amount: endless };
    const node = service.group ? state.get('group', service.group.name, 'owner') : machine.values.host?.name;
    return outageCell(cluster, service, typeof node === 'string' ? byNode.get(node.toLowerCase()) : undefined);
  };
  return Object.fromEntries(cluster.virtualMachines.all.map((machine) => [machineId(machine), cellOf(machine)]));
}
