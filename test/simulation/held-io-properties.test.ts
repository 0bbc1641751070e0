/** Whatever else happens while a storage is away, what has its files there is not back before it. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Run } from '../../src/run/trace';
import { clusterOf } from '../support/design';
import { propertyRuns } from '../support/property-runs';
import { runOf } from './support';

function design(version: string, timeout_s: number): string {
  const files = (name: string): string => `memory = 4GB  vhd "C:\\ClusterStorage\\Volume1\\${name}.vhdx"`;
  return `cluster C { version = "${version}"  quorum { witness = "\\\\FS\\Witness" } }
network LAN
network iSCSI { role = none }
node A { memory = 64GB }
node B { memory = 64GB }
node D { memory = 64GB }
storage SAN { kind = iscsi  networks = [iSCSI]  path_timeout = ${timeout_s}s }
disk CSV1 { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\Volume1" }
disk Data { storage = SAN  volume "S:" }
group SQL { owner = A  physical_disk Data  generic_service Engine { depends_on = Data } }
group Shares { owner = A  file_server SOFS { scale_out = true } }
group V { owner = A  virtual_machine V { ${files('V')}  boot_time = 5s  workload Shop { online_time = 5s } } }
group W { owner = B  virtual_machine W { ${files('W')}  boot_time = 5s } }
virtual_machine Local { host = B  ${files('Local')}  boot_time = 5s }
nlb_cluster Web { members = [V, W] }
guest_cluster G { members = [V, W]  group Job { owner = V  generic_service Worker } }`;
}

const actions = [
  ...['A', 'B'].flatMap((node) =>
    ['fail', 'repair', 'isolate', 'rejoin', 'drain'].map((verb) => `${verb} node ${node}`),
  ),
  ...['V', 'W', 'Local'].flatMap((name) =>
    ['crash', 'start', 'restart'].map((verb) => `${verb} virtual_machine ${name}`),
  ),
  ...['SQL', 'V', 'Job'].map((role) => `move group ${role}`),
  'fail resource Engine',
  'fail resource Worker',
];

const failure_s = 30;

const scenario = fc.record({
  version: fc.constantFrom('2012R2', '2022'),
  timeout_s: fc.constantFrom(20, 60, 300),
  lost: fc.constantFrom('storage SAN', 'network iSCSI'),
  repair_s: fc.integer({ min: failure_s + 1, max: 400 }),
  others: fc.array(fc.tuple(fc.integer({ min: 0, max: 120 }), fc.constantFrom(...actions)), { maxLength: 4 }),
});

const services = ['SQL', 'V', 'Shop', 'W', 'Local', 'Web', 'G', 'Job', 'Shares'];

/** Returns the services that count as available at some time from one time until another. */
function availableBetween({ outages, unlistedOutages }: Run, start_ms: number, end_ms: number): readonly string[] {
  return services.filter((name) => {
    let downUntil_ms = start_ms;
    for (const { subject, from_ms, to_ms } of [...outages, ...unlistedOutages])
      if (subject.name === name && from_ms <= downUntil_ms) downUntil_ms = Math.max(downUntil_ms, to_ms ?? Infinity);
    return downUntil_ms < end_ms;
  });
}

describe('while a storage is away', () => {
  it('a service on it is not back, and is down all the time if that takes more than 60 s', () => {
    const property = fc.property(scenario, ({ version, timeout_s, lost, repair_s, others }) => {
      const lines = [
        `${failure_s}s fail ${lost}`,
        `${repair_s}s repair ${lost}`,
        ...others.map(([time_s, action]) => `${time_s}s ${action}`),
      ];
      const run = runOf(clusterOf(design(version, timeout_s)), lines);
      const failure_ms = failure_s * 1000;
      const repair_ms = repair_s * 1000;
      if (repair_s - failure_s > 60) expect(availableBetween(run, failure_ms, repair_ms)).toEqual([]);
      for (const { subject, to_ms, waits } of [...run.outages, ...run.unlistedOutages]) {
        if (to_ms !== null && to_ms > failure_ms && to_ms < repair_ms)
          expect(availableBetween(run, to_ms, repair_ms)).not.toContain(subject.name);
        const times = waits.map(({ from_ms }) => from_ms);
        expect(times).toEqual(times.toSorted((left, right) => left - right));
      }
    });
    fc.assert(property, { numRuns: propertyRuns(300) });
  });
});
