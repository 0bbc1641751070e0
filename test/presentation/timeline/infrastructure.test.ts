import { describe, expect, it } from 'vitest';
import { timelineRows } from '../../../src/presentation/timeline/rows';
import { describePhases } from '../../../src/presentation/timeline/story';
import { runToEnd } from '../../../src/util/slices';
import { sql, stretched, switchless, twoPaths, virtualDomain } from '../../simulation/infrastructure-designs';
import { runOf } from '../../simulation/support';
import { clusterOf } from '../../support/design';
import { reasonsIn } from '../../support/result';

const powerLoss = ['0s fail node H1', '0s fail node H2', '10m repair node H1', '10m repair node H2'];

const secondaryIsBehind = ['0s fail node DB2', '1h repair node DB2', '65m fail node DB1'];

describe('the time line of runs with switches, paths, replicas and domain controllers', () => {
  it.each([
    [switchless, ['0s restart switch Office'], 'POS is cut off from clients.'],
    [
      twoPaths,
      ['0s restart switch SAN1', '0s restart switch SAN2'],
      'SAN1 and SAN2 restart: APP and Files wait for storage.',
    ],
    [stretched, ['0s fail site North'], 'The replica of CSV1 on SouthSAN becomes the primary'],
    [stretched, ['0s fail site North'], 'by itself: the replica on SouthSAN is asynchronous.'],
    [stretched, ['0s fail site North', '30m force failover of CSV2 to SouthSAN'], 'CSV2 is forced to fail over'],
    [sql, secondaryIsBehind, 'the replica on DB2 is outdated.'],
    [virtualDomain.replace('"2019"', '"2008R2"'), powerLoss, 'It cannot form again without a domain controller.'],
  ])('case %# has its sentence', (design, actions, expected) => {
    const cluster = clusterOf(design);
    const phases = describePhases(cluster, runOf(cluster, actions));
    expect(phases.map(({ headline, sentence }) => `${headline}: ${sentence}`).join('\n')).toContain(expected);
  });

  it.each([
    [switchless, ['0s restart switch Office'], 'Office', ['up', 'down', 'up']],
    [twoPaths, ['1m fail disk CSV1', '5m repair disk CSV1'], 'Files', ['online', 'no_storage', 'online']],
    [sql, ['0s fail node DB2', '1h repair node DB2'], 'AG on DB2', ['secondary', 'down', 'outdated', 'secondary']],
  ])('case %# has a row for the device, role or replica', (design, actions, name, states) => {
    const cluster = clusterOf(design);
    const rows = runToEnd(timelineRows(cluster, runOf(cluster, actions)));
    expect(rows.find((row) => row.name === name)?.bars.map(({ state }) => state)).toEqual(states);
  });
});

describe('the outage of a scale-out file server', () => {
  it.each([
    ['1m fail disk CSV1', 'disk CSV1 is unavailable'],
    ['1m fail switch LAN1', 'clients cannot reach it: its node has lost the network'],
  ])('after "%s" is labeled "%s"', (action, expected) => {
    const cluster = clusterOf(twoPaths);
    expect(reasonsIn(cluster, runOf(cluster, [action]))['Files']).toBe(expected);
  });
});
