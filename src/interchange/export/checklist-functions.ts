/** The PowerShell functions of a maintenance checklist: its questions, its checks and its waits. */
import { isAtLeast } from '../../language/schema/version';
import type { Cluster } from '../../model/cluster';
import { isPool } from '../../model/pools';
import { availabilityGroupType, availabilityResourcesOf } from '../../model/replicas';
import { workFunctions } from './checklist-work-functions';
import { usedDefinitions } from './powershell/library';
import { hasHyperVCmdlets } from './powershell/preamble';
import { indented, literal, literals } from './powershell/text';

const questions = String.raw`
# Returns the word that was typed. Without a console, Read-Host fails or returns nothing.
function Read-Answer([string] $Question, [string[]] $Words, [string[]] $Commands) {
    Write-Host $Question
    foreach ($command in $Commands) { Write-Host "    $command" }
    foreach ($try in 1, 2, 3) {
        $typed = "$(Read-Host "Type $($Words -join ', ') or stop")".Trim()
        if ($Words -contains $typed) { return $typed }
        if ($typed -eq 'stop') { break }
    }
    throw 'The checklist was not told to continue.'
}

# Continues when a check finds nothing, or when the administrator accepts what it finds.
# The check sees the variables of this function, so their names occur in no check.
function Confirm-Check([scriptblock] $Check, [string] $Heading, [string] $Choice) {
    do { $findings = @(& $Check) }
    while ($findings -and (Read-Answer "$($Heading): $($findings -join ', '). $Choice" 'check', 'accept') -eq 'check')
}

function Get-OperatingSystem([string] $Node) {
    try { Get-CimInstance -ClassName Win32_OperatingSystem -ComputerName $Node }
    catch { Write-Host "The boot time of $Node cannot be read: $_" }
}

# A node that is about to restart is still paused, like one that is back. Both times are from the node's own clock.
function Wait-Update([string] $Node) {
    if ($Node -eq $env:COMPUTERNAME) { Write-Warning "This window closes when $Node restarts. Then start the checklist again, skip the nodes that are done, and resume $Node." }
    $before = Get-OperatingSystem $Node
    Read-Answer "Answer when $Node is back." 'updated' | Out-Null
    do {
        $now = Get-OperatingSystem $Node
        if ($before -and $now -and $now.LastBootUpTime.ToUniversalTime() -gt $before.LocalDateTime.ToUniversalTime()) { return }
    } while ((Read-Answer "No restart of $Node was seen. Check again when it is back, or accept that?" 'check', 'accept') -eq 'check')
}`;

const waits = String.raw`
# Waits until a check finds no more problems. It pauses first, because a repair or failback can start late.
function Wait-Check([scriptblock] $Check, [int] $Seconds = 10) {
    do {
        Start-Sleep -Seconds $Seconds
        $problems = @(& $Check)
        if ($problems) { Write-Host "Waiting (Ctrl+C stops): $problems" }
    } while ($problems)
}

function Get-Node([string] $Node) { Get-ClusterNode | Where-Object Name -eq $Node }

function Wait-Node([string] $Node, [string[]] $States) {
    Wait-Check {
        $found = Get-Node $Node
        if ($States -notcontains $found.State) { "$Node is $($found.State)." }
        if ($found.FailbackStatus -eq 'InProgress') { "Roles are returning to $Node." }
    }
}

function Get-OnlineRole { Get-ClusterGroup | Where-Object State -eq 'Online' | ForEach-Object { $_.Name } }

function Wait-Role([string[]] $Roles, [string[]] $Stopped) {
    $find = {
        Wait-Check { Get-ClusterGroup | Where-Object State -eq 'Pending' | ForEach-Object { "$($_.Name) is pending." } }
        $online = @(Get-OnlineRole)
        $Roles | Where-Object { $_ -and $online -notcontains $_ -and $Stopped -notcontains $_ }
    }
    Confirm-Check $find 'No longer online' 'Check again, or accept that?'
}

# With $MayFail, the plan expects roles that the drain cannot move. Microsoft only documents the drain of a node that is up.
function Invoke-Drain([string] $Node, [switch] $MayFail) {
    if ((Get-Node $Node).State -eq 'Down') { return }
    if ((Get-Node $Node).State -eq 'Paused') { Resume-ClusterNode -Name $Node -Failback NoFailback | Out-Host }
    try { Suspend-ClusterNode -Name $Node -Drain -Wait | Out-Host }
    catch { if ($MayFail) { Write-Warning "$_" } else { throw } }
    $found = Get-Node $Node
    $hasEnded = $found.DrainStatus -eq 'Completed' -or ($MayFail -and $found.DrainStatus -eq 'Failed')
    if ($found.State -ne 'Paused' -or -not $hasEnded) { throw "The drain of $Node is not completed. Do not restart it." }
}

function Wait-Drained([string] $Node, [string[]] $Expected) {
    if ((Get-Node $Node).State -eq 'Down') { return }
    $find = { Get-ClusterGroup | Where-Object { "$($_.OwnerNode)" -eq $Node -and $_.State -ne 'Offline' -and $Expected -notcontains $_.Name } | ForEach-Object { $_.Name } }
    Confirm-Check $find "Still on $Node" 'Move them and check again, or accept that they stop?'
}

# An interrupted run leaves nodes paused or down, or volumes offline. Only then may a problem be accepted.
function Confirm-Begin([string[]] $Nodes) {
    $problems = @(Get-Problem)
    if (-not $problems) { return }
    $traces = @(Get-ClusterNode | Where-Object { $Nodes -contains $_.Name -and $_.State -ne 'Up' }) + @(Get-ClusterSharedVolume | Where-Object State -eq 'Offline')
    if (-not $traces) { throw "The work cannot begin. $problems" }
    Read-Answer "$problems Accept that only if an earlier run of this checklist has caused all of it." 'accept' | Out-Null
}

function Get-Resource([string] $Type) {
    Get-ClusterResource | Where-Object { $_.ResourceType.Name -eq $Type -or "$($_.ResourceType)" -eq $Type }
}`;

/** Only SQL Server may move an availability group (Microsoft, Upgrade availability group replicas). */
const availabilityGroups = String.raw`
function Get-AvailabilityGroup { Get-Resource ${literal(availabilityGroupType)} }

function Request-Failover([string] $Name, [string] $Target) {
    Read-Answer "Run this in SQL Server on $($Target):" 'done' "ALTER AVAILABILITY GROUP [$($Name.Replace(']', ']]'))] FAILOVER;" | Out-Null
}

# A primary on another node than $From stays where it is.
function Wait-Failover([string] $Name, [string[]] $From, [string] $Target) {
    while (Get-AvailabilityGroup | Where-Object { $_.Name -eq $Name -and $From -contains "$($_.OwnerNode)" }) { Request-Failover $Name $Target }
}

function Wait-NoPrimary([string[]] $Nodes) {
    while ($primary = Get-AvailabilityGroup | Where-Object { $Nodes -contains "$($_.OwnerNode)" -and $_.State -ne 'Offline' } | Select-Object -First 1) {
        Write-Host "$($primary.OwnerNode) has the primary of $($primary.Name). If no secondary is SYNCHRONIZED, first run this on the primary, for its own instance and that of a secondary:"
        Write-Host "    ALTER AVAILABILITY GROUP [$($primary.Name.Replace(']', ']]'))] MODIFY REPLICA ON 'instance' WITH (AVAILABILITY_MODE = SYNCHRONOUS_COMMIT);"
        Request-Failover $primary.Name 'a synchronized secondary'
    }
}`;

/** Releases before 2012 have no cmdlets for Hyper-V, and servers without virtual machines often lack them. Only the cluster is asked then. */
export function asksHyperV({ version, virtualMachines }: Cluster): boolean {
  return hasHyperVCmdlets(version) && virtualMachines.all.length > 0;
}

function runningMachines(cluster: Cluster): string {
  const find = asksHyperV(cluster)
    ? `Get-ClusterNode | Where-Object { $Nodes -contains $_.Name -and $_.State -ne 'Down' } | ForEach-Object { Get-VM -ComputerName $_.Name } | Where-Object { 'Off', 'Saved' -notcontains $_.State } | ForEach-Object { $_.Name }`
    : `Get-Resource 'Virtual Machine' | Where-Object { $Nodes -contains "$($_.OwnerNode)" -and $_.State -eq 'Online' } | ForEach-Object { "$($_.OwnerGroup)" }`;
  return `
function Get-RunningGuest([string[]] $Nodes) {
    ${find}
}

function Wait-Stopped([string[]] $Nodes, [string[]] $Expected) {
    $find = { Get-RunningGuest $Nodes | Where-Object { $Expected -notcontains $_ } }
    Confirm-Check $find 'The plan does not expect these to run' 'Move them or shut them down and check again, or accept that they can be turned off?'
}

function Wait-Elsewhere([string[]] $Names, [string[]] $Nodes) {
    $find = {
        $elsewhere = @(Get-RunningGuest @(Get-ClusterNode | ForEach-Object { $_.Name } | Where-Object { $Nodes -notcontains $_ }))
        $Names | Where-Object { $elsewhere -notcontains $_ }
    }
    Confirm-Check $find 'Not running where the plan needs them' 'Start them, or take their roles and NLB clients off them and move them. Then check again, or accept that their cluster can stop?'
}`;
}

function confirmDesign({ nodes, groups }: Cluster): string {
  const designed = groups.all.flatMap(availabilityResourcesOf).map(({ name }) => name);
  const lookFor = (what: string, names: readonly string[], cmdlet: string): string => `
    $found = @(${cmdlet} | ForEach-Object { $_.Name })
    $missing = @(${literals(names)} | Where-Object { $found -notcontains $_ })
    if ($missing) { throw "The cluster has no ${what} $($missing -join ', '). Run the checklist on the right cluster, or correct the design and save it again." }`;
  const names = nodes.all.map(({ name }) => name);
  return `
# The plan only holds for the cluster of the design.
function Confirm-Design {${lookFor('node', names, 'Get-ClusterNode')}${designed.length > 0 ? lookFor('availability group', designed, 'Get-AvailabilityGroup') : ''}
    $unknown = @(Get-AvailabilityGroup | ForEach-Object { $_.Name } | Where-Object { ${literals(designed)} -notcontains $_ })
    if ($unknown) { throw "The design has no availability group $($unknown -join ', '), and a drain must not move one. Add it to the design, and save the checklist again." }
    $others = @(Get-ClusterNode | ForEach-Object { $_.Name } | Where-Object { ${literals(names)} -notcontains $_ })
    if ($others) { Read-Answer "The design has no node $($others -join ', '). The plan does not count on it, and the checklist leaves it alone." 'accept' | Out-Null }
}`;
}

/** A repair can fail, so the health of the volumes counts too. */
function poolProblems({ disks, storages }: Cluster): string {
  const pools = storages.all.filter(isPool).map(({ key }) => key);
  const hasVolumes = disks.all.some(({ values }) => pools.includes(values.storage?.key ?? ''));
  const checks = [
    '$volumes = @(Get-VirtualDisk)',
    ...(hasVolumes ? ["if (-not $volumes) { 'The volumes of the pool were not found.' }"] : []),
    `$volumes | Where-Object HealthStatus -ne 'Healthy' | ForEach-Object { "The volume $($_.FriendlyName) is not healthy." }`,
    `Get-StorageJob | Where-Object { 'New', 'Starting', 'Running', 'Suspended' -contains $_.JobState } | ForEach-Object { "The storage job $($_.Name) has not ended." }`,
  ];
  return checksIf(pools.length > 0, '(Get-Cluster).S2DEnabled', checks);
}

/** The states of a partnership that is up to date are those in the examples of `Get-SRGroup`. */
function replicaProblems({ disks }: Cluster): string {
  const count = disks.all.filter(({ replica }) => replica).length;
  const sources = '@($groups | Where-Object IsPrimary | ForEach-Object { $_.Replicas }).Count';
  const checks = [
    'Get-Command Get-SRGroup | Out-Null',
    '$groups = @(Get-SRGroup)',
    ...(count > 0
      ? [`if (${sources} -lt ${count}) { 'Storage Replica replicates fewer volumes than the ${count} of the design.' }`]
      : []),
    `$groups | Where-Object { 'ContinuouslyReplicating', 'ContinuouslyReplicating_InRPO' -notcontains $_.ReplicationStatus } | ForEach-Object { "The replication group $($_.Name) is $($_.ReplicationStatus)." }`,
  ];
  return checksIf(count > 0, "Get-Resource 'Storage Replica'", checks);
}

/** What the design does not have is still checked if the cluster has it. */
function checksIf(isDesigned: boolean, condition: string, checks: readonly string[]): string {
  const lines = isDesigned ? checks : [`if (${condition}) {`, ...indented(checks), '}'];
  return lines.map((line) => `\n    ${line}`).join('');
}

function getProblem(cluster: Cluster): string {
  const away = cluster.nodes.all.filter(({ values }) => values.state !== 'up').map(({ name }) => name);
  const expected = away.length > 0 ? ` -and ${literals(away)} -notcontains $_.Name` : '';
  const storage = isAtLeast(cluster.version, '2016') ? `${poolProblems(cluster)}\n    Get-ReplicaProblem` : '';
  return `
function Get-ReplicaProblem {${isAtLeast(cluster.version, '2016') ? replicaProblems(cluster) : ''}
}

# Returns the reasons why no node may be taken down now.
function Get-Problem {
    Get-ClusterNode | Where-Object { $_.State -ne 'Up'${expected} } | ForEach-Object { "$($_.Name) is $($_.State)." }
    $witness = (Get-ClusterQuorum).QuorumResource
    if ($witness -and $witness.State -ne 'Online') { "The witness $($witness.Name) is $($witness.State)." }${storage}
}`;
}

/** Returns the lines of the functions that some commands use, each function after an empty line. */
export function checklistFunctions(cluster: Cluster, commands: readonly string[]): readonly string[] {
  const parts = [
    questions,
    confirmDesign(cluster),
    getProblem(cluster),
    waits,
    availabilityGroups,
    runningMachines(cluster),
    workFunctions,
  ];
  return ['', ...usedDefinitions(parts.join('\n').trim(), commands.join('\n')).split('\n')];
}
