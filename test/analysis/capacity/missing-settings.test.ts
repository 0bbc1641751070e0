import { expect, it } from 'vitest';
import { sizeCluster } from '../../../src/analysis/capacity/sizing';
import { describeCorrections } from '../../../src/presentation/capacity/remarks';
import { runToEnd } from '../../../src/util/slices';
import { clusterOf } from '../../support/design';

const adapter = (networks: string): string => `adapter NIC { switch = S  networks = [${networks}] }`;

it.each<readonly [first: string, second: string, storage: string, advice: string | undefined]>([
  ['', 'networks = [LAN, Outer]', '', undefined],
  ['', 'virtual_switches = ["Inside"]', '', 'First add virtual switch DMZ on B.'],
  ['', 'features = [failover_clustering]', '', 'First add the feature hyper_v on B.'],
  ['', 'networks = [LAN]', '', 'First add network Outer on B.'],
  [adapter('LAN, Outer'), adapter('LAN'), '', 'First add network Outer on B.'],
  ['', 'virtual_switches = []', 'nodes = [A]', 'First add virtual switch DMZ on B; a path to SAN on B.'],
])('buys no node for %j, %j and %j', (first, second, storage, advice) => {
  const cluster = clusterOf(`cluster C { version = "2022"  quorum { witness = "account" } }
switch S
network LAN
network Backup
network Outer { virtual_switches = ["DMZ"] }
node A { memory = 64GB  ${first} }
node B { memory = 64GB  ${second} }
storage SAN { ${storage} }
disk D { storage = SAN  shared_volume = true  volume "C:/ClusterStorage/D" }
group V { owner = A  virtual_machine V { memory = 8GB  virtual_switches = ["DMZ"]  vhd "C:/ClusterStorage/D/v.vhdx" } }`);
  const { needed } = runToEnd(sizeCluster(cluster));
  expect([needed.count, describeCorrections(needed)]).toEqual([2, advice]);
});
