import { describe, expect, it } from 'vitest';
import { problemsOfInput } from '../../src/run/input';
import { statusesAt } from '../../src/run/status/statuses';
import { clusterOf } from '../support/design';
import { eventsLike, expectEvents, expectInOrder } from '../support/events';
import { failDrive, nested, poolDesign, repairDrive, threeWay, twoWay } from './pool-design';
import { inputOf, judged, runOf } from './support';

const drainSecond = '0s drain node N2';
const full = poolDesign({ nodes: 2, size: '7800GB' });
const oneSpare = poolDesign({ nodes: 2, size: '7TB' });

type Row = readonly [says: string, design: string, actions: readonly string[], events: readonly string[]];

describe('a volume of a pool', () => {
  it.each<Row>([
    [
      'stops with the partner of a drained node',
      twoWay,
      [drainSecond, '1h fail node N1'],
      ['3600s, disk V, to failed'],
    ],
    ['does not before 2022', poolDesign({ nodes: 2, version: '2019' }), [drainSecond, '1h fail node N1'], []],
    ['does not stop with the partner of a paused node', twoWay, ['0s pause node N2', '1h fail node N1'], []],
    [
      'needs the repair after a resume',
      twoWay,
      [drainSecond, '1h resume node N2', '61m fail node N1'],
      ['3660s, disk V, to failed'],
    ],
    ['is safe after that repair', twoWay, [drainSecond, '1h resume node N2', '91m fail node N1'], []],
    [
      'counts a node that starts paused as drained',
      poolDesign({ nodes: 2, second: 'state = paused' }),
      ['1h resume node N2', '61m fail node N1'],
      ['3660s, disk V, to failed'],
    ],
    ['survives many drives in one node', twoWay, [failDrive('0s', 1), failDrive('0s', 1)], []],
    ['survives a node and a drive if it is nested', nested, [drainSecond, failDrive('1h', 1)], []],
    [
      'does not survive a second drive then',
      nested,
      [drainSecond, failDrive('1h', 1), failDrive('2h', 1)],
      ['7200s, disk V, to failed'],
    ],
    ['survives a drive of the only node', poolDesign({ nodes: 1 }), [failDrive('0s', 1)], []],
    ['survives the other node after a rebuild', twoWay, [failDrive('0s', 1), '5h fail node N2'], []],
    ['does not without free space', full, [failDrive('0s', 1), '5h fail node N2'], ['18000s, disk V, to failed']],
    [
      'is not rebuilt from a node that is down',
      twoWay,
      [failDrive('0s', 1), '1h fail node N2', repairDrive('2h', 1), '10h repair node N2'],
      ['3600s, disk V, to failed', '36000s, disk V, to online'],
    ],
    [
      'is lost with too many drives, until the disk is repaired',
      twoWay,
      [failDrive('0s', 1), failDrive('0s', 2), repairDrive('1h', 1), repairDrive('1h', 2), '10h repair disk V'],
      ['0s, disk V, to failed', '36000s, disk V, to online'],
    ],
  ])('%s', (_, design, actions, events) => {
    const run = runOf(clusterOf(design), actions);
    expectEvents(eventsLike(run, 'disk V, to failed', 'disk V, to online'), events);
  });

  it.each([
    ['a rebuilt drive', [failDrive('0s', 1), failDrive('5h', 2)], true],
    ['too many drives', [failDrive('0s', 1), failDrive('0s', 2), repairDrive('1h', 1), repairDrive('1h', 2)], false],
    ['the only current copy', [drainSecond, failDrive('1h', 1)], false],
    [
      'a rebuild from outdated copies',
      [drainSecond, failDrive('1h', 1), '2h resume node N2', repairDrive('2h', 1)],
      false,
    ],
  ])('keeps or loses its data with %s', (_, actions, isKept) => {
    const verdicts = judged(twoWay, [...actions.map((action) => `at ${action}`), 'expect no data loss']);
    expect(verdicts.map(([, passed]) => passed)).toEqual([isKept]);
  });

  it('has an outage during a restart that takes no time', () => {
    const design = poolDesign({ nodes: 2, second: 'boot_time = 0s' });
    const lines = ['at 0s restart node N1', 'at 15m restart node N2', 'expect no outage of VM'];
    expect(judged(design, lines).map(([, passed]) => passed)).toEqual([false]);
  });
});

describe('a pool', () => {
  it.each<Row>([
    [
      'reports a rebuild, and the health of its volumes',
      twoWay,
      [failDrive('0s', 1)],
      [
        '0s, drive_failed, on N1',
        '0s, degraded, critical_nodes N2: V is degraded: the next failed drive in N2 can stop it',
        '0s, rebuilding, rule rebuild-time: which takes 4 h',
        '14400s, rebuilt, on N1',
        '14400s, healthy, volumes V',
      ],
    ],
    [
      'names no guess for a stated time',
      poolDesign({ nodes: 2, pool: 'drives = 4  drive_size = 2TB  rebuild_time = 1h' }),
      [failDrive('0s', 1)],
      ['rebuilding, rule none', '3600s, rebuilt'],
    ],
    [
      'uses its free space once',
      oneSpare,
      [failDrive('0s', 1), failDrive('5h', 1), repairDrive('6h', 1)],
      ['0s, rebuilding', '18000s, postponed: too little free space', '21600s, rebuilding'],
    ],
    [
      'knows no free space without its drives',
      poolDesign({ nodes: 2, pool: '' }),
      [failDrive('0s', 1)],
      ['postponed: does not say how much space is free'],
    ],
    [
      'suspends a rebuild while the cluster is stopped',
      nested,
      [failDrive('0s', 1), '1h fail node N1', '1h fail node N2', '10h repair node N1', '10h repair node N2'],
      ['3600s, rebuild_suspended', '36000s, rebuilding: continues to rebuild', '46800s, rebuilt'],
    ],
  ])('%s', (_, design, actions, events) => {
    expectInOrder(runOf(clusterOf(design), actions), events);
  });

  it.each<Row>([
    ['a drain without another node', threeWay, ['0s fail node N2', '1h drain node N1'], ['refused: lacks N2']],
    ['a second drain', threeWay, [drainSecond, '1h drain node N1'], ['refused: N2 in maintenance mode']],
    ['two drains at once', threeWay, [drainSecond, '0s drain node N1'], ['refused: N2, which is being drained']],
    [
      'a drain during a repair',
      threeWay,
      [drainSecond, '1h resume node N2', '61m drain node N1'],
      ['refused: has not repaired the data on N2'],
    ],
    ['a drain during a rebuild', threeWay, [failDrive('0s', 1), '1h drain node N1'], ['refused: a failed drive in N1']],
    ['no drain after it', threeWay, [failDrive('0s', 1), '5h drain node N1'], []],
    ['no shutdown', threeWay, [drainSecond, '1h shutdown node N1'], []],
    ['a fifth of four drives', twoWay, Array(5).fill(failDrive('0s', 1)), ['refused: all 4 have failed']],
    ['the repair of a working drive', twoWay, [failDrive('0s', 1), repairDrive('1h', 2)], ['refused: no failed drive']],
    [
      'the repair of a volume without its drives',
      twoWay,
      [failDrive('0s', 1), failDrive('0s', 2), '1h repair disk V'],
      ['refused: replaced and rebuilt'],
    ],
  ])('refuses %s', (_, design, actions, events) => {
    expectEvents(eventsLike(runOf(clusterOf(design), actions), 'refused'), events);
  });

  it('has no drives in a node outside it', () => {
    const cluster = clusterOf(poolDesign({ nodes: 3, pool: 'nodes = [N1, N2]' }));
    const problems = problemsOfInput(cluster, inputOf([failDrive('0s', 1), failDrive('0s', 3)]));
    expect(problems.map(({ text }) => text)).toEqual(['fail drive on node N3']);
  });
});

describe('a pool whose volume is destroyed before a node is repaired', () => {
  it.each([
    ['suspended', 2, 1],
    ['running', 1, 2],
  ])('is online after the restore, if that repair was %s', (_, first, second) => {
    const cluster = clusterOf(twoWay);
    const failures = ['0s restart node N1', failDrive('10m', first), failDrive('11m', second)];
    const run = runOf(cluster, [...failures, repairDrive('1h', 1), repairDrive('1h', 2), '9h repair disk V']);
    expect(statusesAt(cluster, run).of({ kind: 'storage', name: 'Pool' })?.state).toBe('online');
  });
});
