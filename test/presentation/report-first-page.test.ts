import { describe, expect, it } from 'vitest';
import { clusterReport } from '../../src/presentation/report/content';
import { formatMembers } from '../../src/presentation/report/members';
import { markdownReport } from '../../src/presentation/report/render';
import { simulateForReport } from '../../src/presentation/report/report';
import { runToEnd } from '../../src/util/slices';
import { smallDesign } from '../analysis/small-design';
import { clusterOf, designOf } from '../support/design';
import { tiered, tieredDesign } from '../support/tiered-design';
import { databaseDesign } from './recovery/designs';

function firstPageOf(text: string): string {
  const report = markdownReport(clusterReport(runToEnd(simulateForReport(designOf(text), []))), '');
  return report.slice(0, report.indexOf('## Contents'));
}

const grown = (text: string, percent: number): string => text.replace('version', `growth = ${percent}  version`);

const withReplicas = tieredDesign({
  ...tiered.strict,
  roles: 'protected_by = [R]',
  copies: 'server DR { memory = 48GB }\nreplication R { destination = DR }',
});

describe('the first page of the report', () => {
  it.each<readonly [string, string, string | RegExp]>([
    ['the verdict', tieredDesign(), '**C meets its targets.** The cluster has 3 nodes, and runs 3 virtual machines.'],
    [
      'each time beside its target',
      tieredDesign(),
      /\| Gold · Shop \| 5 min 4\d s · target 15 min \| 9 h \d+ min, from backup · target 5 d \| 1 d · target 1 d \| met \|/,
    ],
    ['a missed target', tieredDesign(tiered.slowRestore), /does not meet its targets[^]*target 9 h .*\| missed \|/],
    ['a time that is not known', tieredDesign(tiered.noSpeed), /\| unknown.* · target 5 d .*\| unknown \|/],
    ['data without a copy', tieredDesign(tiered.noCopy), /\| never back .*\| all .*\| unrecoverable \|/],
    [
      'an application without a tier',
      `${tieredDesign()}application Mail { needs = MAIL }`,
      /\| Mail \| 5 min .* no target/,
    ],
    [
      'the way back without tiers',
      tieredDesign(tiered.noTiers),
      /Storage SAN .* Backup of all 3 VMs: back within 10 h/,
    ],
    [
      'the time of manual steps',
      databaseDesign(),
      /sites .* Manual steps: back within 1 h 1 min[^]*\| Administrator \|/,
    ],
  ])('says how soon everything is back: %s', (_, text, expected) => {
    expect(firstPageOf(text)).toMatch(expected);
  });

  // 3 × (400 GB + 16 GB of saved memory) ÷ 0.8 are 1,560 GB or 1.68 TB of a vendor; 1,200 GB are 1.29 TB.
  it.each<readonly [string, string, string | RegExp]>([
    ['the nodes of the design, although fewer would do', tieredDesign(), '| Node | 3 | 64 GB of memory |'],
    ['more nodes for the growth', grown(tieredDesign(), 100), /\| Node \| 4 \|[^]*Today you have 3 nodes/],
    ['more nodes than the design has', smallDesign(2, ['40@H1', '40@H2']), '| Node | 3 |'],
    ['the repair time', tieredDesign(), '| SAN | 1 | 1.7 TB usable, SAS | Repaired or replaced within 8 h. |'],
    ['the repair time without tiers', tieredDesign(tiered.noTiers), 'Repaired or replaced within 8 h.'],
    ['a volume that is larger than needed', tieredDesign({ disk: 'size = 10TB' }), '| SAN | 1 | 11 TB usable'],
    [
      'the restore speed',
      tieredDesign(),
      '| NAS | 1 | 1.3 TB for each full backup | A backup every 1 d, which restores at 1 Gbit/s. |',
    ],
    ['replicas after growth', grown(withReplicas, 50), /\| DR \| 1 \| 72 GB of memory .*, 2 TB for replicas \|/],
    ['the administrator', withReplicas, /\| Administrator \|.* within 1 h\. \|/],
    ['the nodes of each site', databaseDesign(), /\| Node in London \| 2 \|.*\n\| Node in \w+ \| 1 \|/],
  ])('says what to order: %s', (_, text, expected) => {
    expect(firstPageOf(text)).toMatch(expected);
  });

  it.each<readonly [string, string]>([
    [tieredDesign(), 'The loss of the building.'],
    [tieredDesign(), 'There are no targets for MAIL.'],
    [withReplicas, 'The design has no backup.'],
    [tieredDesign(tiered.noTiers), 'which stops services until a repair.'],
    [
      grown(tieredDesign({ gold: 'rto = 15m  disaster_rto = 11h  disaster_rpo = 1d' }), 100),
      '100% of growth, after which the restores are too late for Shop.',
    ],
  ])('says what is not covered (%#)', (text, expected) => {
    expect(firstPageOf(text).split('## Not covered')[1]).toContain(expected);
  });
});

describe('a set of virtual machines on paper', () => {
  const cluster = clusterOf(
    Array.from(
      { length: 12 },
      (_, index) => `virtual_machine V${index} { ${['tier = A', 'tier = B', ''][Math.floor(index / 4)] ?? ''} }`,
    ).join('\n') + '\ntier A { rto = 1h }\ntier B { rto = 2h }',
  );

  it.each([
    [0, 3, 'V0, V1 and V2'],
    [0, 4, 'the 4 VMs of A'],
    [0, 5, 'the 4 VMs of A and V4'],
    [1, 11, '3 VMs of A, the 4 VMs of B and 3 VMs without a tier'],
    [0, 12, 'all 12 VMs'],
  ])('from %i to %i is %s', (from, to, expected) => {
    expect(formatMembers(cluster, cluster.virtualMachines.all.slice(from, to), 3)).toBe(expected);
  });
});
