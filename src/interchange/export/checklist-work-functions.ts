/** The PowerShell functions with which a checklist takes elements out of service. Each can be repeated after an interrupted run. */

const connection = String.raw`
# Sends all further commands to the first of these nodes that answers, or runs them here if this is one. Returns whether one answers.
# The name of the cluster would not do: it goes offline with its node, and with the cluster.
function Connect-Cluster([string[]] $Nodes) {
    foreach ($node in @($Nodes -eq $env:COMPUTERNAME) + $Nodes) {
        try { Get-ClusterNode -Cluster $node | Out-Null } catch { Write-Host "The cluster does not answer on $($node): $_"; continue }
        foreach ($key in '*-Cluster*:Cluster', 'Get-Cluster:Name', 'Get-Storage*:CimSession', 'Get-VirtualDisk:CimSession', 'Get-SR*:CimSession') {
            if ($node -eq $env:COMPUTERNAME) { $PSDefaultParameterValues.Remove($key) } else { $PSDefaultParameterValues[$key] = $node }
        }
        return $true
    }
    $false
}

function Wait-Cluster([string[]] $Nodes) { Wait-Check { if (-not (Connect-Cluster $Nodes)) { 'The cluster does not run.' } } }

function Confirm-Computer([string[]] $Off) {
    if ($Off -contains $env:COMPUTERNAME) { throw "The plan shuts down $env:COMPUTERNAME. Run the checklist on a computer that stays on." }
}

# An interrupted run leaves nodes paused or down, or volumes offline. Only then may a problem be accepted.
function Confirm-Begin([string[]] $Nodes) {
    $problems = @(Get-Problem)
    if (-not $problems) { return }
    $traces = @(Get-ClusterNode | Where-Object { $Nodes -contains $_.Name -and $_.State -ne 'Up' }) + @(Get-ClusterSharedVolume | Where-Object State -eq 'Offline')
    if (-not $traces) { throw "The work cannot begin. $problems" }
    Read-Answer "$problems Accept that only if an earlier run of this checklist has caused all of it." 'accept' | Out-Null
}`;

const guests = String.raw`
function Get-Owner([string] $Role) { "$((Get-ClusterGroup | Where-Object Name -eq $Role).OwnerNode)" }

# Does not ask the cluster: a domain controller can have to start before it.
function Get-Guest([string] $Name, [string] $Node) {
    if ($Node -and (Get-OperatingSystem $Node)) { Get-VM -ComputerName $Node | Where-Object Name -eq $Name }
}

# Shuts guests down together. $Hosts has the node of each. With -Force, a guest that does not react would be turned off.
function Stop-Guest([hashtable] $Hosts) {
    $jobs = @(foreach ($name in $Hosts.Keys | Sort-Object) {
        $machine = Get-Guest $name $Hosts[$name]
        if (-not $machine) { Read-Answer "$name was not found. Shut it down yourself, unless it is off." 'off' | Out-Null }
        $machine | Where-Object State -eq 'Running' | Stop-VM -AsJob
    })
    Wait-Check { if ($jobs | Where-Object { 'NotStarted', 'Running' -contains $_.State }) { 'Guests are shutting down.' } }
    do {
        $left = @($Hosts.Keys | Sort-Object | Where-Object { Get-Guest $_ $Hosts[$_] | Where-Object State -ne 'Off' })
    } while ($left -and (Read-Answer "Not shut down: $($left -join ', '). Do that in the guest and check again, or accept that it is saved or turned off?" 'check', 'accept') -eq 'check')
}

function Start-Guest([hashtable] $Hosts) {
    foreach ($name in $Hosts.Keys | Sort-Object) {
        $machine = Get-Guest $name $Hosts[$name]
        if (-not $machine) { Read-Answer "$name was not found. Start it yourself, unless it runs." 'done' | Out-Null }
        $machine | Where-Object { $_ -and $_.State -ne 'Running' } | Start-VM
    }
}

# Continues when only the expected roles with virtual machines run, or when the administrator accepts that others can stop.
function Wait-Stopped([string[]] $Expected) {
    do {
        $left = @(Get-Resource 'Virtual Machine' | Where-Object { $_.State -eq 'Online' -and $Expected -notcontains "$($_.OwnerGroup)" } | ForEach-Object { "$($_.OwnerGroup)" })
    } while ($left -and (Read-Answer "The plan does not expect these to run: $($left -join ', '). Shut them down and check again, or accept that they can lose their disks?" 'check', 'accept') -eq 'check')
}`;

const nodes = String.raw`
# Moves what only a drain would move: the volumes and the core groups.
function Move-Core([string] $Node) {
    Get-ClusterSharedVolume | Where-Object { "$($_.OwnerNode)" -eq $Node -and $_.State -eq 'Online' } | Move-ClusterSharedVolume | Out-Host
    Get-ClusterGroup | Where-Object { "$($_.OwnerNode)" -eq $Node -and $_.IsCoreGroup -and $_.State -ne 'Offline' } | Move-ClusterGroup | Out-Host
}

# 5 shuts Windows down although users are logged on.
function Stop-Node([string] $Node) {
    $system = Get-OperatingSystem $Node
    if (-not $system) { Read-Answer "$Node does not answer. Shut it down yourself, unless it is off." 'off' | Out-Null; return }
    $result = Invoke-CimMethod -InputObject $system -MethodName Win32Shutdown -Arguments @{ Flags = 5 }
    if ($result.ReturnValue -ne 0) { throw "$Node refuses to shut down, with error $($result.ReturnValue)." }
}

function Set-Startup([string[]] $Nodes, [string] $Type) {
    foreach ($node in $Nodes) {
        try { Set-Service -ComputerName $node -Name ClusSvc -StartupType $Type }
        catch { Read-Answer "The cluster service of $node cannot be changed: $_ Set its startup type to $Type yourself, unless it is so." 'done' | Out-Null }
    }
}

function Wait-Boot([string[]] $Nodes) {
    do { $away = @($Nodes | Where-Object { -not (Get-OperatingSystem $_) }) }
    while ($away -and (Read-Answer "No answer from $($away -join ', '). Check again when Windows has started, or accept that?" 'check', 'accept') -eq 'check')
}`;

/** The design does not name replication groups, so they are found by their volumes. */
const storage = String.raw`
function Get-SharedVolume([string[]] $Names) {
    $volumes = @(Get-ClusterSharedVolume | Where-Object { $Names -contains $_.Name })
    $missing = @($Names | Where-Object { $volumes.Name -notcontains $_ })
    if ($missing) { Read-Answer "The cluster has no shared volume $($missing -join ', '). Do this step for it yourself, under its real name." 'done' | Out-Null }
    $volumes
}

# The volumes of the design are named without a last backslash.
function Set-ReplicationMode([string] $Disk, [string[]] $Volumes, [string] $Mode) {
    $groups = @(Get-SRGroup | Where-Object { $_.Replicas | Where-Object { $Volumes -contains "$($_.DataVolume)".TrimEnd('\') } })
    $found = @(Get-SRPartnership | Where-Object { $groups.Name -contains $_.SourceRGName -or $groups.Name -contains $_.DestinationRGName })
    if ($found.Count -ne 1) { Read-Answer "The partnership of $Disk was not found. Run Set-SRPartnership -ReplicationMode $Mode for it, and wait until it is up to date." 'done' | Out-Null; return }
    if (-not ($groups | Where-Object { "$($_.ReplicationMode)" -ne $Mode })) { return }
    $partnership = $found[0]
    Set-SRPartnership -SourceComputerName $partnership.SourceComputerName -SourceRGName $partnership.SourceRGName -DestinationComputerName $partnership.DestinationComputerName -DestinationRGName $partnership.DestinationRGName -ReplicationMode $Mode | Out-Host
    if ($Mode -eq 'Synchronous') { Wait-Check { Get-SRGroup | Where-Object { $groups.Name -contains $_.Name -and $_.ReplicationStatus -ne 'ContinuouslyReplicating' } | ForEach-Object { "The replication group $($_.Name) is $($_.ReplicationStatus)." } } }
}

# In a stretched cluster, a move to one of the nodes of the replica reverses the replication. Without $Role, the disk is a shared volume.
function Move-ReplicatedDisk([string] $Disk, [string[]] $Nodes, [string] $Role) {
    $node = Get-ClusterNode | Where-Object { $Nodes -contains $_.Name -and $_.State -eq 'Up' } | Select-Object -First 1
    if (-not $node) { throw "No node that can take $Disk is up." }
    Wait-Check { Get-ReplicaProblem }
    if ($Role) { Move-ClusterGroup -Name $Role -Node $node.Name | Out-Host }
    else { Move-ClusterSharedVolume -Name $Disk -Node $node.Name | Out-Host }
    Wait-Check { Get-ReplicaProblem }
}

function Get-VolumeOwner([string] $Name) { "$((Get-ClusterSharedVolume | Where-Object Name -eq $Name).OwnerNode)" }`;

/** Each function follows an empty line. */
export const workFunctions = [connection, guests, nodes, storage].join('\n');
