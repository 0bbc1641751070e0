import { expect, it } from 'vitest';
import { runOf } from '../support/result';

it('stops preempting for a virtual machine whose saved state the node cannot restore', () => {
  const text = `cluster C { version = "2022"  quorum { witness = "//Files/Witness" } }
    node A { memory = 32GB  processor_vendor = intel }  node B { memory = 32GB  processor_vendor = amd }
    group High { owner = A  priority = high  virtual_machine High { memory = 20GB } }
    group Low { owner = B  priority = low  virtual_machine Low { memory = 20GB } }`;
  const [, { events }] = runOf(text, 'at 0s shutdown node A; at 2h fail witness');
  expect(events.filter(({ code }) => code === 'preempted')).toHaveLength(1);
});
