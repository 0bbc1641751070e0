import { expect, it } from 'vitest';
import { estimateAvailability } from '../../../src/analysis/availability/availability';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { runToEnd } from '../../../src/util/slices';
import { clusterOf } from '../../support/design';

// V1 and V2 notice the loss of their disks at different times, so the guest cluster survives the storage alone.
const design = String.raw`cluster C { version = "2022"  quorum { witness = "account" } }
defaults { node { memory = 64GB  mtbf = 200d }  virtual_machine { memory = 4GB  offline_action = turn_off } }
node H1  node H2  node H3  node H4
storage SAN { mtbf = 200d  path_timeout = 1s }
storage Other
disk D1 { storage = SAN  volume "F:" }
disk D2 { storage = SAN  volume "G:" }
disk CSV { storage = Other  shared_volume = true  volume "C:\ClusterStorage\Volume1" }
group V1 {
  owner = H2
  physical_disk D1 { looks_alive_poll_interval = 30s  is_alive_poll_interval = 2m }
  virtual_machine V1 { vhd "F:\V1.vhd"  depends_on = D1  online_time = 10s }
}
group V2 {
  owner = H4
  physical_disk D2
  virtual_machine V2 { vhd "G:\V2.vhd"  looks_alive_poll_interval = 30s  is_alive_poll_interval = 2m }
}
group V3 { owner = H2  virtual_machine V3 { online_time = 10s } }
guest_cluster GC { members = [V1, V2, V3]  quorum { witness = "guests" }  group DB { generic_service Database { } } }`;

it('does not prove that a guest cluster survives the loss of two members after an earlier failover', () => {
  const { subjects } = runToEnd(estimateAvailability(new FailureSimulator(clusterOf(design)), ['node', 'storage']));
  const contributions = subjects.find(({ subject }) => subject.name === 'GC')?.contributions ?? [];
  expect(contributions.map(({ faults }) => faults.map(({ name }) => name))).toContainEqual(['H2', 'SAN']);
});
