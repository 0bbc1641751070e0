import { ofEach, together } from '../../model/each';
import type { ClusterNode, Group, VirtualMachine } from '../../model/elements';
import { machineMb } from '../../model/memory';
import { startingMachines, startingNode } from '../../model/start';
import type { BoundDeclaration } from '../../model/bind/declaration';
import { elementsIn, groupsIn, looseMachinesIn } from '../names/elements';
import type { Checked } from '../rule';
import { anyKey } from './said';
import type { FactTable } from './said';

/** Facts about the load of the nodes at the start of a simulation. */
export interface CapacityFacts {
  /** By node key: the groups on the node. */
  readonly groupsOn: Group;
  /** By node key: the virtual machines outside groups on the node. */
  readonly looseOn: VirtualMachine;
  /** By node key: one entry for each of `groupsOn` and `looseOn`. For rules that only need the number. */
  readonly hosts: true;
  /** By `anyKey`: virtual processors of each group that Windows places by load. */
  readonly roaming: number;
  /** By node key: memory used by its virtual machines, in MB. */
  readonly loadMb: number;
  /** By node key: number of virtual processors that run on the node. */
  readonly virtualProcessors: number;
}

export const capacityFacts: FactTable<CapacityFacts> = {
  groupsOn: {
    about: ['group'],
    collect: (bound, { cluster }) =>
      ofEach(groupsIn(bound), (group) => {
        const node = startingNode(cluster, group);
        return node ? [[node.key, group] as const] : [];
      }),
  },
  looseOn: {
    about: ['host='],
    collect: (bound) =>
      ofEach(looseMachinesIn(bound), (machine) =>
        machine.values.host ? [[machine.values.host.key, machine] as const] : [],
      ),
  },
  hosts: {
    about: ['group', 'virtual_machine'],
    collect: (bound, { cluster }) =>
      together(
        ofEach(groupsIn(bound), (group) => oneOn(startingNode(cluster, group))),
        ofEach(looseMachinesIn(bound), ({ values }) => oneOn(values.host)),
      ),
  },
  roaming: {
    about: ['group'],
    collect: (bound, { cluster }) =>
      ofEach(groupsIn(bound), (group) =>
        startingNode(cluster, group) ? [] : [[anyKey, processorsOf(startingMachines(group))] as const],
      ),
  },
};

/** Totals computed from the facts of the first step. Rules that use a total only run again if it has changed. */
export const loadFacts: FactTable<CapacityFacts> = {
  loadMb: {
    about: ['node'],
    collect: (bound, design) => nodesIn(bound).map((node) => [node.key, loadOf(design, node)]),
  },
  virtualProcessors: {
    about: ['node'],
    collect: (bound, design) => nodesIn(bound).map((node) => [node.key, processorsOf(machinesOn(design, node))]),
  },
};

function oneOn(node: Pick<ClusterNode, 'key'> | undefined): readonly (readonly [string, true])[] {
  return node ? [[node.key, true]] : [];
}

function nodesIn(bound: BoundDeclaration): readonly Pick<ClusterNode, 'key' | 'values'>[] {
  return elementsIn(bound, 'node');
}

function loadOf(design: Checked, node: Pick<ClusterNode, 'key'>): number {
  return machinesOn(design, node).reduce((sum, machine) => sum + machineMb(machine), 0);
}

function processorsOf(machines: readonly VirtualMachine[]): number {
  return machines.reduce((sum, { values }) => sum + values.processors, 0);
}

/**
 * Returns the virtual machines that run on a node at the start. Those outside groups come first, as in a simulation.
 */
export function machinesOn({ facts }: Checked, { key }: Pick<ClusterNode, 'key'>): readonly VirtualMachine[] {
  const loose = facts.looseOn(key).filter(({ values }) => values.state === 'running');
  return together(loose, ofEach(facts.groupsOn(key), startingMachines));
}
