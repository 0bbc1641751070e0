/** Fixes for values as people say them: with a noun, as yes or no, or with a domain. */
import { describe, expect, it } from 'vitest';
import { errorsOf, findingsOf, fixed, fixText } from '../support';
import { design, expectMeant, file, parts } from './typed-design';

const inRole = (text: string, inMachine = ''): string =>
  design({ role: `group SQL { ${text}  virtual_machine SQL { memory = 32GB  ${inMachine} } }` });
const machine = (text: string): string => inRole('owner = HV2', text);
const node = (text: string): string => design({ more: `node HV3 { memory = 128GB  ${text} }` });
const cluster = (text: string): string => design({ cluster: `cluster Office { ${text} }` });
const withSwitch = (text: string): string =>
  text.replace('role = cluster_and_client', 'role = cluster_and_client  virtual_switches = ["vLAN"]');

/** The titles of the fixes for all errors. A star marks a preferred one. */
function offered(text: string): readonly string[] {
  const errors = findingsOf(text).findings.filter(({ severity }) => severity === 'error');
  return errors.flatMap(({ fixes }) => fixes.map(({ title, preferred }) => (preferred ? `* ${title}` : title)));
}

describe('one meaning', () => {
  // prettier-ignore
  it.each([
    ['cpu = 4 cores', 'processors = 4', machine],
    ['processors = 4 vCPUs generation = 2', 'processors = 4 generation = 2', machine],
    ['cpu = "4 virtual processors"', 'processors = 4', machine],
    ['cores = 4 cores', 'processors = 4', machine],
    ['minimum_memory = 16 GB RAM', 'minimum_memory = 16GB', machine],
    ['generation = Gen2', 'generation = 2', machine],
    ['gen = Generation 2', 'generation = 2', machine],
    ['state = on', 'state = running', machine],
    ['running = yes', 'state = running', machine],
    ['cores = 32cores', 'cores = 32', node],
    ['processors = 64 threads', 'processors = 64', node],
    ['tolerates = 0 node failures', 'tolerates = 0', cluster],
    ['auto_balancer_mode = no', 'auto_balancer_mode = off', cluster],
    ['quorum = NodeMajority', 'quorum { model = node_majority }', cluster],
    ['quorum = Node Majority', 'quorum { model = node_majority }', cluster],
    ['quorum = "Node Majority"', 'quorum { model = node_majority }', cluster],
    ['quorum NodeMajority', 'quorum { model = node_majority }', cluster],
    ['owner = HV1.example.com', 'owner = HV1', inRole],
    [String.raw`owner = "EXAMPLE\hv1$"`, 'owner = HV1', inRole],
    ['preferred_owners = ["HV1.example.com", "HV2.example.com"]', 'preferred_owners = [HV1, HV2]', inRole],
  ])('%s', (typed, meant, within) => {
    expectMeant(within(typed), within(meant));
  });

  it.each(['network = LAN', 'switch = vLAN'])('%s', (typed) => {
    expectMeant(withSwitch(machine(typed)), withSwitch(machine('virtual_switches = ["vLAN"]')));
  });

  it('moves a number with its noun', () => {
    expect(fixText(inRole('cpu = 4 cores')).text).toContain('SQL { memory = 32GB  processors = 4');
  });
});

// prettier-ignore
it.each([
  ['processors = 32 cores', ['Write cores = 32'], node],
  ['cores = 2 sockets', [], node],
  ['generation = 2  virtual_tpm = yes', ['Write local', 'Write shared'], machine],
  ['state = no', ['Write off', 'Write saved'], machine],
  ['autostart = no', ['Write priority = no_auto_start in the group', 'Keep it as a comment'], machine],
  ['dynamic_memory = yes', ['Write minimum_memory = 512MB, maximum_memory = 32GB (the range is a guess)'], machine],
  ['disk = 100GB', ['Write a vhd of 100GB on CSV1'], machine],
  ['disks = [100GB, 200GB]', ['Write a vhd of 100GB and one of 200GB on CSV1'], machine],
  [`disk_size = 100 GB  ${file}`, [`Write size = 100GB in ${file}`, 'Write a vhd of 100GB on CSV1'], machine],
  ['network = LAN', ['Write virtual_switches = ["LAN"], here and in the network'], machine],
  ['network = none', [], machine],
  ['owner = "node.HV1"', ['Change to HV1'], inRole],
  ['preferred_owners = [HV1, "HV1.example.com"]', ['Change to HV1'], inRole],
  ['owner = "HV3.example.com"', ['Change to HV1', 'Declare node HV3.example.com like HV2'], inRole],
])('%s leaves the choice to the user', (typed, titles, within) => {
  const text = within(typed);
  expect(offered(text)).toEqual(titles);
  const { document, findings } = findingsOf(text);
  const fixes = findings.filter(({ severity }) => severity === 'error').flatMap((finding) => finding.fixes);
  expect(fixes.flatMap((fix) => errorsOf(fixed(document, fix)))).toEqual([]);
});

// prettier-ignore
it.each([
  ['fs', ['* Change to fs.example.com']],
  ['fs.other.org', ['Change to fs.example.com', 'Declare server fs.other.org']],
  ['dc.example.com', ['Declare server dc.example.com']],
])('%s beside the server fs.example.com', (name, titles) => {
  const settings = parts.cluster.replace('version', `domain_controllers = ["${name}"]  version`);
  expect(offered(design({ cluster: settings, more: 'server "fs.example.com"' }))).toEqual(titles);
});

it.each([
  'processors = 4 generation = 2',
  'processors = 4 processor compatibility = true',
  'guest_os = "4 cores"',
  'description = Gen2',
])('%s has no noun', (text) => {
  expect(errorsOf(machine(text))).toEqual([]);
});
