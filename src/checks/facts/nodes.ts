import { ofEach, together } from '../../model/each';
import { isVirtualMachine } from '../../model/elements';
import type { Group } from '../../model/elements';
import { ownerListsOf } from '../../model/owners';
import { startingMachines, startingNode } from '../../model/start';
import { elementsIn, groupsIn, looseMachinesIn } from '../names/elements';
import { anyKey } from './said';
import type { FactTable } from './said';

/** Facts about the nodes that virtual machines can move to. */
export interface NodeFacts {
  /**
   * By node key: names of virtual machines, one for each group, that can run on the node. By `anyKey`: those that can
   * run on every node.
   */
  readonly mayHost: string;
  /**
   * By node key: one entry for each virtual machine that runs on the node at the start. By `anyKey`: one entry for each
   * group.
   */
  readonly running: true;
  /** By `anyKey`: one entry for each node whose processor generation is declared. */
  readonly generation: true;
  /** By `anyKey`: the number of logical processors of each node that declares it. */
  readonly logicalProcessors: number;
}

export const nodeFacts: FactTable<NodeFacts> = {
  mayHost: {
    about: ['virtual_machine'],
    collect: (bound) =>
      together(
        ofEach(groupsIn(bound), (group) => {
          const machine = group.resources.find(isVirtualMachine);
          return machine ? hostKeysOf(group).map((key) => [key, machine.name] as const) : [];
        }),
        ofEach(looseMachinesIn(bound), ({ name, values }) => (values.host ? [[values.host.key, name] as const] : [])),
      ),
  },
  running: {
    about: ['virtual_machine'],
    collect: (bound, { cluster }) =>
      together(
        ofEach(groupsIn(bound), (group) => {
          const machines = startingMachines(group);
          const node = machines.length > 0 ? startingNode(cluster, group) : undefined;
          const keys = node ? [anyKey, node.key] : [anyKey];
          return ofEach(machines, () => keys.map((key) => [key, true] as const));
        }),
        ofEach(looseMachinesIn(bound), ({ values }) =>
          values.host && values.state === 'running' ? [[values.host.key, true] as const] : [],
        ),
      ),
  },
  logicalProcessors: {
    about: ['node'],
    collect: (bound) =>
      ofEach(elementsIn(bound, 'node'), ({ values }) =>
        values.processors === undefined ? [] : [[anyKey, values.processors] as const],
      ),
  },
  generation: {
    about: ['processor_generation='],
    collect: (bound) =>
      ofEach(elementsIn(bound, 'node'), ({ values }) =>
        values.processor_generation === undefined ? [] : [[anyKey, true] as const],
      ),
  },
};

/** Returns the keys of the possible owners of a group; `anyKey` if no resource restricts them. */
function hostKeysOf(group: Group): readonly string[] {
  const [first, ...others] = ownerListsOf(group).map(({ owners }) => new Set(owners.map(({ key }) => key)));
  return first ? [...first].filter((key) => others.every((one) => one.has(key))) : [anyKey];
}
