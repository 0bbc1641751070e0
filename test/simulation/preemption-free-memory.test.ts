import { expect, it } from 'vitest';
import { runOf } from '../support/result';

const design = `cluster C { version = "2012R2"  quorum { witness = "//Files/Witness" } }
  node H1 { memory = 32GB }  node H2 { memory = 32GB }  node H3 { memory = 48GB }
  storage SAN { }
  disk D3 { storage = SAN  volume "I:" }  disk D4 { storage = SAN  volume "J:" }
  group V1 { owner = H2  virtual_machine V1 { memory = 28GB } }
  group V2 { owner = H1  priority = low  virtual_machine V2 { memory = 12GB } }
  group V3 { owner = H3  priority = low  virtual_machine V3 { memory = 16GB } }
  group V4 { owner = H1  physical_disk D3  virtual_machine V4 { memory = 8GB  vhd "I:/V4.vhd" } }
  group V5 { owner = H3  priority = low  physical_disk D4  virtual_machine V5 { memory = 8GB  vhd "J:/V5.vhd" } }
  group V6 { owner = H2  virtual_machine V6 { memory = 12GB } }
  group V7 { owner = H3  virtual_machine V7 { memory = 12GB } }
  group V8 { owner = H2  virtual_machine V8 { memory = 16GB } }`;

it('only redirects a role that waits for preempted ones to a node on which it need not wait', () => {
  const [, { events }] = runOf(design, 'at 0s fail disk D3; at 0s fail disk D4');
  const moves = events.filter(({ code, subject }) => code === 'owner_changed' && ['V6', 'V8'].includes(subject.name));
  expect(moves.map(({ subject, node, time_ms }) => `${subject.name} ${node} ${time_ms}`)).toEqual([
    'V6 H1 5500',
    'V8 H3 6000',
  ]);
});
