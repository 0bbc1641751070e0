import { describe, expect, it } from 'vitest';
import { smallDesign } from '../../analysis/small-design';
import { put, run, soundDesign, temporaryFolder } from '../run';

const folder = temporaryFolder();
const sound = put(folder, 'sound.hacluster', soundDesign);

/** A design with four hosts of 64 GB without a reserve, each with one virtual machine. */
function designWith(machineOn: (host: string) => string): string {
  const hosts = ['A', 'B', 'C', 'D'];
  return [
    `cluster "C" { version = "2022"  quorum { witness = "\\\\azure\\w" } }`,
    ...hosts.map((host) => `node ${host} { memory = 64GB  memory_reserve = 0GB }`),
    'storage POOL { kind = storage_spaces_direct }',
    'disk V { storage = POOL  shared_volume = true  resiliency = dual_parity  volume "C:\\ClusterStorage\\V" }',
    ...hosts.map((host) => `group VM-${host} { owner = ${host}  virtual_machine VM-${host} { ${machineOn(host)} } }`),
  ].join('\n');
}

const pooled = designWith(() => 'memory = 4GB');
const owned = designWith((host) =>
  host === 'A' ? 'memory = 30GB  possible_owners = [A, B]' : `memory = ${host === 'B' ? '52' : '4'}GB`,
);

describe('hacluster capacity', () => {
  it('answers as data', async () => {
    const { stdout, status } = await run(['capacity', sound, '--replace', 'hosta=6GB', '--format', 'json']);
    expect(status).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({
      version: 1,
      failures: 1,
      vm_memory: 2048,
      survives: true,
      more: 0,
      more_without_placement: 0,
      unprotected: [],
      reason: { kind: 'memory', after: ['node HostA'], vm: 'VM1' },
      stopped: null,
      hosts_needed: 2,
      host_memory: 8192,
      replaced: { host: 'HostA', memory: 6144, more: 0 },
    });
  });

  it.each<readonly [string, string, readonly string[], RegExp]>([
    [
      'first what was asked: more virtual machines',
      soundDesign,
      ['--vm-memory', '512MB'],
      /^3 more virtual machines of 512 MB fit: the design still survives the loss of any one node\.\nWhy not 4\? /,
    ],
    [
      'first what was asked: other nodes',
      soundDesign,
      ['--host-memory', '16GB'],
      /^You need 2 nodes with 16 GB, if the cluster places all groups itself\./,
    ],
    [
      'the placement that they need, and the number without it',
      smallDesign(3, ['48@H1']),
      ['--vm-memory', '8GB'],
      /^7 more .* This needs a certain placement: 1 on H1 and 6 on H3\. If the cluster places them, 3 fit\.$/m,
    ],
    [
      'first whether the nodes are enough',
      `${soundDesign}\nnode "HostC" { memory = 8GB }`,
      [],
      /^You need 2 nodes with 8 GB and have 3\. The design survives the loss of any one node\.\n/,
    ],
    [
      'how many are needed as the cluster places the groups, and a better packing as a remark',
      smallDesign(3, ['24', '24', '40']),
      [],
      /^You need 4 nodes with 64 GB and have 3\. The design does not survive [^]*^Why not 3\? .* could hold all virtual machines, but the cluster does not place them that way\.$/m,
    ],
    [
      'that the nodes are only enough with these owners',
      smallDesign(3, ['24@H1', '24@H1', '40@H2']),
      [],
      /^Your 3 nodes are enough, but only as the groups are placed now\. .*\nIf the cluster placed all groups itself, 4 nodes with 64 GB would be needed\./,
    ],
    [
      'which services are not protected',
      smallDesign(2, ['8@H1'], 'virtual_machine Print { host = H2  memory = 4GB }'),
      [],
      /^You need 2 nodes .* any one node, except 1 .* not protected: Print\./,
    ],
    [
      'that there is nothing to lose',
      smallDesign(2, []),
      [],
      /^The design has no services[^]*^7 more virtual machines of 8 GB fit/m,
    ],
    [
      'that a role needs quorum',
      smallDesign(2, [], 'group FS { owner = H1  file_server Files { } }').replace(/quorum \{.*?\}/, ''),
      [],
      /^You need 3 nodes with 64 GB and have 2\. .* role FS would not run: the cluster has lost quorum\.\n$/,
    ],
    [
      'that what is off would fit',
      soundDesign.replace('memory        = 2GB', 'memory = 1GB  state = off'),
      [],
      /^If the virtual machine that is stopped now was started, the design would still survive\.$/m,
    ],
    [
      'that what is off would not fit',
      soundDesign.replace('memory        = 2GB', 'memory = 5GB  state = off'),
      [],
      /^If the virtual machine that is stopped now was started, the design would not survive\. After the loss of HostA, /m,
    ],
    [
      'how many nodes a volume needs',
      pooled,
      [],
      /^You need 4 nodes .*\nWhy not 3\? Disk V cannot be a dual_parity: it requires at least 4 servers\.$/m,
    ],
    [
      'which possible owner lacks memory',
      owned,
      [],
      /After the loss of A, VM-A would need 30 GB, and 64 MB for Hyper-V; B, the only node that could take it, has 11\.9 GB free\.$/m,
    ],
  ])('says %s', async (_, text, args, expected) => {
    const { stdout, status } = await run(['capacity', put(folder, 'text.hacluster', text), ...args]);
    expect(stdout).toMatch(expected);
    expect(status).toBe(0);
  });

  it.each<readonly [string, readonly string[], RegExp]>([
    [
      'a host that is not there',
      [sound, '--replace', 'HostC=8GB'],
      /there is no node "HostC"[^\n]* Did you mean "HostA"\?/,
    ],
    ['a host without memory', [sound, '--replace', 'HostA'], /for example HV-03=512GB/],
    ['no unit', [sound, '--vm-memory', '16'], /Expected a size with its unit/],
    ['nothing', [sound, '--vm-memory', '0GB'], /more than nothing/],
  ])('explains what is wrong: %s', async (_, args, message) => {
    const { stderr, status } = await run(['capacity', ...args]);
    expect(stderr).toMatch(message);
    expect(status).toBe(2);
  });
});
