/** A guest cluster that declares no roles serves while it has quorum and clients can use one of its members. */
import { expect, it } from 'vitest';
import { runOf } from '../support/result';

const design = `cluster C { version = "2022"  quorum { witness = "account" } }
network LAN
network Guests { role = none  virtual_switches = ["External"] }
node N1 { memory = 64GB }
node N2 { memory = 64GB }
group V1 { owner = N1  virtual_machine V1 { memory = 4GB  virtual_switches = ["External"] } }
group V2 { owner = N2  virtual_machine V2 { memory = 4GB  virtual_switches = ["External"] } }
guest_cluster Guest { members = [V1, V2]  quorum { witness = "other" } }`;

const saveBoth = 'at 0s save virtual_machine V1; at 0s save virtual_machine V2';

it.each([
  ['at 0s save virtual_machine V1', ''],
  [saveBoth, 'too_few_hosts, stays down'],
  [`${saveBoth}; at 1h start virtual_machine V1`, 'too_few_hosts, back'],
  ['at 0s fail network Guests', 'cut_off, stays down'],
  ['at 0s fail network Guests; at 1h repair network Guests', 'cut_off, back'],
])('%s | %s', (actions, expected) => {
  const outages = runOf(design, actions)[1].outages.filter(({ subject }) => subject.name === 'Guest');
  const found = outages.map(({ waits, to_ms }) => `${waits[0]?.why ?? ''}, ${to_ms === null ? 'stays down' : 'back'}`);
  expect(found.join()).toBe(expected);
});
