/** Virtual TPMs, assigned devices and MAC addresses: build, repair, collect, import and compare. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { removeTree } from '../../scripts/lib/file-tree.mjs';
import { compareSettings, designSide, importedSide } from '../../src/interchange/compare';
import { buildScript } from '../../src/interchange/export/powershell/script';
import { clusterOf, designOf } from '../support/design';
import { hardwareOf } from './lab';
import { collector, fixScriptOf, imported, isInstalled, readText, runScript, writeFiles } from './powershell';

const designWith = (attributes: string): string => String.raw`cluster C { version = "2025" }
node A { memory = 64GB  virtual_switches = [LAN]  devices = ["GPU", "GPU", "NVMe"] }
node B { memory = 64GB  virtual_switches = [LAN] }
group V { owner = A  virtual_machine V { memory = 1GB  generation = 2  ${attributes}  virtual_switches = [LAN]
  vhd "\\FS\VMs\v.vhdx" { size = 1GB } } }`;

interface Case {
  readonly name: string;
  readonly designed: string;
  /** The attributes of the virtual machine if it exists. It is then built like this, and repaired. */
  readonly existing?: string;
  /** PowerShell that changes the cluster after it is built. */
  readonly drift?: string;
  /** `setting: real value` for what differs in the end. */
  readonly left: readonly string[];
  readonly result?: object;
}

const both = 'virtual_tpm = local  static_mac_address = true';
const shared = 'virtual_tpm = shared';
const gpus = 'assigned_devices = ["GPU", "GPU"]';
const off = "$vm.State = 'Off'";
const copy = "$Lab.Hosts['B'].Guardians += 'A'";
const randomAddress = expect.stringMatching(/^02[\da-f]{10}$/) as string;

const cases: readonly Case[] = [
  { name: 'a new one', designed: both, left: [], result: { Guardian: 'A', MacAddress: randomAddress } },
  { name: 'certificates on one node', designed: shared, left: ['virtual_tpm: local'] },
  { name: 'copied certificates', designed: shared, drift: copy, left: [] },
  {
    name: 'copies without keys',
    designed: shared,
    drift: `${copy}; $Lab.WithoutKeys = 'B'`,
    left: ['virtual_tpm: local'],
  },
  { name: 'devices are left to the administrator', designed: gpus, left: ['assigned_devices: null'] },
  { name: 'assigned devices', designed: gpus, drift: "$vm.Devices = 'GPU', 'GPU'", left: [] },
  { name: 'one device too few', designed: gpus, drift: "$vm.Devices = @('GPU')", left: ['assigned_devices: GPU'] },
  {
    name: 'a device in no pool',
    designed: '',
    drift: "$vm.Devices = @('Primordial'); $Lab.Hosts['A'].Devices += 'Primordial'",
    left: ['devices: GPU,GPU,NVMe,Device of A', 'assigned_devices: Device of A'],
  },
  {
    name: 'failed cmdlets',
    designed: `${both}  ${gpus}`,
    drift: "$Lab.Unreadable = @('V')",
    left: ['assigned_devices: unknown', 'virtual_tpm: unknown'],
  },
  {
    name: 'a running one stays as it is',
    designed: both,
    existing: '',
    left: ['virtual_tpm: off', 'static_mac_address: false'],
    result: { HasFailed: true, Guardian: null },
  },
  {
    name: 'one that is off keeps its address',
    designed: both,
    existing: '',
    drift: off,
    left: [],
    result: { Guardian: 'A', MacAddress: '00155D000000' },
  },
  {
    name: 'one with a key protector and without an address',
    designed: both,
    existing: '',
    drift: `${off}; $vm.Guardian = 'Old'; $vm.MacAddress = '000000000000'`,
    left: [],
    result: { Guardian: 'Old', MacAddress: randomAddress },
  },
  {
    name: 'a TPM is not removed',
    designed: 'virtual_tpm = off',
    existing: both,
    drift: off,
    left: ['virtual_tpm: local'],
  },
  {
    name: 'devices imply the offline action',
    designed: gpus,
    existing: '',
    drift: "$vm.Devices = 'GPU', 'GPU'",
    left: [],
  },
];

const folder = mkdtempSync(path.join(tmpdir(), 'hacluster-devices-'));
afterAll(() => {
  removeTree(folder);
});

const sideOf = (attributes: string) => designSide(clusterOf(designWith(attributes)));
const settings = ['devices', 'assigned_devices', 'virtual_tpm', 'static_mac_address', 'offline_action'];

describe.runIf(isInstalled)('a virtual machine in PowerShell', () => {
  beforeAll(() => {
    for (const { name, designed, existing, drift = '' } of cases) {
      const hardware = hardwareOf(sideOf(existing ?? '').cluster);
      writeFiles(path.join(folder, name), {
        'lab.json': JSON.stringify(existing === undefined ? { ...hardware, Machines: [], Vhds: [] } : hardware),
        'build.ps1': buildScript(designOf(designWith(existing ?? designed))).text,
        'drift.ps1': drift,
        'fixes.ps1': fixScriptOf(sideOf(designed), sideOf(existing ?? designed)),
      });
    }
    expect(runScript('devices.ps1', folder, collector)).toMatchObject({ status: 0, stderr: '' });
  }, 600_000);

  it.each(cases)('$name', ({ name, designed, left, result }) => {
    const real = importedSide(imported(readText(folder, name, 'collected.json')));
    const found = compareSettings(sideOf(designed), real)
      .differences.filter(({ setting = '' }) => settings.includes(setting))
      .map(({ setting = '', verdict, b }) => `${setting}: ${verdict === 'unknown' ? verdict : String(b)}`);
    expect(found).toEqual(left);
    expect(JSON.parse(readText(folder, name, 'result.json'))).toMatchObject({ HasFailed: false, ...result });
    // With -Rename, certificates and pools still match, under other names.
    const renamed = readText(folder, name, 'renamed.json');
    expect(renamed).not.toMatch(/GPU|Signing /);
    const [before, after] = [real, importedSide(imported(renamed))].map(({ cluster }) => {
      const { virtual_tpm: tpm, assigned_devices: devices } = cluster.virtualMachines.all[0]?.values ?? {};
      return [tpm, devices?.map((pool) => cluster.nodes.all[0]?.values.devices?.includes(pool))];
    });
    expect(after).toEqual(before);
  });
});
