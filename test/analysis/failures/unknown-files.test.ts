import { expect, it } from 'vitest';
import { possibleFaults } from '../../../src/analysis/failures/faults';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { untestedAmong } from '../../../src/analysis/failures/untested';
import { runResult } from '../../../src/analysis/result/result';
import { clusterOf } from '../../support/design';
import { runOf } from '../../support/result';

it.each([
  ['disk', 'file_server', ['V']],
  ['site', 'file_server', ['V']],
  ['disk', 'generic_service', []],
  ['site', 'generic_service', []],
] as const)('the %s of a %s may hold the unnamed files of %j', (fault, kind, names) => {
  const cluster = clusterOf(`cluster C { version = "2022" }  site S  node A { site = S  memory = 64GB }
    storage SAN  disk Home { storage = SAN  volume "U:" }
    group Homes { physical_disk Home  ${kind} Service { depends_on = Home } }
    group V { virtual_machine V { memory = 1GB } }`);
  const untested = untestedAmong(cluster, possibleFaults(cluster, [fault]));
  expect(untested.flatMap(({ services }) => services.map(({ name }) => name))).toEqual(names);
});

it.each([
  ['', 1, [], []],
  ['', 2, ['V'], []],
  ['disk Other { storage = SAN }', 1, [], []],
  ['disk Other { storage = SAN }', 2, [], ['V']],
])('with “%s” beside mirrored volumes, %i lost nodes leave %j down and %j untested', (other, count, down, untested) => {
  const cluster = clusterOf(`cluster C { version = "2022" }
    defaults { node { memory = 64GB }  disk { shared_volume = true } }
    node N1  node N2  node N3  node N4  node N5
    storage SAN  storage Pool { kind = storage_spaces_direct }  ${other}
    disk One { storage = Pool  resiliency = three_way_mirror }  disk Two { storage = Pool  resiliency = two_way_mirror }
    group V { owner = N5  virtual_machine V { memory = 1GB } }`);
  const outcome = new FailureSimulator(cluster).fail(possibleFaults(cluster, ['node']).slice(0, count));
  expect([outcome.down, outcome.notTested].map((some) => some.map(({ name }) => name))).toEqual([down, untested]);
  expect(outcome.lost.map(({ missing }) => missing)).toEqual(down.map(() => ['a volume of storage Pool']));
});

it.each([
  ['at 0s fail drive on node N1', []],
  ['at 0s fail drive on node N1; at 0s fail drive on node N2', ['V']],
  ['at 0s drain node N1; at 10m fail node N2', ['V']],
  ['at 0s fail node N1; at 10m repair node N1; at 20m fail node N2', ['V']],
])('with a pool and an array, “%s” leaves %j untested', (actions, names) => {
  const text = `cluster C { version = "2022" }
    defaults { node { memory = 64GB }  disk { shared_volume = true } }
    node N1  node N2  node N3  node N4  node N5
    storage SAN  storage Pool { kind = storage_spaces_direct }
    disk One { storage = SAN }  disk Two { storage = Pool  resiliency = two_way_mirror }
    group V { owner = N5  virtual_machine V { memory = 1GB } }`;
  expect(runResult(...runOf(text, actions)).outcome.notTested.map(({ name }) => name)).toEqual(names);
});

it.each([
  ['storage SAN  disk One { storage = SAN }  disk Two { storage = SAN }', true],
  ['storage SAN  disk One { storage = SAN }  storage Files { kind = smb }', true],
  ['storage Files { kind = smb }', false],
])('with “%s”, an isolated node pauses a virtual machine that names no files: %s', (storage, isPaused) => {
  const text = `cluster C { version = "2022" }  defaults { node { memory = 64GB }  disk { shared_volume = true } }
    node A  node B  node D  ${storage}
    group V { owner = A  virtual_machine V { memory = 1GB } }`;
  const [, { events }] = runOf(text, 'at 0s isolate node A');
  expect(events.some(({ code }) => code === 'paused')).toBe(isPaused);
});

it.each([
  ['at 0s fail drive on node N1', [], true],
  ['at 0s fail node N2', [], true],
  ['at 0s drain node N2; at 20m fail drive on node N1', ['V'], false],
  ['at 0s fail node N2; at 10m repair node N2; at 15m fail drive on node N1', ['V'], false],
  ['at 0s fail drive on node N1; at 0s fail drive on node N2', ['V'], false],
])('in a pool without volumes, “%s” stops %j, and keeps the data: %s', (actions, names, keepsData) => {
  const text = `cluster C { version = "2022"  quorum { witness = "//Files/Witness" } }
    node N1 { memory = 64GB }  node N2 { memory = 64GB }  storage Pool { kind = storage_spaces_direct }
    group V { owner = N1  virtual_machine V { memory = 1GB } }`;
  const { outcome, failedExpectations } = runResult(...runOf(text, `${actions}; expect no data loss`));
  expect([outcome.down.map(({ name }) => name), failedExpectations === 0]).toEqual([names, keepsData]);
  const withOtherPlace = runResult(...runOf(`${text}  storage NAS { kind = smb }`, actions));
  expect(withOtherPlace.outcome.notTested.map(({ name }) => name)).toEqual(names);
});
