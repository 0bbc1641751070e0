import { describe, expect, it } from 'vitest';
import { elementsFailedBy, possibleFaults } from '../../src/analysis/failures/faults';
import { endState } from '../../src/run/state';
import { clusterOf } from '../support/design';
import { edited } from '../support/infrastructure';
import { checkCase, stretched, threeRacks, type Case } from './infrastructure-designs';
import { runOf } from './support';

const pair = `cluster C { version = "2012"  quorum { model = node_majority }  dynamic_quorum = false }
defaults { node { memory = 32GB } }
network LAN
node A
node B
group App { owner = A  generic_service Service }`;

const gap = ['0s partition [A] from [B]', '8s heal partition'];

const restarts: readonly Case[] = [
  {
    says: 'a short loss of quorum costs a minute',
    design: pair,
    actions: gap,
    outages: { App: [[5, 67]] },
    events: [
      '5s, cluster, to stopped',
      '8s, no_quorum, node A, rule service-restart: starts its cluster service again in 57 s',
      '65s, cluster, to running',
    ],
    assumes: ['service-restart'],
  },
  {
    says: 'a longer one ends with its cause',
    design: pair,
    actions: ['0s partition [A] from [B]', '5m heal partition'],
    outages: { App: [[5, 302]] },
    never: ['no_quorum, rule service-restart'],
  },
  {
    says: 'a node that has restarted waits for the service of the other',
    design: pair,
    actions: ['0s fail node B', '10s repair node B'],
    outages: { App: [[5, 67]] },
    never: ['no_quorum, to none, rule none'],
  },
  {
    says: 'an administrator starts the services sooner',
    design: pair,
    actions: [...gap, '20s start node A', '30s start node B'],
    outages: { App: [[5, 32]] },
  },
  {
    says: 'or forces quorum, and the other node joins later',
    design: pair,
    actions: [...gap, '20s force quorum on node A'],
    outages: { App: [[5, 22]] },
    events: ['20s, node A, to up', '65s, node B, to up'],
  },
  {
    says: 'a service that is stopped meanwhile stays so',
    design: pair,
    actions: [...gap, '20s stop node B'],
    outages: { App: [[5, null]] },
  },
  {
    says: 'a node that was in the minority joins after a minute',
    design: `${pair}\nnode Z`,
    actions: ['0s isolate node B', '8s rejoin node B'],
    outages: {},
    events: ['5s, no_quorum, node B, to down', '65s, node B, to up'],
  },
];

describe('a cluster service that has stopped for lack of quorum', () => {
  it.each(restarts)('$says', checkCase);
});

describe('virtual machines on a replicated Cluster Shared Volume', () => {
  const reverse = '0s force failover of CSV1 to SouthSAN';
  const withoutSites = stretched.replaceAll(/SAN \{ site = \w+/g, 'SAN {');
  const onBoth = edited(stretched, ['ERP.vhdx"', 'ERP.vhdx"  vhd "C:\\ClusterStorage\\Volume2\\Data.vhdx"']);

  it('follow it live, 10 minutes after the takeover', () => {
    checkCase({
      says: '',
      design: stretched,
      actions: [reverse],
      outages: { ERP: [[0, 30]] },
      events: [
        '630s, follows_volume, disk CSV1: Virtual machines follow disk CSV1 to South',
        '630s, placed, group ERP, on S1',
      ],
      never: ['placed, group Archive'],
      assumes: ['follows-volume'],
    });
  });

  it.each<readonly [what: string, design: string, actions: readonly string[], owner: string]>([
    ['to a node that takes roles', stretched, [reverse, '1m pause node S1'], 'S2'],
    ['to the site of the nodes of a storage without one', withoutSites, [reverse], 'S1'],
    ['there and back', stretched, [reverse, '1h force failover of CSV1 to NorthSAN'], 'N1'],
    ['once both volumes have moved', onBoth, [reverse, '1h force failover of CSV2 to SouthSAN'], 'S1'],
    ['not away from another of its volumes', onBoth, [reverse], 'N1'],
    ['not if the volume has returned', stretched, [reverse, '5m force failover of CSV1 to NorthSAN'], 'N1'],
    ['not without memory', stretched.replaceAll('{ site = South }', '{ site = South  memory = 8GB }'), [reverse], 'N1'],
    ['not within a site', stretched.replaceAll('site = South', 'site = North'), [reverse], 'N1'],
    ['not back after a move by an administrator', stretched, ['0s move group ERP to S2', '1h fail node N1'], 'S2'],
  ])('one moves %s', (_, design, actions, owner) => {
    const run = runOf(clusterOf(design), actions);
    expect(endState(run).get('group', 'ERP', 'owner')).toBe(owner);
    expect(run.outages.filter(({ waits }) => waits.some(({ why }) => why !== 'takeover'))).toEqual([]);
  });

  it('a run does not wait for a move that will not happen', () => {
    expect(runOf(clusterOf(stretched), ['0s fail site North']).end_ms).toBeLessThan(600_000);
  });
});

describe('a pool in three racks', () => {
  it.each([
    ['three_way_mirror', 2],
    ['two_way_mirror', 1],
  ])('keeps a %s while half of its nodes are up and at most %i racks have failures', (resiliency, racks) => {
    const cluster = clusterOf(edited(threeRacks, ['storage = Pool', `storage = Pool  resiliency = ${resiliency}`]));
    const all = possibleFaults(cluster, ['node']);
    for (let bits = 1; bits < 2 ** all.length; bits += 1) {
      const faults = all.filter((_, position) => (bits >> position) % 2 === 1);
      const names = faults.map(({ name }) => name);
      const isKept = names.length <= 3 && new Set(names.map((name) => name.charAt(0))).size <= racks;
      const run = runOf(
        cluster,
        names.map((name, position) => `${position * 10}m fail node ${name}`),
      );
      const simulated = endState(run).get('disk', 'CSV1', 'state') === 'online';
      const calculated = elementsFailedBy(cluster, faults).disks.size === 0;
      expect({ names, simulated, calculated }).toEqual({ names, simulated: isKept, calculated: isKept });
    }
  });

  it('counts a rack until its copies are repaired', () => {
    checkCase({
      says: '',
      design: threeRacks,
      actions: ['0s fail rack A', '5m repair rack A', '10m fail node B1', '15m fail node C2'],
      outages: { APP: [[900, null]] },
      events: ['900s, volumes_changed: cannot provide CSV1 without B1 and C2 and before A1 and A2 are repaired'],
    });
  });
});
