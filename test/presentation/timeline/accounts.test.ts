import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { Cluster } from '../../../src/model/cluster';
import { runAccount } from '../../../src/presentation/timeline/story';
import { inputOfScenario } from '../../../src/run/input';
import { simulate } from '../../../src/simulation/simulate';
import { clusterOf } from '../../support/design';
import { example } from './support';

const hyperV = String.raw`cluster HV { version = "2008"  quorum { witness = Witness } }
defaults { node { memory = 32GB }  disk { storage = SAN } }
node A  node B  storage SAN  disk Witness
disk LUN1 {
  volume { guid = "{2c7b9a40-5d0e-4f3a-9b61-7d0a4c5e1f04}"  guid_on A = "{b3d1f6c8-1a2b-4c3d-8e4f-90a1b2c3d4e5}" }
}
group WEB {
  owner = A
  virtual_machine WEB {
    memory = 2GB
    vhd "\\?\Volume{b3d1f6c8-1a2b-4c3d-8e4f-90a1b2c3d4e5}\web.vhd"
    workload Shop { monitored = false }
    workload Mail { monitored = true }
  }
}
scenario "The path has a GUID that only one node knows" { at 0s move group WEB to B }
scenario "An application that is not monitored fails" { at 0s fail workload Shop }
scenario "A monitored application fails" { at 0s fail workload Mail }`;

const sql = `cluster SQL { version = "2008R2" }
node N1  node N2  node N3  storage SAN  disk Data { storage = SAN }
group Sales { owner = N1  failover_threshold = 1  physical_disk Data  generic_service Engine { depends_on = Data } }
scenario "The failover threshold is used up" {
  at 0s fail resource Engine on node N1
  at 1h fail resource Engine on node N2
}
scenario "Two restarts overlap" {
  at 0s restart node N2
  at 1m restart node N3
}`;

const sites = `cluster Metro { version = "2022"  quorum { witness = "account" } }
site East  site West
node E1 { site = East  memory = 32GB }  node E2 { site = East  memory = 32GB }  node W1 { site = West  memory = 32GB }
network LE { subnet = "10.1.0.0/24"  site = East }  network LW { subnet = "10.2.0.0/24"  site = West }
group App { owner = E1  virtual_machine App { memory = 2GB } }
group Sales {
  owner = W1
  ip_address IP1 { address = "10.1.0.20" }  ip_address IP2 { address = "10.2.0.20" }
  network_name Name { depends_on = IP1 or IP2  reconnect_time = 20m }
}
scenario "A name moves to another subnet" { at 0s fail network LW }
scenario "The majority is lost" { at 0s fail site East }`;

function accountsOf(name: string, cluster: Cluster): readonly string[] {
  return cluster.scenarios.all.flatMap((scenario) => {
    const account = runAccount(cluster, simulate(cluster, inputOfScenario(scenario)));
    return [`${name}: ${scenario.name}`, ...account.map(([when, text]) => `${when.padStart(16)}  ${text}`), ''];
  });
}

/** Read each changed line of the file as an administrator would. */
it('reports what happens in each scenario', async () => {
  const examples = readdirSync(join(import.meta.dirname, '../../../examples'))
    .filter((file) => file.endsWith('.hacluster'))
    .map((file) => file.replace('.hacluster', ''))
    .sort();
  const lines = [
    ...examples.flatMap((name) => accountsOf(name, example(name))),
    ...accountsOf('Hyper-V', clusterOf(hyperV)),
    ...accountsOf('SQL Server', clusterOf(sql)),
    ...accountsOf('Two sites', clusterOf(sites)),
  ];
  await expect(lines.join('\n')).toMatchFileSnapshot('accounts.txt');
});
