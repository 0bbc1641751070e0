/** Collect, import, export or compare, run the script: the cluster is unchanged, also when parts of the collected data are missing. */
import { mkdtempSync, readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import fc from 'fast-check';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { removeTree } from '../../scripts/lib/file-tree.mjs';
import { designSide, importedSide } from '../../src/interchange/compare';
import { buildScript } from '../../src/interchange/export/powershell/script';
import { writeImport } from '../../src/interchange/import';
import { designOf } from '../support/design';
import { hardwareOf } from './lab';
import { collector, fixScriptOf, imported, isInstalled, readText, runScript, writeFiles } from './powershell';

/** Designs, and what administrators and other tools have done to their clusters. */
const clusters = {
  sql: [
    String.raw`cluster SQL { version = "2019"  quorum { witness = "\\FS\W" }  resiliency_level = isolate_on_special_heartbeat }
network East { subnet = "10.0.0.0/24" }
network West { subnet = "10.0.1.0/24" }
network Storage { subnet = "fd00:a::/64"  role = none }
node A { memory = 64GB  networks = [East] }
node B { memory = 64GB  networks = [West]  node_weight = 0 }
node C { memory = 64GB  networks = [West, Storage] }
storage SAN { kind = iscsi }
disk Data { storage = SAN  size = 1TB  volume "G:" }
group AG1 {
  owner = A
  preferred_owners = [A, C]
  failover_threshold = 5
  physical_disk Data { possible_owners = [A, B] }
  resource AG1 { type = "SQL Server Availability Group"  depends_on = AG1_SQLLSN and Data  restart_period = 1m }
  network_name AG1_SQLLSN { computer_name = "SQLLSN"  depends_on = Probe or Six or Lease }
  ip_address Probe { address = "10.0.0.9"  prefix_length = 32 }
  ip_address Six { address = "2001:db8:b00b:3::9"  network = East  prefix_length = 64 }
  ip_address Lease { network = West }
}`,
    String.raw`$Lab.LacksHyperV = $true
(Get-ClusterResource -Name AG1).Dependency = '[Data] and [AG1_SQLLSN]'
(Get-ClusterResource -Name Lease).Parameters += @{ Address = '10.0.1.77'; SubnetMask = '255.255.255.0' }`,
  ],
  hosts: [
    String.raw`cluster HV { version = "2022"  quorum { model = disk_only  witness = Quorum }  preferred_site = Berlin }
site Berlin { }
rack R { site = Berlin }
network LAN { subnet = "10.0.0.0/24"  role = cluster }
node A { memory = 64GB  rack = R  virtual_switches = [LAN] }
node B { memory = 64GB  site = Berlin  virtual_switches = [LAN] }
storage SAN { kind = iscsi }
disk Quorum { storage = SAN  size = 1GB }
disk Gold { storage = SAN  size = 1TB  shared_volume = true  volume "C:\ClusterStorage\Volume1" }
disk Silver { storage = SAN  size = 1TB  shared_volume = true  volume "C:\ClusterStorage\Volume2" }
disk Own { storage = SAN  size = 1TB  volume "G:" }
group "Shop resources" {
  owner = A
  priority = high
  preferred_site = Berlin
  starts_after = [ERP, DC]
  anti_affinity_class_names = ["Web"]
  virtual_machine WEB { memory = 1GB  maximum_memory = 4GB  virtual_switches = [LAN]  vhd "C:\ClusterStorage\Volume1\web.vhdx" { size = 1GB } }
}
group ERP {
  owner = B
  virtual_machine APP { memory = 2GB  processors = 4  possible_owners = [B]  vhd "C:\ClusterStorage\Volume2\app.vhdx" { size = 1GB } }
  virtual_machine DB { memory = 2GB  offline_action = shut_down  vhd "G:\db.vhdx" { size = 1GB } }
}
group DC { owner = A  virtual_machine DC { memory = 1GB  state = off  protected_network = false  virtual_switches = [LAN] } }
virtual_machine Outside { host = B  memory = 1GB }
affinity_rule Apart { kind = different_node  groups = [ERP, DC, "Shop resources"] }`,
    String.raw`New-ClusterFaultDomain -Name Blades -FaultDomainType Chassis -FaultDomain R
Set-ClusterFaultDomain -Name A -FaultDomain Blades
(Get-ClusterResource -Name 'Virtual Machine WEB').Name = 'SCVMM WEB'
(Get-ClusterResource -Name 'Virtual Machine DB').Dependency = '([Virtual Machine Configuration DB])'`,
  ],
} as const;

type Collected = Readonly<Record<string, unknown>>;

/** A table, one of its properties, or one of its records. */
type Gap = readonly [table: string, part?: string | number];

function gapsOf(collected: Collected): readonly Gap[] {
  return Object.entries(collected).flatMap(([table, value]): readonly Gap[] => {
    if (typeof value !== 'object' || table === 'Collected') return [];
    const records = [value].flat() as readonly Collected[];
    const properties = [...new Set(records.flatMap((record) => Object.keys(record)))];
    const indexes = Array.isArray(value) ? records.map((_, index) => index) : [];
    return [[table], ...[...properties, ...indexes].map((part): Gap => [table, part])];
  });
}

function without(collected: Collected, [table, part]: Gap): Collected {
  const value = collected[table];
  const omit = (record: unknown): unknown => ({ ...(record as Collected), [String(part)]: undefined });
  if (part === undefined || value === undefined) return { ...collected, [table]: undefined };
  if (!Array.isArray(value)) return { ...collected, [table]: omit(value) };
  return { ...collected, [table]: typeof part === 'number' ? value.toSpliced(part, 1) : value.map(omit) };
}

/** More for a longer search: `HACLUSTER_GAPS=200`. */
const randomRuns = Number(process.env['HACLUSTER_GAPS'] ?? 12);

/** Nothing, each table by itself, and random sets. */
function samplesOf(collected: Collected): readonly (readonly Gap[])[] {
  const gaps = gapsOf(collected);
  const tables = gaps.filter((gap) => gap.length === 1);
  const random = fc.tuple(
    fc.subarray(tables, { maxLength: 3 }),
    fc.subarray([...gaps], { minLength: 5, maxLength: 25 }),
  );
  return [
    [],
    ...tables.map((gap) => [gap]),
    ...fc.sample(random, { seed: 1, numRuns: randomRuns }).map((two) => two.flat()),
  ];
}

/** The scripts from incomplete data: the build script, and the comparison with the complete data in both directions. */
function scriptsOf(collected: Collected, gaps: readonly Gap[]): Readonly<Record<string, string>> {
  const [whole, partial] = [collected, gaps.reduce(without, collected)].map((one) => imported(JSON.stringify(one)));
  if (!whole || !partial) return {};
  const design = designOf(writeImport(partial));
  return {
    export: buildScript(design).text,
    'compare as design': fixScriptOf(designSide(design.cluster), importedSide(whole)),
    'compare as cluster': fixScriptOf(designSide(designOf(writeImport(whole)).cluster), importedSide(partial)),
  };
}

const folder = mkdtempSync(path.join(tmpdir(), 'hacluster-unchanged-'));
afterAll(() => {
  removeTree(folder);
});

describe.runIf(isInstalled)('the scripts of an unedited import', () => {
  /** What each script was made from, by its file. */
  const origins = new Map<string, { readonly what: string; readonly gaps: readonly Gap[] }>();

  beforeAll(() => {
    for (const [name, [text, drift]] of Object.entries(clusters)) {
      const design = designOf(text);
      const lab = JSON.stringify(hardwareOf(design.cluster));
      writeFiles(path.join(folder, name), {
        'build.ps1': buildScript(design).text,
        'drift.ps1': drift,
        'lab.json': lab,
      });
    }
    expect(runScript('unchanged.ps1', folder, collector)).toMatchObject({ status: 0, stderr: '' });
    for (const name of Object.keys(clusters)) {
      const collected = JSON.parse(readText(folder, name, 'collected.json')) as Collected;
      // Each different script runs once. Comments do not count.
      const known = new Set<string>();
      for (const gaps of samplesOf(collected))
        for (const [what, script] of Object.entries(scriptsOf(collected, gaps))) {
          const commands = script.replace(/^ *(?:#.*|\$at = .*)?\r\n/gm, '');
          if (known.has(commands)) continue;
          known.add(commands);
          origins.set(`${name}/${known.size}.ps1.json`, { what, gaps });
          writeFiles(path.join(folder, name, 'scripts'), { [`${known.size}.ps1`]: script });
        }
    }
    expect(runScript('unchanged.ps1', folder)).toMatchObject({ status: 0, stderr: '' });
  }, 900_000);

  it.each(Object.keys(clusters))('change nothing: %s', (name) => {
    const results = readdirSync(path.join(folder, name, 'scripts'))
      .filter((file) => file.endsWith('.json'))
      .map((file) => ({
        ...origins.get(`${name}/${file}`),
        ...(JSON.parse(readText(folder, name, 'scripts', file)) as {
          Error: string | null;
          Changed: readonly string[];
        }),
      }));
    expect(results.filter(({ Changed }) => Changed.length > 0).map((one) => JSON.stringify(one))).toEqual([]);
    // A script that stops early changes nothing either. With all data, none may stop.
    const stopped = results.filter(({ Error }) => Error !== null);
    expect(stopped.filter(({ gaps }) => gaps?.length === 0)).toEqual([]);
    expect(stopped.length).toBeLessThan(results.length / 2);
  });
});
