import { expect, it } from 'vitest';
import { clusterOf } from '../../support/design';
import { answersOf } from '../../support/questions';

it.each([
  // memory of each virtual machine without a role, survives two nodes
  ['16GB', true],
  ['32GB', false],
])('the proof counts virtual machines of %s that have no role', (memory, survives) => {
  const cluster = clusterOf(`cluster PROD { version = "2022"  tolerates = 2  quorum { witness = "cloud" } }
defaults { node { memory = 64GB  memory_reserve = 8GB } }
node A
node B
node D
node E
virtual_machine Backup { host = D  memory = ${memory} }
virtual_machine Archive { host = E  memory = ${memory} }
group SQL { owner = A  virtual_machine SQL { memory = 32GB } }`);
  expect(answersOf(cluster).survives).toBe(survives);
});
