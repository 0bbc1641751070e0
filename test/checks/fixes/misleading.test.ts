/** One mistake must not lead to advice that changes a correct line. */
import { describe, expect, it } from 'vitest';
import { findingsOf, fixText } from '../support';

const sound = String.raw`cluster C { version = "2022"  quorum { witness = "account" } }
network LAN { subnet = "10.0.0.0/24" }
network SMB { subnet = "10.0.1.0/24"  role = cluster }
node A { memory = 64GB }
node B { memory = 64GB }
node DR { memory = 64GB  node_weight = 0 }
storage Pool { kind = storage_spaces_direct  drives = 8  networks = [SMB] }
storage SAN
disk Quorum { storage = SAN  size = 1GB }
disk V { storage = Pool  size = 4TB  resiliency = three_way_mirror  shared_volume = true  volume "C:\ClusterStorage\V" }
group P { owner = A  virtual_machine P { memory = 4GB  vhd "C:\ClusterStorage\V\p.vhdx" { kind = fixed  size = 500GB } } }
group Q { owner = B  virtual_machine Q { memory = 4GB  vhd "C:\ClusterStorage\V\q.vhdx" } }
group G { owner = A  availability_group G { replica A  replica B  replica DR { mode = asynchronous } } }
disk Root { storage = SAN  volume "S:" }
disk Log { storage = SAN  volume "S:\Log" }
group S { physical_disk Root  physical_disk Log { depends_on = Root }  resource E { type = "SQL Server"  depends_on = Root and Log } }
group Core { ip_address I { address = "10.0.0.5" }  network_name N { computer_name = "X"  depends_on = I } }
`;

function adviceOn(text: string): readonly string[] {
  return findingsOf(text).findings.map(({ code, fixes }) => `${code}: ${fixes[0]?.title ?? 'no fix'}`);
}

describe('the new findings and their first fixes', () => {
  it.each([
    ['storage_spaces_direct', '"Spaces"', ['language/wrong-type: Write storage_spaces_direct']],
    ['kind = storage_spaces_direct', '', ['storage/pool-unsupported: Set kind of Pool to storage_spaces_direct']],
    ['"SQL Server"', '"SQLServer"', ['resource/type-misspelled: Set type of E to "SQL Server"']],
    ['"account"', '"Qourum"', ['quorum/witness-unsuitable: Replace the witness Qourum with disk Quorum']],
    ['shared_volume = true', '', ['storage/mount-point-unclustered: Set shared_volume to true for V']],
    ['size = 4TB', 'size = 4GB', ['storage/volume-overfull: Set size to 4TB']],
    ['Storage\\V\\q', 'Storge\\V\\q', [String.raw`storage/path-not-clustered: Change to "C:\ClusterStorage\V\q.vhdx"`]],
    ['virtual_machine Q', 'virtual_machine P', ['language/duplicate-name: no fix']],
    ['"X"', '"C"', []],
  ])('with %s as %j', (right, wrong, expected) => {
    const before = adviceOn(sound);
    expect(adviceOn(sound.replace(right, wrong)).filter((advice) => !before.includes(advice))).toEqual(expected);
  });

  it('offer the declared sites, and invent no third one', () => {
    const text = `${sound}site Bonn\nsite Ulm\nserver W { site = HQ }`;
    expect(adviceOn(text)).toContain('language/unresolved-reference: Change to Bonn');
    expect(fixText(text).text).not.toContain('site HQ');
  });

  it('keep the error about roles on one disk if that about its path is hidden', () => {
    const text = `# hacluster-disable storage/mount-point-unclustered\n${sound.replace('shared_volume = true', '')}`;
    expect(adviceOn(text)).toContain('storage/shared-disk-groups: Set shared_volume to true for V');
  });
});
