/** Virtual machines that run on a node, but outside the cluster. */
import type { Cluster } from './cluster';
import type { ClusterNode, VirtualMachine } from './elements';
import { machineMb } from './memory';

export function unclusteredMachines({ virtualMachines }: Cluster): readonly VirtualMachine[] {
  return virtualMachines.all.filter(({ group, values }) => group === '' && values.state === 'running');
}

/** Checks whether a virtual machine runs, but has neither a role nor a host. No run has it, so verdicts try it on each node. */
export function lacksHost({ group, values }: VirtualMachine): boolean {
  return group === '' && values.state === 'running' && values.host === undefined;
}

export function machinesWithoutHost({ virtualMachines }: Cluster): readonly VirtualMachine[] {
  return virtualMachines.all.filter(lacksHost);
}

/** Returns the memory that running virtual machines outside the cluster take on a node, MB. */
export function unclusteredMb(cluster: Cluster): (node: ClusterNode) => number {
  const outside = unclusteredMachines(cluster);
  return ({ key }) =>
    outside.reduce((sum, machine) => sum + (machine.values.host?.key === key ? machineMb(machine) : 0), 0);
}
