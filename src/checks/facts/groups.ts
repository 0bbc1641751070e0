import { ofEach } from '../../model/each';
import type { Resource, VirtualMachine } from '../../model/elements';
import { classKeysOf } from '../edits/anti-affinity';
import { waitsForItself } from '../owners/dependencies';
import { groupsIn, machinesIn, resourcesIn } from '../names/elements';
import { all } from './said';
import type { FactTable } from './said';

/** Facts about groups and their resources. */
export interface GroupFacts {
  /** By configuration key: the virtual machines that use the configuration. */
  readonly claims: VirtualMachine;
  /** By anti-affinity class in lower case: one entry for each of its groups. */
  readonly classMembers: true;
  /** By `anyKey`: resources that depend on themselves, directly or indirectly. */
  readonly rings: Resource;
}

export const groupFacts: FactTable<GroupFacts> = {
  claims: {
    about: ['virtual_machine'],
    collect: (bound) =>
      ofEach(machinesIn(bound), (machine) =>
        machine.values.configuration ? [[machine.values.configuration.key, machine] as const] : [],
      ),
  },
  classMembers: {
    about: ['anti_affinity_class_names='],
    collect: (bound) => ofEach(groupsIn(bound), (group) => classKeysOf(group).map((name) => [name, true] as const)),
  },
  rings: {
    about: ['group'],
    collect: (bound, { cluster }) => all(resourcesIn(bound).filter((one) => waitsForItself(cluster, one))),
  },
};
