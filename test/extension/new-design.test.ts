import { describe, expect, it } from 'vitest';
import { defaults, readHosts, readMachines, releases } from '../../src/extension/features/new-design/template';
import { versions } from '../../src/language/schema/version';
import { profileFor } from '../../src/model/profile';

describe('what is asked', () => {
  it('releases are those of the language, with their limits', () => {
    expect(releases.map(({ version }) => version)).toEqual(versions.toReversed());
    for (const { version, hosts, machinesOnHost, storage } of releases) {
      const known = versions.find((one) => one === version) ?? '2025';
      const { maximumNodes, maximumMachinesOnNode, sharedVolumes, maximumPoolServers } = profileFor(known);
      expect([hosts, machinesOnHost]).toEqual([maximumNodes, maximumMachinesOnNode]);
      expect([storage.includes('csv'), storage.includes('direct')]).toEqual([
        sharedVolumes,
        maximumPoolServers !== undefined,
      ]);
    }
  });

  const [newest] = releases;
  const oldest = releases.at(-1);
  if (!newest || !oldest) throw new Error('There are no releases.');

  it.each([
    [defaults.hosts, { hosts: 2, memory: 64 }],
    ['4x128GB', { hosts: 4, memory: 128 }],
    ['3 hosts with 1 TB', { hosts: 3, memory: 1024 }],
    ['16 × 64g', { hosts: 16, memory: 64 }],
    ['17 x 64GB', 'A cluster of Windows Server 2008 has 1 to 16 hosts.'],
    ['0 x 64GB', 'A cluster of Windows Server 2008 has 1 to 16 hosts.'],
    ['2 x 1GB', 'Enter a memory of 4GB to 24TB for each host.'],
    ['2 x 64', 'Enter the number of hosts and the memory of each, for example 4 x 64GB.'],
    ['', 'Enter the number of hosts and the memory of each, for example 4 x 64GB.'],
  ])('hosts: %s', (text, expected) => {
    expect(readHosts(text, oldest)).toEqual(expected);
  });

  it.each([
    [defaults.machines, 2, 64, 2],
    [' 0 ', 2, 64, 0],
    ['501', 64, 512, 'Enter a number from 0 to 500.'],
    ['-1', 2, 8, 'Enter a number from 0 to 10.'],
    ['many', 64, 512, 'Enter a number from 0 to 500.'],
    ['11', 2, 8, 'Enter a number from 0 to 10: more cannot run after the failure of one host.'],
  ])('virtual machines: %s on %i hosts of %i GB', (text, hosts, memory, expected) => {
    expect(readMachines(text, newest, { hosts, memory })).toEqual(expected);
  });
});
