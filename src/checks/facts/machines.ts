import { ofEach } from '../../model/each';
import type { Cluster } from '../../model/cluster';
import type { VirtualMachine } from '../../model/elements';
import { elementsIn, looseMachinesIn } from '../names/elements';
import { loosePathsOf } from '../storage/files';
import type { FactTable } from './said';

/** Facts about virtual machines. */
export interface MachineFacts {
  /** By virtual machine key: one entry if it belongs to a guest cluster or NLB cluster. */
  readonly memberships: true;
  /** By disk key: virtual machines outside groups with a file on the disk, or with the disk as a pass-through disk. */
  readonly looseOnDisk: VirtualMachine;
}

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
