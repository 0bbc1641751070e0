/** A role that changes its subnet is asked about its DNS record, whether or not it has a network name. */
// @module-tag slow

import { expect, it } from 'vitest';
import { checkDesign } from '../../../src/checks/check';
import type { Design } from '../../../src/model/design';
import { answerEdits } from '../../../src/server/features/questions';
import { run } from '../../cli/run';
import { designOf, editedDesign } from '../../support/design';
import { answersOf } from '../../support/questions';

const twoSubnets = `network LanEast { subnet = "10.1.0.0/24"  site = East }
network LanWest { subnet = "10.2.0.0/24"  site = West }`;

const design = (rest: string, networks = twoSubnets): string =>
  `cluster C { version = "2022"  domain_controllers = []  quorum { witness = "account" } }
site East
site West
node E { site = East  memory = 32GB  boot_time = 5m }
node W { site = West  memory = 32GB  boot_time = 5m }
${networks}
storage SAN { mirrored = true }
disk Data { storage = SAN  volume "F:" }
disk CSV { storage = SAN  shared_volume = true  volume "C:/ClusterStorage/V" }
tier Office { rto = 10m  disaster_rto = 1d }
${rest}
`;

const role = (resources: string, networks?: string): string =>
  design(`group R { owner = E  tier = Office  ${resources} }`, networks);

const addresses = 'ip_address IP1 { address = "10.1.0.9" }  ip_address IP2 { address = "10.2.0.9" }';
const fileServer = 'physical_disk Data  file_server R { depends_on = Data }';
const replicas = 'replica E  replica W';

const member = (name: string, node: string): string =>
  `group ${name} { owner = ${node}  virtual_machine ${name} { memory = 4GB  boot_time = 3m  reconnect_time = 0s  possible_owners = [${node}]  vhd "C:/ClusterStorage/V/${name}.vhdx" } }`;
const inGuests = design(`${member('S1', 'E')}
${member('S2', 'W')}
guest_cluster G { members = [S1, S2]  quorum { witness = "other" }  group R { owner = S1  tier = Office  availability_group AG { replica S1  replica S2 } } }`);

function questionsOf({ cluster }: Design) {
  return answersOf(cluster).ofTargets.filter(({ attribute }) => attribute === 'reconnect_time');
}

function findingCodesOf(checked: Design): readonly string[] {
  return checkDesign(checked)
    .filter(({ severity }) => severity === 'error' || severity === 'warning')
    .map(({ code }) => code);
}

// prettier-ignore
it.each([
  ['a file server with addresses', role(`${addresses}  physical_disk Data  file_server R { depends_on = Data and (IP1 or IP2) }`)],
  ['a file server without addresses', role(fileServer)],
  ['SQL Server without addresses', role('physical_disk Data  resource SQL { type = "SQL Server"  online_time = 1m  depends_on = Data }')],
  ['an availability group with addresses', role(`${addresses}  availability_group AG { depends_on = IP1 or IP2  ${replicas} }`)],
  ['an availability group without addresses', role(`availability_group AG { ${replicas} }`)],
  ['a generic service with addresses', role(`${addresses}  generic_service S { depends_on = IP1 or IP2 }`)],
  ['an availability group in guests', inGuests],
])('%s is asked, and the answer decides its target', (_, text) => {
  const before = designOf(text);
  const [question, second] = questionsOf(before);
  expect([question?.names, second]).toEqual([['R'], undefined]);
  if (!question) return;
  const answered = (time: string): Design => {
    const { attribute, kind, names } = question;
    const change = answerEdits(before, { action: 'setValue', attribute, kind, names, texts: [time] });
    return editedDesign(before, 'edits' in change ? change.edits : []);
  };
  const fast = answered('0s');
  expect(questionsOf(fast)).toEqual([]);
  expect(answersOf(fast.cluster).met).toContain('R component');
  expect(findingCodesOf(before)).toEqual(expect.arrayContaining([...findingCodesOf(fast)]));
  expect(answersOf(answered('20m').cluster).met).not.toContain('R component');
});

// prettier-ignore
it.each([
  ['one subnet in both sites', role(fileServer, 'network LAN { subnet = "10.1.0.0/24" }')],
  ['an address in a subnet of both sites', role(`ip_address IP { network = LAN }  ${fileServer}`, `${twoSubnets}  network LAN`)],
  ['a scale-out file server', role('file_server R { scale_out = true }  file_share S { path = "C:/ClusterStorage/V/S" }')],
  ['a distributed network name', role(`resource DNN { type = "Distributed Network Name" }  availability_group AG { ${replicas} }`)],
  ['a generic service without addresses', role('generic_service S')],
])('%s is not asked', (_, text) => {
  const unasked = designOf(text);
  expect(answersOf(unasked.cluster).met).toContain('R component');
  expect(questionsOf(unasked)).toEqual([]);
});

it('asks where the subnets are, if the design does not say', () => {
  const { cluster } = designOf(role(fileServer, twoSubnets.replaceAll(/site = \w+/g, '')));
  expect(answersOf(cluster).ofTargets.map(({ kind }) => kind)).toContain('network');
});

it.each([
  ['E', true],
  ['W', false],
])('a run in which node %s fails names the assumption: %s', async (node, isNamed) => {
  const { stdout } = await run(['simulate', '-', '--at', `0s fail node ${node}`, '--verbose'], role(fileServer));
  expect(stdout.includes('Clients count as finding R at once')).toBe(isNamed);
});
