import { expect, it } from 'vitest';
import { fieldsOf, FormUser } from './form-user';

const design = `cluster HYPERV-CLUSTER-PROD01 { }
defaults { node { memory = 256TB } }
node A
network LAN { subnet = "10.0.0/24" }
group R {
  ip_address First { address = "10.0.0.5" }
  ip_address Second { address = "10.0.0.5" }
}
group VM { virtual_machine VM { memory = 4GB  minimum_memory = 8GB } }
`;

it.each([
  [[], 'Name', 'Change to "HYPERV-CLUSTER"'],
  [['node:A'], 'Memory', 'Set memory to 256GB'],
  [['network:LAN'], 'Subnet', 'Change to "10.0.0.0/24"'],
  [['resource:Second'], 'Address', 'Set address to "10.0.0.6"'],
  [['resource:VM'], 'Memory', 'Swap minimum_memory and memory'],
])('the form of %j | %s | offers %s', async (elements, label, fix) => {
  const form = await (await FormUser.open(design)).select(elements).form();
  const field = fieldsOf(form).find((candidate) => candidate.label === label);
  expect(field?.findings.flatMap(({ fixes }) => fixes)).toContain(fix);
});
