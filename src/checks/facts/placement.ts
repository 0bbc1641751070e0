/** Facts about nodes, the memory used on them, and affinity. */

import type { BoundDeclaration } from '../../model/bind/declaration';
import {
  attributeItemsOf,
  isVirtualMachine,
  type ClusterNode,
  type Group,
  type VirtualMachine,
} from '../../model/elements';
import { machineMb } from '../../model/memory';
import { machinesOf, ownerListsOf, shouldRun, startingMachines, startingNode } from '../../model/owners';
import { logicalProcessorsOf } from '../../model/processors';
import { ofEach, concatenated } from '../../util/arrays';
import { classKeysOf } from '../edits/anti-affinity';
import { elementsIn, groupsIn, machineBlockWith, standaloneMachinesIn } from '../queries/elements';
import { memberRefs, runsLinux } from '../queries/guests';
import { nameFamilyOf } from '../queries/owners';
import { anyKey, type FactTable } from './fact';
import type { Checked, AffinityFacts, CapacityFacts, NodeFacts } from './types';

export const affinityFacts: FactTable<AffinityFacts> = {
  runningInClass: {
    about: ['anti_affinity_class_names='],
    collect: (bound) =>
      ofEach(
        groupsIn(bound).filter((group) => group.values.anti_affinity_class_names && shouldRun(group)),
        (group) => classKeysOf(group).map((name) => [name, group.key] as const),
      ),
  },
  affinityRules: {
    about: ['affinity_rule'],
    collect: (bound) =>
      elementsIn(bound, 'affinity_rule').flatMap(({ key, values }) =>
        (values.groups ?? []).map((group) => [group.key, key] as const),
      ),
  },
  families: {
    about: ['virtual_machine'],
    collect: (bound) =>
      ofEach(
        ofEach(groupsIn(bound), (group) => startingMachines(group)),
        ({ key }) => {
          const family = nameFamilyOf(key);
          return family === undefined ? [] : [[family, key] as const];
        },
      ),
  },
  familiesOn: {
    about: ['virtual_machine'],
    collect: (bound, { cluster }) =>
      ofEach(groupsIn(bound), (group) => {
        const families = startingMachines(group).map(({ key }) => nameFamilyOf(key));
        const own = families.filter((family) => family !== undefined);
        const node = own.length > 0 ? startingNode(cluster, group) : undefined;
        return node ? own.map((family) => [node.key, family] as const) : [];
      }),
  },
  guestClusterOf: {
    about: ['guest_cluster'],
    collect: (bound) =>
      elementsIn(bound, 'guest_cluster').flatMap((team) =>
        memberRefs(team).map(({ key }) => [key, team.name] as const),
      ),
  },
  nlbClusterOf: {
    about: ['nlb_cluster'],
    collect: (bound) =>
      elementsIn(bound, 'nlb_cluster').flatMap((team) => memberRefs(team).map(({ key }) => [key, team.name] as const)),
  },
};

export const capacityFacts: FactTable<CapacityFacts> = {
  groupsOn: {
    about: ['group'],
    collect: (bound, { cluster }) =>
      ofEach(groupsIn(bound), (group) => {
        const node = startingNode(cluster, group);
        return node ? [[node.key, group] as const] : [];
      }),
  },
  standaloneOn: {
    about: ['host='],
    collect: (bound) =>
      ofEach(standaloneMachinesIn(bound), (machine) =>
        machine.values.host ? [[machine.values.host.key, machine] as const] : [],
      ),
  },
  hosts: {
    about: ['group', 'virtual_machine'],
    collect: (bound, { cluster }) =>
      concatenated(
        ofEach(groupsIn(bound), (group) => oneOn(startingNode(cluster, group))),
        ofEach(standaloneMachinesIn(bound), ({ values }) => oneOn(values.host)),
      ),
  },
  unownedProcessors: {
    about: ['group'],
    collect: (bound, { cluster }) =>
      ofEach(groupsIn(bound), (group) =>
        startingNode(cluster, group) ? [] : [[anyKey, processorsOf(startingMachines(group))] as const],
      ),
  },
};

/** Totals computed from the facts of earlier steps. Rules that use a total only run again if it has changed. */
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
  const loose = facts.standaloneOn(key).filter(({ values }) => values.state === 'running');
  return concatenated(loose, ofEach(facts.groupsOn(key), startingMachines));
}

export const nodeFacts: FactTable<NodeFacts> = {
  mayHost: {
    about: ['virtual_machine'],
    collect: (bound) =>
      concatenated(
        ofEach(groupsIn(bound), (group) => {
          const machine = group.resources.find(isVirtualMachine);
          return machine ? hostKeysOf(group).map((key) => [key, machine.name] as const) : [];
        }),
        ofEach(standaloneMachinesIn(bound), ({ name, values }) =>
          values.host ? [[values.host.key, name] as const] : [],
        ),
      ),
  },
  running: {
    about: ['virtual_machine'],
    collect: (bound, { cluster }) =>
      concatenated(
        ofEach(groupsIn(bound), (group) => {
          const machines = startingMachines(group);
          const node = machines.length > 0 ? startingNode(cluster, group) : undefined;
          const keys = node ? [anyKey, node.key] : [anyKey];
          return ofEach(machines, () => keys.map((key) => [key, true] as const));
        }),
        ofEach(standaloneMachinesIn(bound), ({ values }) =>
          values.host && values.state === 'running' ? [[values.host.key, true] as const] : [],
        ),
      ),
  },
  logicalProcessors: {
    about: ['node'],
    collect: (bound) =>
      ofEach(elementsIn(bound, 'node'), ({ values }) => {
        const logical = logicalProcessorsOf(values);
        return logical === undefined ? [] : [[anyKey, logical] as const];
      }),
  },
  linuxWithDynamicAddress: {
    about: ['guest_os='],
    collect: (bound) =>
      ofEach(groupsIn(bound), (group) =>
        machinesOf(group)
          .filter((machine) => runsLinux(machine) && !machine.values.static_mac_address)
          .map((machine) => {
            const isOwn = attributeItemsOf(machine, 'static_mac_address').length > 0;
            return [
              anyKey,
              { machine, source: isOwn ? machine : machineBlockWith(bound, machine, 'guest_os') },
            ] as const;
          }),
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
