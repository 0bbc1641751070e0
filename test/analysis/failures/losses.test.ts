import { describe, expect, it } from 'vitest';
import { possibleFaults } from '../../../src/analysis/failures/faults';
import { describeReason } from '../../../src/analysis/failures/losses';
import { FailureSimulator } from '../../../src/analysis/failures/simulator';
import { faultKinds } from '../../../src/model/kinds';
import { clusterOf } from '../../support/design';

const head = String.raw`
cluster C { quorum { model = node_and_cloud_majority  witness = "w" } }
node A { memory = 64GB  local_volumes = ["C:", "D:"] }
node B { memory = 64GB }
storage SAN
disk CSV1 { storage = SAN  shared_volume = true  volume "C:\ClusterStorage\Volume1" }
disk CSV2 { storage = SAN  shared_volume = true  volume "C:\ClusterStorage\Volume2" }
server Files
`;

const onVolume = (number: number): string => String.raw`vhd "C:\ClusterStorage\Volume${number}\os.vhdx"`;
const tpm = 'generation = 2  virtual_tpm = local';

describe('the reason why services stay down', () => {
  it.each<readonly [failed: string, machines: readonly string[], reason: string]>([
    ['CSV2', [onVolume(1), onVolume(2)], 'disk CSV2 is unavailable'],
    ['SAN', [onVolume(1), onVolume(2)], 'disk CSV1 and disk CSV2 are unavailable'],
    ['Files', [String.raw`vhd "\\Files\VMs\os.vhdx"`], 'the file share of Files is unavailable'],
    ['A', [String.raw`${onVolume(1)}  vhd "D:\data.vhdx"`], String.raw`file D:\data.vhdx is unavailable`],
    ['A', [tpm], 'the certificates of its virtual TPM are only on its first owner'],
    ['A', [tpm, tpm], 'the certificates of their virtual TPMs are only on their first owners'],
  ])('after the failure of %s with %j', (failed, machines, reason) => {
    const roles = machines.map(
      (one, at) => `group V${at} { owner = A  virtual_machine V${at} { memory = 1GB  ${one} } }`,
    );
    const cluster = clusterOf(head + roles.join('\n'));
    const faults = possibleFaults(cluster, faultKinds).filter(({ name }) => name === failed);
    expect(describeReason(new FailureSimulator(cluster).fail(faults).lost)).toBe(reason);
  });
});
