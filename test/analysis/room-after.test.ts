import { describe, expect, it } from 'vitest';
import { roomAfter } from '../../src/analysis/room-after';
import type { RoomVerdict } from '../../src/analysis/room-after';
import { inputOfActions } from '../../src/cli/scenario';
import { simulate } from '../../src/simulation/simulate';
import { headOf, machineGroup } from '../simulation/support';
import { clusterOf } from '../support/design';

function roomWithout(text: string, ...names: readonly string[]) {
  const cluster = clusterOf(text);
  const run = simulate(
    cluster,
    inputOfActions(
      names.map((name) => `0s fail node ${name}`),
      '--after',
    ),
  );
  const faults = names.map((name) => ({ kind: 'node', name, key: name.toLowerCase() }) as const);
  return roomAfter(cluster, faults, run);
}

const design = (version: string, ...machines: readonly string[]): string =>
  [headOf({ nodes: 3, version }), ...machines].join('\n');

const erp = (memory: string, machine = ''): string =>
  machineGroup({ name: 'ERP', group: 'owner = HV-01', memory, machine });
const on = (node: string, name: string, memory: string): string =>
  machineGroup({ name, group: `owner = ${node}`, memory });

/** Nodes have 32 GB, of which 30 GB are available for virtual machines. A virtual machine with 24 GB needs 24.1 GB. */
const table: readonly (readonly [
  what: string,
  text: string,
  failed: readonly string[],
  verdict: RoomVerdict,
  stranded: readonly string[],
])[] = [
  ['all find a node', design('2012R2', erp('8GB')), ['HV-01'], 'enough', []],
  [
    'enough in all, on no node',
    design('2012R2', erp('24GB'), on('HV-02', 'FILE', '12GB'), on('HV-03', 'MAIL', '12GB')),
    ['HV-01'],
    'split',
    ['ERP memory'],
  ],
  [
    'enough in all, on no node, on a release that fails it',
    design('2008R2', erp('24GB'), on('HV-02', 'FILE', '12GB'), on('HV-03', 'MAIL', '12GB')),
    ['HV-01'],
    'split',
    ['ERP memory'],
  ],
  [
    'too little in all',
    design('2012R2', erp('24GB'), on('HV-02', 'FILE', '24GB'), on('HV-03', 'MAIL', '24GB')),
    ['HV-01'],
    'short',
    ['ERP memory'],
  ],
  [
    'a node has room and may not own it',
    design('2012R2', erp('24GB', 'possible_owners = [HV-01, HV-02]'), on('HV-02', 'FILE', '12GB')),
    ['HV-01'],
    'barred',
    ['ERP memory'],
  ],
  [
    'no remaining node is a possible owner',
    design('2012R2', erp('8GB', 'possible_owners = [HV-01]')),
    ['HV-01'],
    'other',
    ['ERP not_possible_owner'],
  ],
  [
    'places for all, which the policy does not find',
    design('2012R2', on('HV-01', 'VM1', '6GB'), on('HV-01', 'VM2', '4GB'), on('HV-01', 'VM3', '4GB'))
      .replace('"HV-02" { memory = 32GB', '"HV-02" { memory = 11GB')
      .replace('"HV-03" { memory = 32GB', '"HV-03" { memory = 9GB'),
    ['HV-01'],
    'policy',
    ['VM3 memory'],
  ],
  ['no quorum', design('2012', erp('8GB')), ['HV-01', 'HV-02'], 'stopped', ['ERP quorum']],
];

describe('capacity after a failure', () => {
  it.each(table)('%s', (_, text, failed, verdict, stranded) => {
    const room = roomWithout(text, ...failed);
    expect(room.verdict).toBe(verdict);
    expect(room.stranded.map(({ machine, why }) => `${machine.name} ${why}`)).toEqual(stranded);
  });

  it('gives what is free on each node that is up, and in all', () => {
    const room = roomWithout(table[1]?.[1] ?? '', 'HV-01');
    expect([room.ran.length, room.rescued.length]).toEqual([3, 0]);
    expect(room.free.map(({ node, mb }) => [node.name, mb])).toEqual([
      ['HV-02', 30 * 1024 - 12 * 1024 - 64],
      ['HV-03', 30 * 1024 - 12 * 1024 - 64],
    ]);
    expect(room.freeInAllMb).toBe(2 * (18 * 1024 - 64));
    expect(room.largest?.machine.name).toBe('ERP');
  });
});
