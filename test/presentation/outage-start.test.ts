import { expect, it } from 'vitest';
import { timelineRows } from '../../src/presentation/timeline/rows';
import { describePhases } from '../../src/presentation/timeline/story';
import { runToEnd } from '../../src/util/slices';
import { diagramAfter, shapeOf } from '../diagram/draw';
import { runOf } from '../support/result';

const hosts = `cluster C { version = "2019"  auto_balancer = disabled  quorum { witness = "account" } }
network LAN { subnet = "10.1.0.0/24"  role = cluster_and_client }
network Beat { subnet = "10.2.0.0/24"  role = cluster }
network iSCSI { subnet = "10.3.0.0/24"  role = none }
node N1 { memory = 64GB }
node N2 { memory = 64GB }
node N3 { memory = 64GB }`;

const files = `${hosts}
storage SAN { kind = iscsi  networks = [iSCSI] }
disk Root { storage = SAN }
disk Data { storage = SAN }
group Files { owner = N1  physical_disk Root  physical_disk Data { depends_on = Root }  ip_address IP { address = "10.1.0.9" } }
application Shop { needs = Files }`;

it.each(['fail network iSCSI', 'disconnect node N1 from network LAN'])('bars begin with the outage: %s', (action) => {
  const [cluster, run] = runOf(files, `at 1m ${action}`);
  const rows = runToEnd(timelineRows(cluster, run)).filter(({ name }) => name === 'Shop' || name === 'Files');
  expect(rows.map(({ bars }) => run.events[(bars[1]?.step ?? 0) - 1]?.time_ms)).toEqual([60_000, 60_000]);
});

it('a storage without its network is unreachable, and so are all its disks', async () => {
  const diagram = await diagramAfter(files, ['0s fail network iSCSI'], { view: 'overview' });
  expect(shapeOf(diagram, 'storage:SAN').state).toBe('unreachable');
  expect(JSON.stringify(diagram.shapes)).not.toMatch(/(disks|Root|Data) (failed|offline)/);
});

it.each(['30s', '1m'])('a virtual machine that is still starting at %s stops with its node', (time) => {
  const design = `${hosts}
    group V1 { owner = N1  preferred_owners = [N1, N2]  resiliency_period = 0s  virtual_machine V1 { memory = 4GB } }
    group V2 { owner = N2  virtual_machine V2 { memory = 4GB } }`;
  const phases = describePhases(...runOf(design, `at 0s fail node N1; at ${time} fail node N2`));
  expect(phases.find(({ headline }) => headline === 'N2 loses power')?.sentence).toMatch(/V\d and V\d stop\./);
});
