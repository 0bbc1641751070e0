// @module-tag slow

import { expect, it } from 'vitest';
import { hostsNeeded, smallestHostMb } from '../../../src/analysis/capacity/hosts-needed';
import { explainSizing, sizingRequest, type SizingChoices } from '../../../src/analysis/capacity/sizing';
import { distinct } from '../../../src/util/arrays';
import { runToEnd } from '../../../src/util/slices';
import { run } from '../../cli/run';
import { clusterOf } from '../../support/design';
import { edited } from '../../support/infrastructure';
import { harbor } from '../../support/targets';

/** With three nodes, the failover of Big has to stop another virtual machine first. */
const preempting = `cluster C { version = "2022"  quorum { witness = "account" } }
defaults { node { memory = 100GB  memory_reserve = 8GB }  group { tier = Top } }
${['A', 'B', 'C', 'D'].map((name) => `node ${name}`).join('\n')}
tier Top { rto = 8m }
group Big { priority = high  virtual_machine Big { memory = 70GB } }
group Web { virtual_machine Web { memory = 30GB } }
group Mail { virtual_machine Mail { memory = 30GB } }
`;
const relaxed = edited(preempting, ['8m', '1h']);

/** Only the owners keep Web and Mail apart. */
const byOwners = `cluster C { version = "2022"  quorum { witness = "account" } }
node A { memory = 400GB }
node B { memory = 400GB }
tier Top { rto = 30s }
application Front { needs = Web or Mail  tier = Top }
group Big { owner = A  virtual_machine Big { memory = 70GB } }
group Web { owner = A  virtual_machine Web { memory = 8GB } }
group Mail { owner = B  virtual_machine Mail { memory = 8GB } }`;

it.each<[string, string, SizingChoices, number, readonly string[]]>([
  ['an RTO that preemption misses', preempting, {}, 4, []],
  ['the same with growth', preempting, { growth: 5 }, 4, []],
  ['a longer RTO', relaxed, {}, 3, []],
  ['an RTO that is missed today', edited(preempting, ['8m', '1m']), {}, 3, []],
  ['an RPO that the other site misses', edited(harbor, ['lag = 7m', 'lag = 7m  failover_mode = automatic']), {}, 4, []],
  ['a target that rests on owners', byOwners, { growth: 10 }, 2, []],
  ['no failure to survive', byOwners, { failures: 0 }, 1, ['Front']],
])('counts the nodes for %s', (_, text, choices, count, missing) => {
  const { needed } = runToEnd(explainSizing(clusterOf(text), choices));
  expect([needed.count, distinct(needed.lostTargets.map(({ holder }) => holder.name))]).toEqual([count, missing]);
});

it('does not claim that a smaller reserve saves the node for the targets', () => {
  expect(runToEnd(explainSizing(clusterOf(preempting))).remarks.decisive.map(({ kind }) => kind)).toEqual(['machines']);
});

it('asks for the reserve if it decides whether the nodes keep a target', async () => {
  const text = edited(preempting, ['memory = 100GB  memory_reserve = 8GB', 'memory = 104GB']);
  const { stdout } = await run(['capacity', '-', '--no-alternatives', '--format', 'json'], text);
  expect(JSON.parse(stdout)).toMatchObject({ hosts_needed: 3, open_questions: [{ attribute: 'memory_reserve' }] });
});

it('keeps the targets with the smallest nodes', () => {
  const smallestFor = (text: string): number => {
    const cluster = clusterOf(edited(text, ['100GB', '120GB']));
    return runToEnd(smallestHostMb(cluster, runToEnd(hostsNeeded(cluster, sizingRequest(cluster))))) ?? 0;
  };
  expect(smallestFor(preempting)).toBeGreaterThan(smallestFor(relaxed));
});

it.each([
  [
    ['--host-memory', '101GB'],
    /3 nodes would be too few\. After the loss of \w, \w+ would be down for .* and miss its RTO of 8 min\./,
  ],
  [['--vm-memory', '30GB'], /^On today’s nodes, .*\n.*and miss its RTO of 8 min/],
  [
    ['--failures', '0', '--host-memory', '101GB'],
    /These nodes miss a target\. After the loss of \w, \w+ would stay down[^]*\(misses a target\)/,
  ],
])('capacity %j names the target', async (options, expected) => {
  expect((await run(['capacity', '-', ...options], preempting)).stdout).toMatch(expected);
});

it.each([
  [relaxed, false],
  [edited(relaxed, ['node D', '']), true],
])('the order table only names the preemption on its own nodes (%#)', async (text, isNamed) => {
  const { stdout } = await run(['export', '-', '--to', 'markdown'], text);
  expect(/With these nodes, a failover stops.*The list includes/.test(stdout)).toBe(isNamed);
});

it('checks the targets if as many equal nodes replace nodes of different sizes', () => {
  // Only its smaller memory keeps Web from failing over to B, which is in another subnet.
  const cluster = clusterOf(`cluster C { version = "2012R2"  quorum { witness = "//Files/Witness" } }
site East
site West
network Left { site = East }
network Right { site = West }
node A { memory = 64GB  site = East }
node B { memory = 32GB  site = West }
node D { memory = 64GB  site = East }
tier Top { rto = 10m  disaster_rto = 1d }
group Web { owner = A  tier = Top  virtual_machine Web { memory = 8GB  reconnect_time = 20m } }`);
  const { lostTargets } = runToEnd(hostsNeeded(cluster, sizingRequest(cluster)));
  expect(distinct(lostTargets.map(({ holder }) => holder.name))).toEqual(['Web']);
});

it('does not lose a target to the loss of both arrays of a mirror, which Targets does not try', () => {
  const cluster = clusterOf(String.raw`cluster C { version = "2022"  quorum { witness = "account" } }
node A { memory = 64GB }  node B { memory = 32GB }  node D { memory = 32GB }
server Arbiter  server Standby { memory = 16GB }  replication Away { destination = Standby }
storage Twin { mirrored = [A, B]  arbiter = Arbiter }
disk V { storage = Twin  shared_volume = true  volume "C:\ClusterStorage\V" }
disk W { storage = Twin  shared_volume = true  volume "C:\ClusterStorage\W" }
group One { virtual_machine One { memory = 2GB  vhd "C:\ClusterStorage\V\One\os.vhdx" } }
group Two { virtual_machine Two { memory = 2GB  vhd "C:\ClusterStorage\W\Two\os.vhdx" } }
guest_cluster G { members = [One, Two]  group DB { tier = Top  generic_service Database } }
tier Top { rto = 2h  disaster_rto = 2h  disaster_rpo = 15m }`);
  expect(runToEnd(hostsNeeded(cluster, sizingRequest(cluster))).lostTargets).toEqual([]);
});
