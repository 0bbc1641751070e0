import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { put, run, soundDesign, temporaryFolder } from './run';

const folder = temporaryFolder();
const sound = put(folder, 'sound.hacluster', soundDesign);
const empty = put(folder, 'empty.hacluster', 'cluster "C" { version = "2022" }\nnode "A" { memory = 8GB }\n');

/** A design with four hosts of 64 GB without a reserve, each with one virtual machine. */
function designWith(settings: string, machineOn: (host: string) => string): string {
  const hosts = ['A', 'B', 'C', 'D'];
  return [
    `cluster "C" { version = "2022"  quorum { witness = "\\\\azure\\w" }  ${settings} }`,
    ...hosts.map((host) => `node ${host} { memory = 64GB  memory_reserve = 0GB }`),
    'storage POOL { kind = storage_spaces_direct }',
    'disk V { storage = POOL  shared_volume = true  resiliency = dual_parity  volume "C:\\ClusterStorage\\V" }',
    ...hosts.map(
      (host) =>
        `group VM-${host} { owner = ${host}  anti_affinity_class_names = ["dc"]  virtual_machine VM-${host} { ${machineOn(host)} } }`,
    ),
  ].join('\n');
}

const pooled = designWith('', () => 'memory = 4GB');
const apart = designWith('cluster_enforced_anti_affinity = true', () => 'memory = 4GB');
const owned = designWith('', (host) =>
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
      reason: { kind: 'memory', after: ['node HostA'], vm: 'NEW-1' },
      stopped: null,
      hosts_needed: 2,
      host_memory: 8192,
      replaced: { host: 'HostA', memory: 6144, more: 0 },
    });
  });

  it.each<readonly [string, string, readonly string[], RegExp]>([
    [
      'where they fit',
      soundDesign,
      ['--vm-memory', '512MB'],
      /^3 more virtual machines of 512 MB fit \(2 on HostA and 1 on HostB\): everything still runs/,
    ],
    [
      'that another distribution may take more',
      readFileSync('examples/hyper-converged.hacluster', 'utf8'),
      [],
      /^43 more [^]*^Why not 44\? .* Distributed otherwise, up to 44 may fit: no more fit into the memory that is free after the worst loss\.$/m,
    ],
    [
      'first whether the hosts are enough',
      soundDesign,
      [],
      /^2 hosts are enough for the 2 running virtual machines: 1 can run everything, 1 is the reserve\.\nNo more /,
    ],
    [
      'the number of hosts that was simulated',
      `${soundDesign}\nnode "HostC" { memory = 8GB }`,
      [],
      /^3 hosts are enough [^\n]*: 2 can run everything/,
    ],
    [
      'first how many hosts are enough if these are not',
      soundDesign.replaceAll('memory        = 2GB', 'memory = 5GB'),
      [],
      /^2 hosts are not enough for the 2 running virtual machines: 3 with 8 GB are needed\. After the loss of HostA, /,
    ],
    [
      'first what was asked',
      soundDesign,
      ['--host-memory', '16GB'],
      /^The 2 running virtual machines need at least 2 hosts with 16 GB/,
    ],
    [
      'that what is off would fit',
      soundDesign.replace('memory        = 2GB', 'memory = 1GB  state = off'),
      [],
      /^2 hosts are enough [^]*^If the virtual machine that is stopped now was started, everything that the cluster restarts after a failure would still run\.$/m,
    ],
    [
      'that what is off would not fit',
      soundDesign.replace('memory        = 2GB', 'memory = 5GB  state = off'),
      [],
      /^If the virtual machine that is stopped now was started, not everything would still run\. After the loss of HostA, /m,
    ],
    [
      'how many hosts a volume needs',
      pooled,
      [],
      /^The 4 running virtual machines need at least 4 hosts with 64 GB, 1 of them as reserve\.[^]*^Why not 3\? Disk V cannot be a dual_parity: it requires at least 4 servers\.$/m,
    ],
    [
      'how many hosts enforced anti-affinity needs',
      apart,
      [],
      /^The 4 running virtual machines need at least 5 hosts with 64 GB, 1 of them as reserve\.[^]*^Why not 4\? 3 remaining hosts would have to run groups of the same anti-affinity class together\.$/m,
    ],
    [
      'which possible owner lacks memory',
      owned,
      [],
      /^The design does not survive every loss of one host\. After the loss of A, VM-A would need 30 GB, and 64 MB for Hyper-V; B, the only host that could take it, has 11\.9 GB free\.$/m,
    ],
    [
      'how many hosts the quorum needs',
      soundDesign,
      ['--failures', '2'],
      /does not survive every loss of 2 hosts\. [^]* need at least 4 hosts with 8 GB, 2 of them as reserve\.[^]*^Why not 3\? The cluster would lose quorum\.$/m,
    ],
  ])('says %s', async (_, text, args, expected) => {
    const { stdout, status } = await run(['capacity', put(folder, 'text.hacluster', text), ...args]);
    expect(stdout).toMatch(expected);
    expect(status).toBe(0);
  });

  it.each<readonly [string, readonly string[], RegExp]>([
    [
      'no virtual machine to go by',
      [empty],
      /say how large the new virtual machines are, for example --vm-memory 16GB/,
    ],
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
