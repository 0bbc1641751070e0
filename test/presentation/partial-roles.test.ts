import { describe, expect, it } from 'vitest';
import { describeResult } from '../../src/presentation/result/headline';
import { describePhases } from '../../src/presentation/timeline/story';
import { failureOutcome } from '../../src/server/features/diagram/failure-outcome';
import { runToEnd } from '../../src/util/slices';
import { diagramAfter, shapeOf } from '../diagram/draw';
import { exampleText } from '../diagram/examples';
import { clusterOf } from '../support/design';
import { runOf } from '../support/result';
import { twoSubnets } from '../support/two-subnets';

describe('a role that has lost resources', () => {
  it.each([
    [['Root'], 'Sales stays down'],
    [['Dump'], 'Sales is only partially online after an outage of 10.5 s: Dump stays down'],
    [['Scans'], 'Files is only partially online: Scans and Scanner stay down'],
    [['Dump', 'Home', 'Scans'], 'Files stays down, and Sales is only partially online: Dump stays down'],
  ])('is red without %j: %s', (disks, headline) => {
    const actions = disks.map((disk) => `at 0s fail disk ${disk}`).join(';');
    expect(describeResult(...runOf(twoSubnets, actions))).toMatchObject({ mark: 'red', headline });
  });

  it.each([
    ['fail disk Dump', 'Sales', 'partially online after an outage of 10.5 s: Dump stays down', twoSubnets],
    ['fail resource "Orders address" permanently', 'Orders database', 'stays down', exampleText('guests')],
  ])('is named for the selection after %s', (action, name, detail, text) => {
    const outcome = runToEnd(failureOutcome(clusterOf(text), action));
    expect(outcome?.sentence.lead).toContain(`: ${name} `);
    expect(outcome?.dependents?.listed).toMatchObject([{ name, detail }]);
  });
});

describe('the rest of a partially online role', () => {
  it.each([
    ['fails over', twoSubnets, 'Engine was interrupted for 10.5 s.', '16 s', true],
    [
      'keeps running',
      twoSubnets.replace('physical_disk Dump', '$& { restart_action = restart }'),
      '',
      'at the end',
      false,
    ],
  ])('%s', (_, text, interruption, when, isMarked) => {
    const phases = describePhases(...runOf(text, 'at 0s fail disk Dump'));
    expect(phases[0]?.sentence).toContain('Sales stops in part.');
    expect(phases.at(-1)).toMatchObject({ when, sentence: `Disk Dump is unavailable. ${interruption}`.trim() });
    expect(runToEnd(failureOutcome(clusterOf(text), 'fail disk Dump'))?.lost.has('resource:Engine')).toBe(isMarked);
  });

  it.each([
    ['Scans', 'failed'],
    ['Scanner', 'stays_down'],
    ['Index', 'online'],
  ])('is drawn with %s as %s', async (name, state) => {
    const diagram = await diagramAfter(twoSubnets, ['0s fail disk Scans'], { view: 'dependencies' });
    expect(shapeOf(diagram, `resource:${name}`).state).toBe(state);
  });
});
