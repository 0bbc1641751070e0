import { expect, it } from 'vitest';
import { UnusedValues } from '../../../src/checks/edits/unused-values';
import { designOf } from '../../support/design';

const { cluster } = designOf(`cluster Lab { }
node HV1 { memory = 8GB }
group SQL { network_name Name { computer_name = "ACCOUNTING-PROD" } }`);

it.each([
  ['Sales DB', 'Sales-DB'],
  ['HV1', 'HV2'],
  ['ACCOUNTING-PROD2', 'ACCOUNTING-2'],
])('a new computer name | %s | %s', (wanted, expected) => {
  expect(new UnusedValues(cluster).computerName(wanted)).toBe(expected);
});
