/** Failovers and outages of real clusters, rebuilt. docs/simulation.md has their sources. */
import { describe, expect, it } from 'vitest';
import type { TraceEvent } from '../../src/run/trace';
import { clusterOf } from '../support/design';
import { runOf } from './support';

function design(version: string, nodes: number, settings: string, more = ''): string {
  return `cluster C { version = "${version}"  ${settings} }
network LAN { subnet = "10.0.0.0/24" }
storage SAN { }
disk Vote { storage = SAN }
disk Data { storage = SAN }
${Array.from({ length: nodes }, (_, at) => `node N${at + 1} { memory = 64GB }`).join('\n')}
${more}`;
}

const disk = 'quorum { witness = Vote }';
const share = 'quorum { witness = "\\\\FILES\\Vote" }';
const files = (owner: string): string => `group Files { owner = ${owner}  physical_disk Data }`;
const role = 'group Role { owner = N1  preferred_owners = [N1, N2, N3]  resource Database { type = "SQL" } }';
const listener = 'group Role { owner = N1  ip_address Address { address = "10.0.0.40" } }';
const machine = 'group VM { owner = N1  virtual_machine VM { memory = 4GB } }';

const minutes = 60;
const twoLosses = ['0s isolate node N1', '1m rejoin node N1', '10m isolate node N1', '11m rejoin node N1'];

/** `seconds`: each time at which the subject gets the state. */
type Row = readonly [
  what: string,
  design: string,
  actions: readonly string[],
  subject: `${TraceEvent['subject']['kind']} ${string}`,
  state: string,
  seconds: readonly number[],
];

// prettier-ignore
const rows: readonly Row[] = [
  ['2022: disks are online after 20 heartbeats and the wait for the witness (real: 27.4 s)', design('2022', 2, disk, files('N1')), ['0s fail node N1'], 'resource Data', 'online', [27]],
  ['the owner of the witness does not wait for it', design('2022', 2, disk, files('N2')), ['0s fail node N2'], 'resource Data', 'online', [21]],
  ['a majority of nodes does not wait for the witness', design('2022', 4, disk, files('N1')), ['0s fail node N1'], 'resource Data', 'online', [21]],
  ['2008 R2 does not wait for the witness', design('2008R2', 2, disk, files('N1')), ['0s fail node N1'], 'resource Data', 'online', [6]],
  ['2016: a role is online 2 s after 10 heartbeats (real: 12 s)', design('2016', 3, '', role), ['0s isolate node N1'], 'group Role', 'online', [12]],
  ['2016: a planned move (real: 1.9 s)', design('2016', 3, '', role), ['0s move group Role to N2'], 'group Role', 'online', [4]],
  ['2016: the owner restarts (real: 4.2 s)', design('2016', 3, '', role), ['0s restart node N1'], 'group Role', 'online', [4]],
  ['2016: a node without virtual machines stops at once', design('2016', 3, '', role), ['0s isolate node N1'], 'node N1', 'down', [10]],
  ['2016: the third loss quarantines at once', design('2016', 3, '', role), [...twoLosses, '20m isolate node N1', '21m rejoin node N1'], 'node N1', 'quarantined', [20 * minutes + 10]],
  ['2016: the quarantine ends two hours later', design('2016', 3, '', role), [...twoLosses, '20m fail node N1', '30m repair node N1'], 'node N1', 'up', [minutes + 10, 11 * minutes + 10, 140 * minutes + 10]],
  ['a cluster that stops quarantines nobody', design('2016', 3, '', role), [...twoLosses, '20m fail node N1', '20m fail node N2'], 'node N1', 'quarantined', []],
  ['virtual machines leave a quarantined node when it is back', design('2016', 3, '', machine), [...twoLosses, '20m fail node N1', '21m repair node N1'], 'resource VM', 'online', [21 * minutes + 20.5]],
  ['2016: a third loss of a node is beyond the threshold, and the role fails over', design('2016', 3, disk, role), ['0s fail node N1', '5m repair node N1', '10m fail node N2', '15m repair node N2', '20m fail node N1'], 'group Role', 'online', [12, 10 * minutes + 12, 20 * minutes + 12]],
  ['2012: with a failed witness, a restart of the passive node stops the cluster', design('2012', 2, share, role.replace(', N3', '')), ['1m fail witness', '2h restart node N2'], 'cluster C', 'stopped', [120 * minutes]],
  ['the same is assumed for 2022', design('2022', 2, share), ['1m fail witness', '2h restart node N2'], 'cluster C', 'stopped', [120 * minutes]],
  ['a repaired witness votes after its next restart', design('2022', 2, share), ['1m fail witness', '20m repair witness'], 'witness \\\\FILES\\Vote', 'online', [31 * minutes]],
  ['2008: that takes an hour', design('2008', 2, disk), ['1m fail witness', '2m repair witness'], 'witness Vote', 'online', [61 * minutes]],
  ['until then, the loss of a node stops the cluster', design('2008', 2, share), ['1m fail witness', '2m repair witness', '10m fail node N2'], 'cluster C', 'stopped', [10 * minutes + 5]],
  ['a witness alone is no majority', design('2022', 1, share, 'node N2 { memory = 64GB  node_weight = 0 }'), ['1m shutdown node N1'], 'cluster C', 'stopped', [minutes]],
  ['a role does not wait for its retry period after a short loss of contact', design('2016', 2, `same_subnet_threshold = 40  ${share}`, listener), ['1m isolate node N1', '90s rejoin node N1'], 'group Role', 'online', [91]],
];

describe('published failovers', () => {
  it.each(rows)('%s', (_, text, actions, subject, state, seconds) => {
    const reached = runOf(clusterOf(text), actions).events.filter(
      (event) => `${event.subject.kind} ${event.subject.name}` === subject && event.to === state,
    );
    expect(reached.map(({ time_ms }) => time_ms / 1000)).toEqual(seconds);
  });
});
