/** Holds every kind of script against Microsoft's cmdlet reference for each release. */
import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { removeTree } from '../../scripts/lib/file-tree.mjs';
import { planMaintenance } from '../../src/analysis/maintenance/planner';
import { compareSettings, designSide, fixScript } from '../../src/interchange/compare';
import { buildScript } from '../../src/interchange/export/powershell/script';
import { isAtLeast, versions, type Version } from '../../src/language/schema/version';
import { writeRunbook } from '../../src/presentation/report/report';
import { runToEnd } from '../../src/util/slices';
import { attributes, designWith } from '../interchange/compare/every-attribute';
import { pair, replicas } from '../interchange/export/work-designs';
import {
  databaseDesign,
  instructionsIn,
  memoryDesign,
  rackDesign,
  recoveryAfter,
  replicaDesign,
  witnessIn,
} from '../presentation/recovery/designs';
import { maintenanceScript } from '../../src/presentation/maintenance/script';
import { clusterOf, designOf } from '../support/design';
import { checkCmdlets, hasReference } from './cmdlet-reference';
import { collector, isInstalled, writeFiles } from './powershell';

/** A design in which every attribute has its first or its second value. */
function everything(version: Version, index: 0 | 1): string {
  const settings: Record<string, Record<string, string>> = {};
  for (const { kind, name, values } of attributes) (settings[kind] ??= {})[name] = values[index];
  return designWith({ ...settings, cluster: { ...settings['cluster'], version: `"${version}"` } });
}

/** What the design with every attribute lacks. */
function others(version: Version, witness: string): string {
  const pool =
    'storage Pool { kind = storage_spaces_direct }\ndisk Space { storage = Pool  size = 1TB  shared_volume = true }\ndisk Tiered { storage = Pool  size = 1TB  resiliency = mirror_accelerated_parity }';
  return String.raw`cluster C { version = "${version}"  quorum { ${witness} } }
network LAN { subnet = "10.0.0.0/24" }
node A { memory = 64GB }
node B { memory = 64GB }
${isAtLeast(version, '2016') ? pool : ''}
group "SQL[1]" { owner = A  virtual_machine "SQL[1]" { memory = 1GB  virtual_switches = [X, Y]  vhd "\\FS\V\a.vhdx"  vhd "\\FS\V\b.vhds" } }
storage Own { nodes = [B] }
disk Far { storage = Own  size = 1TB  shared_volume = true }
group Files { file_server FS  resource Queue { type = "MSMQ" } }
group Instance { priority = high  resource Engine { type = "SQL Server"  restart_threshold = 2 } }
virtual_machine Outside { host = B  memory = 1GB  processor_compatibility = true  generation = 2  virtual_tpm = local  protected_by = [Copy] }
server Standby
replication Copy { destination = Standby }
group Copied { protected_by = [Copy]  virtual_machine "V[1]" { memory = 1GB }  virtual_machine Off { memory = 1GB  state = off } }`;
}

/** The PowerShell of some runbooks, and of the steps that no single failure needs. */
function recoveryCommands(version: Version): readonly string[] {
  const listener = 'owner = DB1  ip_address IP { address = "10.1.0.5" }  network_name Listener { depends_on = IP }';
  const designs = [
    witnessIn('London', databaseDesign({ version })).replace('owner = DB1', listener),
    rackDesign(version),
    others(version, ''),
    memoryDesign('S:96 | A:40 | B:50', version),
    ...(isAtLeast(version, '2016') ? [replicaDesign({ version }), replicaDesign({ version, disk: '' })] : []),
  ];
  const runbooks = designs.map((design) => runToEnd(writeRunbook(clusterOf(design), '')));
  const steps = [
    recoveryAfter(rackDesign(version, 'F*'), '0s offline group "F*"; 0s stop virtual_machine Local'),
    recoveryAfter(rackDesign(version).replace('type =', 'possible_owners = [A]  type ='), '0s stop node A'),
  ].flatMap(instructionsIn);
  const scripts = runbooks.map((text) => text.match(/(?<=^```powershell\n)[^]*?(?=^```)/gm)?.join('') ?? '');
  expect(scripts).not.toContain('');
  return [...scripts, steps.flatMap(({ commands }) => commands).join('\n')];
}

function workChecklists(version: Version): readonly string[] {
  const designs = isAtLeast(version, '2016') ? [pair, replicas] : [pair];
  return designs.flatMap((design) => {
    const cluster = clusterOf(design.replace(/"20\d\d"/, `"${version}"`));
    return ['site East', 'site West', 'cluster'].map((element) =>
      maintenanceScript(
        cluster,
        runToEnd(planMaintenance(cluster, { of: [element], order: undefined, update_ms: 60_000 })),
      ),
    );
  });
}

function scriptsFor(version: Version): Readonly<Record<string, string>> {
  const witnesses = ['model = node_majority', String.raw`witness = "\\FS\W"`, 'witness = "account"'];
  const empty = `cluster C { version = "${version}" }\nnode A { memory = 64GB }`;
  const plain = designWith({ cluster: { version: `"${version}"` } });
  const designs = [everything(version, 0), everything(version, 1), ...witnesses.map((one) => others(version, one))];
  const [first = '', second = ''] = designs;
  const tpms = ['local', 'off'].map((word) =>
    designWith({ cluster: { version: `"${version}"` }, virtual_machine: { generation: '2', virtual_tpm: word } }),
  );
  const pairs = [[first, second], [second, first], [first, plain], tpms, ...designs.map((design) => [design, empty])];
  const fixes = pairs.map((texts) => {
    const [design, real] = texts.map((text) => designSide(clusterOf(text)));
    if (!design || !real) return '';
    const comparison = compareSettings(design, real);
    // The commands for what is only so at the moment are pasted into a console.
    return fixScript(design, real, { ...comparison, differences: [...comparison.differences, ...comparison.state] });
  });
  const cluster = clusterOf(others(version, ''));
  const scripts = [
    // The tool knows the properties of the cluster itself by an empty kind.
    ...designs.map((design) =>
      buildScript(designOf(design)).text.replaceAll('Set-Property Cluster', "Set-Property ''"),
    ),
    ...fixes,
    ...recoveryCommands(version),
    maintenanceScript(cluster, runToEnd(planMaintenance(cluster, { order: undefined, update_ms: 60_000 }))),
    ...workChecklists(version),
    readFileSync(collector, 'utf8'),
  ];
  return Object.fromEntries(scripts.map((script, index) => [`${index}.ps1`, script]));
}

const folder = mkdtempSync(path.join(tmpdir(), 'hacluster-cmdlets-'));
afterAll(() => {
  removeTree(folder);
});

describe.runIf(isInstalled && hasReference)('the scripts', () => {
  it('only use cmdlets, parameters and properties that their release has', () => {
    // The reference begins with 2012.
    for (const version of versions.filter((one) => isAtLeast(one, '2012')))
      writeFiles(path.join(folder, version), scriptsFor(version));
    const { stdout, stderr } = checkCmdlets(folder);
    const lines = (stdout + stderr).trim().split(/\r?\n/);
    expect(lines.pop()).toMatch(/^\d{4,} passed, /);
    // sqlcmd is a program, not a cmdlet. The table of the tool lacks Get-PhysicalDisk, which the reference has.
    expect(lines.filter((line) => !/: (?:sqlcmd|Get-PhysicalDisk) does not exist/.test(line))).toEqual([]);
  }, 900_000);
});
