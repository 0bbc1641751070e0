import { expect, it } from 'vitest';
import { findRecovery } from '../../../src/analysis/recovery/recovery';
import { describeResult } from '../../../src/presentation/result/headline';
import { runOf } from '../../support/result';

const design = `cluster C { version = "2022" }
defaults { node { memory = 32GB }  virtual_machine { memory = 2GB } }
node H1
node H2
node H3
virtual_machine A { host = H1 }
virtual_machine B { host = H2 }
virtual_machine Other { host = H3 }
nlb_cluster Farm { members = [A, B] }
`;
const drain = 'at 0s drain nlb_host A';

it.each([
  ['fail node H2', ['start nlb_host']],
  ['drain nlb_host B', ['start nlb_host']],
  ['fail node H1', undefined],
  ['fail node H3', undefined],
])('starts a drained member only if its NLB cluster needs it: %s', (action, expected) => {
  const recovery = findRecovery(...runOf(design, `${drain}; at 1m ${action}`));
  expect(recovery?.steps.map(({ kind }) => kind)).toEqual(expected);
});

it.each([
  ['fail node H2; at 10m repair node H2', true],
  ['drain nlb_host B', false],
])('counts the start as a recovery step only after a failure: %s', (actions, expected) => {
  const { sentence } = describeResult(...runOf(design, `${drain}; at 5m start nlb_host A; at 1m ${actions}`));
  expect(sentence.includes('An administrator started NLB on A.')).toBe(expected);
});
