import { expect, it } from 'vitest';
import { possibleFaults } from '../../../src/analysis/failures/faults';
import { untestedAmong } from '../../../src/analysis/failures/untested';
import { clusterOf } from '../../support/design';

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
