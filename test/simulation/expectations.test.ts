import { describe, expect, it } from 'vitest';
import { inputOfScenario } from '../../src/run/input';
import { simulate } from '../../src/simulation/simulate';
import { clusterOf } from '../support/design';

const design = String.raw`cluster HV { version = "2025"  quorum { witness = "\\FILES\Witness" } }
network LAN { role = cluster_and_client  virtual_switches = [External] }
network Heartbeat { role = cluster }
node A { memory = 64GB }
node B { memory = 64GB }
storage SAN { kind = fibre_channel }
disk CSV1 { storage = SAN  shared_volume = true  volume "C:\ClusterStorage\Volume1" }
group SQL { owner = A  virtual_machine SQL { memory = 16GB  virtual_switches = [External]  vhd "C:\ClusterStorage\Volume1\sql.vhdx" } }
group Files { owner = A  generic_service Share }`;

describe('an expectation with "within"', () => {
  it.each([
    ['at 0s fail node B; expect SQL online within 10m', true, 'online on A at 0 s'],
    ['at 0s fail node A; expect SQL online within 5m', true, 'online on B (still booting) at 4 min 41 s'],
    [
      'at 0s fail node A; expect SQL online within 1m',
      false,
      'offline on A at 1 min, then online on B (still booting) at 4 min 41 s',
    ],
    ['at 0s fail node A; expect Files serving within 5s', false, 'offline on A at 5 s, then serving on B at 28 s'],
    ['at 0s fail node A; expect Files online within 5s', false, 'offline on A at 5 s, then online on B at 28 s'],
    ['at 0s fail storage SAN; expect SQL online within 10m', false, 'down, although reported as online on A at 10 min'],
    [
      'at 0s fail storage SAN; expect group SQL online within 10m',
      false,
      'down, although reported as online on A at 10 min',
    ],
    ['at 0s fail storage SAN; expect SQL online at 10m', true, 'online on A at 10 min'],
    [
      'at 0s fail network LAN; expect SQL online within 10m',
      false,
      'cut off from clients, although reported as online on A at 10 min',
    ],
    ['at 0s fail node A; expect Files owned by A within 10m', false, 'owned by A at 0 s, but owned by B at 10 min'],
    [
      'at 0s fail witness; at 0s fail node A; expect cluster running within 5m',
      false,
      'the cluster is running at 0 s, but the cluster is stopped at 5 min',
    ],
    // It only has to last until the next action.
    ['at 0s fail witness; expect SQL online within 10m; at 5m fail storage SAN', true, 'online on A at 0 s'],
    // A condition that becomes true later, or by the action itself, need not last.
    ['at 0s crash virtual_machine SQL; expect SQL failed within 5m', true, 'failed on A at 0 s'],
    ['at 0s isolate node A; expect A isolated within 10m', true, 'isolated at 20 s'],
  ])('%s', (statements, passed, detail) => {
    const cluster = clusterOf(`${design}\nscenario S {\n${statements.replaceAll(';', '\n')}\n}`);
    const verdicts = cluster.scenarios.all.flatMap((scenario) => simulate(cluster, inputOfScenario(scenario)).verdicts);
    expect(verdicts.map((one) => [one.passed, one.detail])).toEqual([[passed, detail]]);
  });
});
