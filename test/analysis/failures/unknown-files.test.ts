import { expect, it } from 'vitest';
import { possibleFaults } from '../../../src/analysis/failures/faults';
import { untestedAmong } from '../../../src/analysis/failures/untested';
import { clusterOf } from '../../support/design';

it.each([
  ['file_server', ['V']],
  ['generic_service', []],
])('the disk of a %s may hold the unnamed files of %j', (kind, names) => {
  const cluster = clusterOf(`cluster C { version = "2022" }  node A { memory = 64GB }
    storage SAN  disk Home { storage = SAN  volume "U:" }
    group Homes { physical_disk Home  ${kind} Service { depends_on = Home } }
    group V { virtual_machine V { memory = 1GB } }`);
  const untested = untestedAmong(cluster, possibleFaults(cluster, ['disk']));
  expect(untested.flatMap(({ services }) => services.map(({ name }) => name))).toEqual(names);
});
