/** The head of a build script: what it does and leaves to the administrator, and its parameters. */
import type { Cluster } from '../../../model/cluster';
import { isPool } from '../../../model/pools';
import { quorumModelOf } from '../../../model/quorum';
import { hasLiveMigration } from '../../../model/workgroup';
import { requirements } from './preamble';
import { defaultBrokerName } from './replication';
import { commentLines, literal, previewComment } from './text';

/** What can disturb a cluster that exists, and the code by which a script can cause it. */
const sideEffects: readonly (readonly [RegExp, string])[] = [
  [
    /\bRegisterAllProvidersIP = 0/,
    'Network names with a reconnect_time only register the address that is online. MultiSubnetFailover then saves no time.',
  ],
  [/^function Set-StartOrder\b/m, 'Sets of groups that others start after lose their startup delay.'],
  [/\bAutoFailbackType = 1/, 'Roles with failback can move to their preferred owners.'],
  [
    /^function (?:Move-Disk|Move-FreeDisk)\b/m,
    'Disks that are in no role can move to another node together, with their drive letters.',
  ],
  [
    /^function Add-SharedVolume\b/m,
    'A disk that becomes a Cluster Shared Volume loses its drive letters. Stop what uses them first.',
  ],
  [/^function Get-DiskNumber\b/m, 'A disk that is in no role goes offline if a new virtual machine uses it directly.'],
  [
    /^function Add-Replication\b/m,
    'Replication sends whole virtual machines at once, and unencrypted (Kerberos, port 80).',
  ],
  [
    /\| Remove-/,
    'It removes only what it has created itself: a temporary group, or what a failed step has left incomplete.',
  ],
];

function migrationEffects(cluster: Cluster, code: string): readonly string[] {
  if (!/^function (?:Set-Owner|Add-Machine)\b/m.test(code)) return [];
  const how = hasLiveMigration(cluster) ? 'live migration' : 'quick migration, which interrupts them';
  return [`Running virtual machines can move to another node (${how}).`];
}

function listLines(title: string, items: readonly string[]): readonly string[] {
  return items.length === 0 ? [] : ['#', `# ${title}`, ...items.flatMap((item) => commentLines(`- ${item}`, '  '))];
}

function parameterLines(cluster: Cluster, code: string): readonly string[] {
  const needsKey = quorumModelOf(cluster, cluster.quorum) === 'node_and_cloud_majority';
  return [
    "[CmdletBinding(SupportsShouldProcess = $true, ConfirmImpact = 'High')]",
    'param(',
    '    # IP addresses of the cluster. Without them, it uses DHCP.',
    '    [string[]] $StaticAddress = @(),',
    "    # The disk for each name in the design: @{ 'NAME' = 'UniqueId' }. Without it, the script lists the choices.",
    '    [hashtable] $Disk = @{},',
    ...(/^function Add-Broker\b/m.test(code)
      ? [
          '    # Computer name of the Replica Broker, and its IPv4 address in each subnet. Without an address, it uses DHCP.',
          `    [string] $BrokerName = ${literal(defaultBrokerName(cluster))},`,
          '    [ipaddress[]] $BrokerAddress,',
        ]
      : []),
    ...(/^function Add-Replication\b/m.test(code)
      ? ['    # The domain of replica servers whose names have none.', '    [string] $DnsSuffix = $env:USERDNSDOMAIN,']
      : []),
    '    # Creates virtual machines that do not exist.',
    `    [switch] $CreateMachines${needsKey ? ',' : ''}`,
    ...(needsKey
      ? [
          '    # Access key of the storage account for the witness. Without it, the script asks when it needs the key.',
          '    [securestring] $WitnessKey',
        ]
      : []),
    ')',
  ];
}

/** The tests for Storage Spaces Direct only run if they are named ("Deploy Storage Spaces Direct", Microsoft). */
function validationCommand({ nodes, storages }: Cluster): string {
  const tests = " -Include 'Storage Spaces Direct', 'Inventory', 'Network', 'System Configuration'";
  return `Test-Cluster -Node ${nodes.all.map(({ name }) => literal(name)).join(', ')}${storages.all.some(isPool) ? tests : ''}`;
}

/** `missing`: the work that is left to the administrator. `code`: the rest of the script. */
export function headLines(cluster: Cluster, missing: readonly string[], code: string): readonly string[] {
  const effects = sideEffects.flatMap(([cause, effect]) => (cause.test(code) ? effect : []));
  return [
    ...commentLines(
      `Builds the failover cluster ${cluster.name} on Windows Server ${cluster.version}. Written by HA Cluster Designer.`,
    ),
    previewComment,
    '#',
    '# Run this script as administrator in Windows PowerShell on one of the nodes. With -WhatIf, it only lists its steps.',
    '# It asks before each step, unless you add -Confirm:$false, and reads back what it has set. If a step fails, it ends',
    '# with an error. Steps that are done already are skipped, so you can run it again.',
    '#',
    '# In a cluster that exists, it sets what the design states, and leaves the rest. It formats no disks and stops no roles.',
    ...listLines('Side effects:', [...migrationEffects(cluster, code), ...effects]),
    '#',
    '# Validate the nodes first: Microsoft only supports clusters that have passed.',
    ...commentLines(validationCommand(cluster), '    '),
    ...listLines('Not in this script:', missing),
    '',
    ...requirements([cluster], cluster.version),
    '',
    ...parameterLines(cluster, code),
  ];
}
