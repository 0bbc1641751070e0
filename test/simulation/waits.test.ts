import { describe, expect, it } from 'vitest';
import type { Run } from '../../src/run/trace';
import { clusterOf } from '../support/design';
import { salesDesign } from '../support/result';
import { runOf } from './support';

function hosts(groups: string, cluster = 'version = "2022"', extra = ''): string {
  return `cluster C { ${cluster}  quorum { witness = "\\\\FILES\\Witness" } }
node A { memory = 64GB }
node B { memory = 64GB }
${extra}
storage SAN
disk CSV1 { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\Volume1" }
${groups}`;
}

function machine(name: string, group: string, attributes = 'memory = 8GB'): string {
  const vhd = `vhd "C:\\ClusterStorage\\Volume1\\${name}.vhdx"`;
  return `group ${name} { ${group}  virtual_machine ${name} { ${attributes}  ${vhd} } }`;
}

const one = hosts(machine('V', 'owner = A'));
const big = (name: string, group: string): string => machine(name, group, 'memory = 40GB');
const local = 'virtual_machine V { host = A  memory = 8GB }';

/** Returns the reasons of the last outage of a service, with what they name. */
function reasonsOf({ outages }: Run, name: string): string {
  const waits = outages.findLast(({ subject }) => subject.name === name)?.waits ?? [];
  return waits.map(({ why, names }) => (names ? `${why} (${names.join(', ')})` : why)).join(', ');
}

describe('the reasons of an outage', () => {
  it.each<readonly [string, string, string, string]>([
    ['detection, unmonitored, starting', one, '0s fail node A', 'V'],
    ['detection, quorum', one, '0s fail node A; 0s fail witness', 'V'],
    ['held_io, disk (disk CSV1)', one, '0s fail storage SAN', 'V'],
    [
      'held_io, failed (Data), starting',
      hosts(
        'disk Data { storage = SAN }\ngroup SQL { owner = A  physical_disk Data  generic_service Engine { depends_on = Data } }',
      ),
      '0s disconnect node A from storage SAN',
      'SQL',
    ],
    ['stopped', one, '0s offline group V', 'V'],
    ['failed (V)', one, '0s fail resource V permanently', 'V'],
    ['held_io, disk (disk CSV1)', one, '0s fail storage SAN; 1m fail resource V permanently', 'V'],
    [
      'quorum',
      hosts(local.replace('8GB', '8GB  configuration_path = "C:\\ClusterStorage\\Volume1"')),
      '0s fail node B; 0s fail witness',
      'V',
    ],
    ['moving, starting', one, '0s move group V to B quick', 'V'],
    ['detection, unmonitored, paused, starting', one, '0s pause node B; 1s fail node A; 1h resume node B', 'V'],
    [
      'detection, unmonitored, memory',
      hosts(`${big('V', 'owner = A')}\n${big('W', 'owner = B')}`),
      '0s fail node A',
      'V',
    ],
    [
      'preempted (V)',
      hosts(`${big('V', 'owner = A  priority = high')}\n${big('W', 'owner = B')}`),
      '0s fail node A',
      'W',
    ],
    [
      'detection, unmonitored, no_auto_start',
      hosts(machine('V', 'owner = A  priority = no_auto_start  state = online')),
      '0s fail node A',
      'V',
    ],
    [
      'detection, unmonitored, threshold',
      hosts(machine('V', 'owner = A  failover_threshold = 0')),
      '0s fail node A',
      'V',
    ],
    [
      'detection, unmonitored, paused',
      hosts(machine('V', 'owner = A', 'memory = 8GB  possible_owners = [A, B]'), undefined, 'node D { memory = 64GB }'),
      '0s pause node B; 1s fail node A',
      'V',
    ],
    ['not_clustered', hosts(local), '0s fail node A', 'V'],
    ['stopped', hosts(local), '0s crash virtual_machine V', 'V'],
    ['detection, quorum, no_replica', salesDesign, '0s fail site London; 10m force quorum on node DR', 'Sales'],
  ])('%#: %s', (expected, design, actions, name) => {
    expect(reasonsOf(runOf(clusterOf(design), actions.split('; ')), name)).toBe(expected);
  });

  it('have their times, and the outage the events that begin and end it', () => {
    const { outages, events } = runOf(clusterOf(one), ['0s fail node A']);
    const [outage] = outages;
    expect(outage?.waits.map(({ from_ms }) => from_ms)).toEqual([0, 20_000, 260_000]);
    expect([outage?.began, outage?.ended].map((id) => events[(id ?? 0) - 1]?.to)).toEqual(['offline', 'serving']);
  });
});

describe('the choices of a run', () => {
  const noWitness = 'cluster C { version = "2022" }\nnode A { memory = 64GB }\nnode B { memory = 64GB }';

  it.each<readonly [string, string, readonly string[]]>([
    [one, '0s fail node A', ['witness-owner A']],
    [one, '0s fail node B', ['witness-owner A']],
    [one, '0s fail disk CSV1', []],
    [hosts('', undefined, 'node D { memory = 64GB }'), '0s fail node A', []],
    [noWitness, '0s fail node A', ['vote-highest-number B']],
  ])('%#', (design, action, expected) => {
    expect(runOf(clusterOf(design), [action]).choices.map(({ rule, node }) => `${rule} ${node}`)).toEqual(expected);
  });
});
