import { expect, it } from 'vitest';
import { untestedScenario } from '../../src/analysis/result/untested';
import { simulate } from '../../src/simulation/simulate';
import { runOf } from '../support/result';

const design = `cluster C { version = "2022"  quorum { witness = "account" } }
node A { memory = 64GB }
node B { memory = 64GB }
storage SAN
disk Data { storage = SAN  volume "G:" }
disk Spool { storage = SAN  volume "H:" }
group FS {
  owner = A
  physical_disk Data
  ip_address IP { address = "10.0.0.5" }
  network_name FS { depends_on = IP }
  file_server Files { depends_on = FS and Data }
  file_share Scans { path = "G:\\Scans" }
}
group Spool { owner = A  physical_disk Spool  resource Spooler { type = "Generic Service"  depends_on = Spool } }
group VM { owner = A  virtual_machine VM { memory = 4GB } }`;

it.each([
  ['fail disk Data', 'FS serving within 10m', false],
  ['fail disk Data', 'FS serving', false],
  ['fail disk Data', 'IP serving', false],
  ['fail disk Data', 'outage of FS below 5m', false],
  ['fail resource IP permanently', 'Scans serving', false],
  ['fail resource IP permanently', 'outage of Scans below 1m', false],
  ['fail node A', 'Scans serving within 5m', true],
  ['fail disk Data', 'FS online', true],
  ['fail disk Data', 'no outage of VM', true],
  ['fail resource Files permanently', 'outage of IP below 5m', false],
  ['fail resource Spooler permanently', 'Spool serving', false],
  ['fail node A', 'FS serving on B within 5m', true],
  ['fail node A', 'FS owned by B', true],
  ['fail node A', 'outage of FS below 5m', true],
  ['fail node A', 'VM serving within 10m', true],
  ['fail node B', 'no outage of FS', true],
])('a name of a role only serves with it: %s | %s | %s', (action, expectation, expected) => {
  const [, run] = runOf(design, `at 0s ${action}; expect ${expectation}`);
  expect(run.verdicts.map(({ passed }) => passed)).toEqual([expected]);
});

const hour = 3_600_000;

it.each([
  ['cluster running', { events: 3 }, 'events'],
  ['cluster running', { events: 3, until_ms: 9 * hour }, 'events'],
  ['cluster running always', { events: 3 }, 'events'],
  ['cluster running at 1h', { events: 3 }, 'events'],
  ['no data loss', { events: 3 }, 'events'],
  ['all services serving within 10m', { events: 3 }, 'events'],
  ['outage of VM below 10m', { events: 3 }, 'events'],
  ['cluster running at 1m', { events: 3 }, true],
  ['cluster running', { until_ms: 1000 }, 'time'],
  ['cluster running', { until_ms: hour + 60_000 }, true],
  ['cluster running at 2h', { until_ms: 1000 }, 'time'],
  ['outage of VM below 2m', { until_ms: hour + 60_000 }, 'time'],
  ['outage of VM below 30s', { until_ms: hour + 60_000 }, false],
  ['FS serving at 61m', { until_ms: hour + 60_000 }, true],
  ['FS serving on B within 10m', { until_ms: hour + 60_000 }, true],
  ['cluster running always', { until_ms: 2 * hour }, true],
  ['node B up always', { until_ms: hour + 60_000 }, true],
  ['node B up always', { until_ms: 1000 }, 'time'],
])('an expectation that is open at a limit fails and names it: %s | %j | %s', (expectation, limit, expected) => {
  const [cluster, { input }] = runOf(design, `at 1h fail node A; expect ${expectation}`);
  const { verdicts } = simulate(cluster, { ...input, ...limit });
  expect(verdicts.map(({ passed, detail }) => passed || (/limit of (\w+)/.exec(detail)?.[1] ?? false))).toEqual([
    expected,
  ]);
});

it.each([
  [{ events: 4 }, { kind: 'cut_off' }],
  [{ until_ms: hour - 1000 }, { kind: 'cut_off' }],
  [{ until_ms: hour + 1000 }, undefined],
])('a scenario that is cut off after its last expectation: %j | not tested: %j', (limit, expected) => {
  const [cluster, { input }] = runOf(design, 'at 0s pause node B; expect cluster running at 1m; at 1h fail node A');
  expect(untestedScenario(cluster, simulate(cluster, { ...input, ...limit }))).toEqual(expected);
});
