import { expect, it } from 'vitest';
import { expectAnswer, survivesAny } from '../expected-answer';
import { run } from '../run';

const design = (nodes: string): string => `cluster C { version = "2025"  quorum { witness = "account" } }
${Array.from(nodes, (name) => `node ${name} { memory = 64GB }`).join('\n')}
group ERP { owner = A  virtual_machine ERP { memory = 8GB } }
group BI { owner = B  virtual_machine BI { memory = 8GB } }
affinity_rule Apart { kind = different_node  groups = [ERP, BI] }`;

it.each([
  ['verify --moves', 'ABD', 0, survivesAny('node')],
  ['verify --moves', 'AB', 1, '2 moves tested, 2 failed'],
  ['maintenance', 'ABD', 0, 'No role is interrupted'],
  ['maintenance', 'AB', 1, 'ERP cannot move because affinity rule Apart (line 6) keeps it off B'],
  ['capacity', 'AB', 0, 'Without the affinity rule Apart, 2 nodes would do'],
])('%s with a strict rule on the nodes %s exits with %i', async (command, nodes, expected, answer) => {
  const args = [...command.split(' '), '-'];
  const { status, stdout } = await run(args, design(nodes));
  await expectAnswer(answer, stdout, args, design(nodes));
  expect(status).toBe(expected);
});
