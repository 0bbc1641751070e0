import { expect, it } from 'vitest';
import { findMissingFacts } from '../../../src/analysis/remedies/missing-facts';
import { runResult } from '../../../src/analysis/result/result';
import { inputOfScenario } from '../../../src/run/input';
import { simulate } from '../../../src/simulation/simulate';
import { runToEnd } from '../../../src/util/slices';
import { designOf } from '../../support/design';

const base = String.raw`cluster C { version = "2022"  quorum { witness = "account" } }
network LAN { subnet = "10.0.0.0/24" }
network Heartbeat { role = cluster }
node A { memory = 64GB }
node B { memory = 64GB }
storage SAN { kind = fibre_channel }
disk CSV1 { storage = SAN  shared_volume = true  volume "C:\ClusterStorage\Volume1" }
`;
const file = String.raw`vhd "C:\ClusterStorage\Volume1\os.vhdx"`;
const machine = (more: string): string => `group VM { owner = A  virtual_machine VM { memory = 4GB  ${more} } }\n`;
const withMachine = base + machine(file);
const secondVolume = String.raw`disk CSV2 { storage = SAN  shared_volume = true  volume "C:\ClusterStorage\Volume2" }`;

it.each<[missing: string | undefined, design: string, action: string, facts: Readonly<Record<string, boolean>>]>([
  [undefined, withMachine, 'fail node A', {}],
  ['virtual_switches', withMachine, 'fail network LAN', { 'Connect VM to LAN': true }],
  [
    'virtual_switches',
    base + machine(`virtual_switches = ["SET"]  ${file}`),
    'fail network LAN',
    { 'Connect virtual switch SET to LAN': true },
  ],
  [
    'storage_network',
    withMachine.replace('kind = fibre_channel', 'kind = iscsi'),
    'fail network Heartbeat',
    { 'Connect SAN over LAN': false, 'Connect SAN over Heartbeat': true },
  ],
  [
    'share_storage',
    `${base}server FS\n${machine(String.raw`vhd "\\FS\VMs\os.vhdx"`)}`,
    'fail network Heartbeat',
    { 'Reach the shares of FS over LAN': false, 'Reach the shares of FS over Heartbeat': true },
  ],
  [
    'address_network',
    `${base}network DMZ\ngroup Web { owner = A  ip_address IP }`,
    'fail network DMZ',
    { 'Put IP on LAN': false, 'Put IP on DMZ': true },
  ],
  [
    'files',
    `${base}${secondVolume}\n${machine('')}`,
    'fail disk CSV2',
    { 'Put the files of VM on CSV1': false, 'Put the files of VM on CSV2': true },
  ],
  [
    'database_storage',
    `${base}disk Spare { storage = SAN }\ngroup AG { owner = A  availability_group AG { replica A  replica B } }`,
    'fail disk Spare',
    { 'Declare Spare as clustered, without a database replica': false },
  ],
  ['cables', `${withMachine}switch S`, 'fail switch S', { 'Connect every node to S': true }],
  [
    'site',
    `${withMachine.replace('node A {', 'node A { site = E')}site E\nsite W`,
    'fail site E',
    { 'Put B in site E': true, 'Put B in site W': false },
  ],
  [
    'rack',
    `${withMachine.replace('node A {', 'node A { rack = R1')}rack R1\nrack R2`,
    'fail rack R1',
    { 'Put B in rack R1': true, 'Put B in rack R2': false },
  ],
])('offers facts for the gap %s, each with whether something then stays down (%#)', (missing, text, action, facts) => {
  const design = designOf(`${text}\nscenario S { at 0s ${action} }`);
  const [run] = design.cluster.scenarios.all.map((scenario) => simulate(design.cluster, inputOfScenario(scenario)));
  if (!run) throw new Error('The design has no scenario.');
  expect(runResult(design.cluster, run).outcome.untested?.missing).toBe(missing);
  const found = runToEnd(findMissingFacts(design, run)).map(({ remedy, answer }) => ({
    remedy,
    result: runResult(answer.cluster, answer.run),
  }));
  expect(Object.fromEntries(found.map(({ remedy, result }) => [remedy.title, result.down.length > 0]))).toEqual(facts);
  expect(found.filter((fact) => fact.result.outcome.untested)).toEqual([]);
});
