import { expect, it } from 'vitest';
import { untestedScenario } from '../../../src/analysis/result/untested';
import { runOf } from '../../support/result';

const nodes = `cluster C { version = "2022"  quorum { witness = "account" } }
node A { memory = 64GB  processor_vendor = intel }
node B { memory = 64GB  processor_vendor = amd }
group Manual { owner = A  priority = no_auto_start  virtual_machine Manual { memory = 4GB  workload App } }`;
const design = `${nodes}
group ERP { owner = A  virtual_machine ERP { memory = 4GB } }
group MES { owner = A  virtual_machine MES { memory = 4GB  state = off } }`;

it.each([
  ['at 0s fail node B; expect no outage of ERP', undefined],
  ['expect ERP online within 1m; at 5m fail node B; expect no outage of ERP', undefined],
  ['at 0s fail node A; expect no outage of MES', 'never_serves'],
  ['at 0s fail node A; expect outage of Manual below 5m', 'never_serves'],
  ['at 0s fail node A; expect no outage of App', 'never_serves'],
  ['at 0s fail node B; expect MES offline', undefined],
  ['at 0s online group Manual; at 10m fail node B; expect no outage of Manual', undefined],
  ['at 0s drain node A; expect no outage of ERP', 'refused'],
  ['at 0s drain node A; expect ERP serving within 5m', 'refused'],
  ['at 0s drain node A; expect all services serving always', 'refused'],
  ['at 0s drain node A; expect ERP online on A; expect cluster running', undefined],
  ['at 1h drain node A; expect ERP serving at 10m', 'too_early'],
  ['expect ERP online within 10m; at 5m fail node A', 'too_early'],
  ['expect ERP online within 10m; at 5m fail node B; expect no outage of ERP', 'too_early'],
  ['expect ERP online always; at 5m pause node B', undefined],
])('%s | %s', (statements, expected) => {
  const [cluster, run] = runOf(design, statements);
  expect(run.verdicts.filter(({ passed }) => !passed)).toEqual([]);
  expect(untestedScenario(cluster, run)?.kind).toBe(expected);
});

it.each([
  ['subnet = "10.0.0.0/24"', 'all services serving', undefined],
  ['', 'all services serving', undefined],
  ['subnet = "10.0.0.0/16"', 'all services serving', 'doubt'],
  ['subnet = "10.0.0.0/16"', 'no outage of Web', 'doubt'],
  ['subnet = "10.0.0.0/16"', 'Web online on A', 'doubt'],
  ['subnet = "10.0.0.0/16"', 'no outage of ERP', undefined],
  ['subnet = "10.0.0.0/16"', 'cluster running', undefined],
])('10.0.0.5/24 in a network with %j | %s | %s', (subnet, expectation, expected) => {
  const web = `network LAN { ${subnet} }\ngroup Web { owner = A  ip_address IP { address = "10.0.0.5"  prefix_length = 24 } }`;
  const [cluster, run] = runOf(`${design}\n${web}`, `at 0s fail node B; expect ${expectation}`);
  expect(run.verdicts.map(({ passed }) => passed)).toEqual([true]);
  expect(untestedScenario(cluster, run)?.kind).toBe(expected);
});

it('does not count all services as serving if none runs', () => {
  expect(untestedScenario(...runOf(nodes, 'at 0s fail node A; expect all services serving'))?.kind).toBe('no_services');
});

it('leaves a scenario failed if another expectation fails', () => {
  const statements = 'at 0s fail node A; expect no outage of MES; expect no outage of ERP';
  expect(untestedScenario(...runOf(design, statements))).toBeUndefined();
});
