/** Facts about groups and their virtual machines. */

import type { Cluster } from '../../model/cluster';
import { isSqlServer, type VirtualMachine } from '../../model/elements';
import { ofEach } from '../../util/arrays';
import { classKeysOf } from '../edits/anti-affinity';
import { waitsForItself } from '../queries/dependencies';
import { allGroupsIn, elementsIn, groupsIn, standaloneMachinesIn, machinesIn, resourcesIn } from '../queries/elements';
import { standalonePathsOf } from '../queries/files';
import { underAnyKey, type FactTable } from './fact';
import type { GroupFacts, MachineFacts } from './types';

export const groupFacts: FactTable<GroupFacts> = {
  configurationUsers: {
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
  cyclicResources: {
    about: ['group'],
    collect: (bound, { cluster }) => underAnyKey(resourcesIn(bound).filter((one) => waitsForItself(cluster, one))),
  },
  sqlInstances: {
    about: ['resource'],
    collect: (bound) => underAnyKey(allGroupsIn(bound).filter(({ resources }) => resources.some(isSqlServer))),
  },
};

export const machineFacts: FactTable<MachineFacts> = {
  memberships: {
    about: ['guest_cluster', 'nlb_cluster'],
    collect: (bound) =>
      [...elementsIn(bound, 'guest_cluster'), ...elementsIn(bound, 'nlb_cluster')].flatMap(({ values }) =>
        (values.members ?? []).map(({ key }) => [key, true] as const),
      ),
  },
  standaloneOnDisk: {
    about: ['virtual_machine'],
    collect: (bound, { cluster }) =>
      ofEach(standaloneMachinesIn(bound), (machine) =>
        [...diskKeysOf(cluster, machine)].map((key) => [key, machine] as const),
      ),
  },
};

function diskKeysOf(cluster: Cluster, machine: VirtualMachine): ReadonlySet<string> {
  const keys = new Set(machine.passthroughDisks.map(({ disk }) => disk.key));
  for (const { resolution } of standalonePathsOf(machine, cluster)) {
    if (resolution.kind === 'volume') keys.add(resolution.disk.key);
  }
  return keys;
}
