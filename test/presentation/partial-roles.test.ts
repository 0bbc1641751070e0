import { describe, expect, it } from 'vitest';
import { describeResult } from '../../src/presentation/result/headline';
import { failureOutcome } from '../../src/server/features/diagram/failure-outcome';
import { runToEnd } from '../../src/util/slices';
import { exampleText } from '../diagram/examples';
import { clusterOf } from '../support/design';
import { runOf } from '../support/result';
import { twoSubnets } from '../support/two-subnets';

describe('a role that has lost resources', () => {
  it.each([
    [['Root'], 'Sales stays down'],
    [['Dump'], 'Sales is only partially online: Dump stays down'],
    [['Scans'], 'Files is only partially online: Scans and Scanner stay down'],
    [['Dump', 'Home', 'Scans'], 'Files stays down, and Sales is only partially online: Dump stays down'],
  ])('is red without %j: %s', (disks, headline) => {
    const actions = disks.map((disk) => `at 0s fail disk ${disk}`).join(';');
    expect(describeResult(...runOf(twoSubnets, actions))).toMatchObject({ mark: 'red', headline });
  });

  it.each([
    ['fail disk Dump', 'Sales', 'partially online: Dump stays down', twoSubnets],
    ['fail resource "Orders address" permanently', 'Orders database', 'stays down', exampleText('guests')],
  ])('is named for the selection after %s', (action, name, detail, text) => {
    const outcome = runToEnd(failureOutcome(clusterOf(text), action));
    expect(outcome?.sentence.lead).toContain(`: ${name} `);
    expect(outcome?.dependents?.listed).toMatchObject([{ name, detail }]);
  });
});
