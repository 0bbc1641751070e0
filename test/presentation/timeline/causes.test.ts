import { describe, expect, it } from 'vitest';
import { downtimeRows } from '../../../src/presentation/downtime/rows';
import { describeResult } from '../../../src/presentation/result/headline';
import { runAccount } from '../../../src/presentation/timeline/story';
import { runOf } from '../../support/result';

const hosts = (nodes: string, version = '2022'): string => `
  cluster C { version = "${version}"  quorum { witness = "account" } }
  network LAN { virtual_switches = [LAN] }
  defaults { node { memory = 64GB }  virtual_machine { memory = 4GB  virtual_switches = [LAN] } }
  ${nodes.replace(/\w+/g, 'node $&')}\n`;
const volume = 'disk V { storage = S  shared_volume = true  volume "C:\\ClusterStorage\\Volume1" }\n';
const machine = (name: string, group: string, more = ''): string =>
  `group ${name} { ${group}  virtual_machine ${name} { ${more} } }\n`;
const onVolume = machine('X', 'owner = A', 'vhd "C:\\ClusterStorage\\Volume1\\x.vhdx"');

const two = hosts('A B');
const three = hosts('A B D');
const plain = two + machine('X', 'owner = A');
const low = two + machine('X', 'owner = A  priority = low');
const san = `${two}network SAN { role = none }  storage S { kind = iscsi  networks = [SAN]  path_timeout = 1m }\n${volume}${onVolume}`;
const pool = `${two}storage S { kind = storage_spaces_direct  drives = 4  drive_size = 4TB }\n${volume}${onVolume}`;
const full = `${two}${machine('X', 'owner = A', 'memory = 36GB')}${machine('Y', 'owner = B', 'memory = 20GB')}`;
const members = `${machine('M1', 'owner = A')}${machine('M2', 'owner = B')}`;
const guestCluster = `guest_cluster G { members = [M1, M2]  quorum { witness = "other" }
  group Queue { owner = M1  generic_service Spooler } }`;
const guests = two + members + guestCluster;
const farm = `${two}${members}nlb_cluster Farm { members = [M1, M2] }`;
const sql = `${hosts('A B', '2019')}storage S  disk Data { storage = S }
  group SQL { owner = A  physical_disk Data  generic_service Engine { depends_on = Data } }`;

const overlappingRestarts = 'at 0s restart node A; at 15m restart node B';
const networkGap = 'at 0s fail network LAN; at 30s repair network LAN';
const pathsLost = 'at 0s fail network SAN';
const diskGap = 'at 0s fail disk Data; at 90s repair disk Data';
const threeCrashes = [0, 7, 14].map((at) => `at ${at}m fail node B; at ${at + 2}m repair node B`).join('; ');

describe('the account of a run', () => {
  // prettier-ignore
  it.each([
    ['The pool has not finished repairing the data on A. V is unavailable.', pool, overlappingRestarts],
    ['20 s: The cluster loses quorum with 1 of 3 votes. X is turned off.\n', plain, networkGap],
    ['for 50 s: The cluster service waits for its automatic restart.\n', plain, networkGap],
    ['X is saved on A, because its priority is too low for a live migration.', low, 'at 0s drain node A'],
    ['X is saved on B, because its priority is too low', low, 'at 0s drain node A; at 1h resume node A failback'],
    ['0 s: X is saved on A.\n', low, 'at 0s move group X quick'],
    ['2 s: Queue fails over to M2.\n4 s: Queue is available again.\n', guests, 'at 0s restart virtual_machine M1'],
    ['\n28 s: Queue is available again.\n1 min 21 s: M1 has started.', guests, 'at 0s fail resource M1'],
    ['30 s: The partition ends.', plain, 'at 0s partition [A] from [B]; at 30s heal partition'],
    ['Y begins to move to A, to balance the load.', full, 'at 0s fail node A; at 10m repair node A'],
    ['\n1 min: The requests to S time out.', san, pathsLost],
    ['X is paused, and can resume if the storage returns within 30 min.\n31 min: X is turned off', san, pathsLost],
  ])('says %j', (expected, design, actions) => {
    const lines = runAccount(...runOf(design, actions)).map(([when, text]) => `${when}: ${text}\n`);
    expect(lines.join('')).toContain(expected);
  });
});

describe('the result of a run', () => {
  // prettier-ignore
  it.each([
    ['an unfinished repair', pool, overlappingRestarts, 'Volumes stopped before the pool had repaired the data on A. Until a repair ends, no other node should go down.'],
    ['a finished repair', pool, 'at 0s restart node A; at 1h restart node B', 'Every role kept running. X moved and returned.'],
    ['a witness with a vote', plain, 'at 0s partition [A] from [B]', 'Every role kept running. Both sides reach the witness, so either could keep quorum. This run assumes that the side of B loses.'],
    ['a witness without a vote', three + machine('X', 'owner = A'), 'at 0s partition [A, D] from [B]', 'Every role kept running.'],
    ['a role of a guest cluster', guests, 'at 0s restart virtual_machine M1', 'Queue was interrupted for 4 s.'],
    ['a passive member', guests, 'at 0s restart virtual_machine M2', 'G kept serving.'],
    ['an NLB cluster', farm, 'at 0s fail node A', 'Farm kept serving.'],
    ['a quarantine', plain, threeCrashes, 'Every role kept running. B was in quarantine for 2 h, and could run no roles. An administrator can end that with Start-ClusterNode -ClearQuarantine.'],
    ['a quarantine that is cleared', plain, `${threeCrashes}; at 20m start node B`, 'An administrator ended the quarantine of B.'],
    ['a retry period', sql, diskGap, 'SQL waited for a retry after the fault had ended. An administrator can start the role at once.'],
  ])('with %s', (_, design, actions, expected) => {
    const { sentence, notes } = describeResult(...runOf(design, actions));
    expect([sentence, ...notes.map(({ text }) => text)].join(' ').trim()).toBe(expected);
  });
});

describe('a lost quorum', () => {
  it('lasts until the repair, and the restart of the cluster service is a part of its own', () => {
    const { rows } = downtimeRows(...runOf(plain, networkGap));
    expect(rows.slice(1, 3).map(({ ms, title }) => [ms, title])).toEqual([
      [10_000, 'The cluster has no quorum without the witness until “repair network LAN”'],
      [50_000, 'The cluster service waits for its automatic restart'],
    ]);
  });
});
