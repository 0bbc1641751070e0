/** Facts about groups and their virtual machines. */

import type { Cluster } from '../../model/cluster';
import type { VirtualMachine } from '../../model/elements';
import { ofEach } from '../../util/arrays';
import { classKeysOf } from '../edits/anti-affinity';
import { waitsForItself } from '../queries/dependencies';
import { elementsIn, groupsIn, looseMachinesIn, machinesIn, resourcesIn } from '../queries/elements';
import { loosePathsOf } from '../queries/files';
import { all, type FactTable } from './fact';
import type { GroupFacts, MachineFacts } from './types';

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

export const machineFacts: FactTable<MachineFacts> = {
  memberships: {
    about: ['guest_cluster', 'nlb_cluster'],
    collect: (bound) =>
      [...elementsIn(bound, 'guest_cluster'), ...elementsIn(bound, 'nlb_cluster')].flatMap(({ values }) =>
        (values.members ?? []).map(({ key }) => [key, true] as const),
      ),
  },
  looseOnDisk: {
    about: ['virtual_machine'],
    collect: (bound, { cluster }) =>
      ofEach(looseMachinesIn(bound), (machine) =>
        [...diskKeysOf(cluster, machine)].map((key) => [key, machine] as const),
      ),
  },
};

function diskKeysOf(cluster: Cluster, machine: VirtualMachine): ReadonlySet<string> {
  const keys = new Set(machine.passthroughDisks.map(({ disk }) => disk.key));
  for (const { resolution } of loosePathsOf(machine, cluster)) {
    if (resolution.kind === 'volume') keys.add(resolution.disk.key);
  }
  return keys;
}
