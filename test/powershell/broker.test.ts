/** The addresses that the build script gives the Replica Broker. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { removeTree } from '../../scripts/lib/file-tree.mjs';
import { buildScript } from '../../src/interchange/export/powershell/script';
import { designOf } from '../support/design';
import { hardwareOf } from './lab';
import { collector, isInstalled, readText, runScript, writeFiles } from './powershell';

const design = (networksOfA: string, networksOfB: string): string => `cluster C { version = "2022" }
network East { subnet = "10.0.0.0/24" }
network West { subnet = "10.1.0.0/24" }
node A { memory = 64GB  networks = [${networksOfA}] }
node B { memory = 64GB  networks = [${networksOfB}] }
server S
replication R { destination = S }
group V { protected_by = [R]  virtual_machine V { memory = 1GB } }`;
const [stretched, local] = [design('East', 'West'), design('East, West', 'East, West')];
const [one, both] = ['([IP Address B])', '([IP Address B] or [IP Address B 2])'];

// The lab lists West first.
const cases = [
  [local, '', `West DHCP ${one}`],
  [local, '-BrokerAddress 10.1.0.9', `West 10.1.0.9 ${one}`],
  [stretched, '', `West DHCP East DHCP ${both}`],
  [stretched, '-BrokerAddress 10.1.0.9', `West 10.1.0.9 East DHCP ${both}`],
  [stretched, '-BrokerAddress 10.0.0.9, 10.1.0.9', `East 10.0.0.9 West 10.1.0.9 ${both}`],
  [stretched, '-BrokerAddress 10.0.0.9, 10.2.0.9', 'no IPv4 network for clients fits'],
].map(([text = '', options = '', expected = ''], index) => ({ text, options, expected, index }));

const found = `Get-ClusterResource | Where-Object { $_.Name -like 'IP Address B*' } | ForEach-Object {
    $values = @{}
    $_ | Get-ClusterParameter | ForEach-Object { $values[$_.Name] = $_.Value }
    $values.Network
    if ($values.EnableDhcp) { 'DHCP' } else { $values.Address }
}
(Get-ClusterResource -Name 'Network Name B' | Get-ClusterResourceDependency).DependencyExpression`;

describe.runIf(isInstalled)('the Replica Broker', () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'hacluster-broker-'));
  afterAll(() => {
    removeTree(folder);
  });
  beforeAll(() => {
    for (const { text, options, index } of cases)
      writeFiles(path.join(folder, String(index)), {
        'lab.json': JSON.stringify(hardwareOf(designOf(text).cluster)),
        'build.ps1': buildScript(designOf(text.replace('protected_by = [R]', ''))).text,
        'replicated.ps1': buildScript(designOf(text)).text,
        'before.ps1': '',
        'script.ps1': `& "$PSScriptRoot/replicated.ps1" -BrokerName B ${options} -Confirm:$false`,
        'after.ps1': found,
      });
    expect(runScript('steps.ps1', folder, collector)).toMatchObject({ status: 0, stderr: '' });
  }, 300_000);

  it.each(cases)('$options: $expected', ({ expected, index }) => {
    const result = JSON.parse(readText(folder, String(index), 'result.json')) as Record<string, string | null>;
    expect(result['Error'] ?? result['After']).toContain(expected);
  });
});
