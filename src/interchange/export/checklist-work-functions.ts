/** The PowerShell functions with which a checklist takes elements out of service. Each can be repeated after an interrupted run. */

const connection = String.raw`
# Sends all further commands to the first of these nodes that answers, or runs them here if this is one. Returns whether one answers.
# The name of the cluster would not do: it goes offline with its node, and with the cluster.
# A command that gets an object from the pipeline goes to the cluster of that object.
function Connect-Cluster([string[]] $Nodes) {
    $keys = @('*-ClusterNode', '*-ClusterGroup', '*-ClusterQuorum', 'Get-ClusterResource', 'Get-ClusterSharedVolume', 'Move-ClusterVirtualMachineRole', 'Stop-Cluster' | ForEach-Object { "$($_):Cluster" })
    $keys += @('Get-Storage*', '*-StorageMaintenanceMode', 'Get-VirtualDisk', 'Get-SR*' | ForEach-Object { "$($_):CimSession" }) + 'Get-Cluster:Name'
    foreach ($node in @($Nodes -eq $env:COMPUTERNAME) + $Nodes) {
        try { Get-ClusterNode -Cluster $node | Out-Null } catch { Write-Host "The cluster does not answer on $($node): $_"; continue }
        foreach ($key in $keys) {
            if ($node -eq $env:COMPUTERNAME) { $PSDefaultParameterValues.Remove($key) } else { $PSDefaultParameterValues[$key] = $node }
        }
        return $true
    }
    $false
}

function Wait-Cluster([string[]] $Nodes) { Wait-Check { if (-not (Connect-Cluster $Nodes)) { 'The cluster does not run.' } } }

function Confirm-Computer([string[]] $Off) {
    if ($Off -contains $env:COMPUTERNAME) { throw "The plan shuts down $env:COMPUTERNAME. Run the checklist on a computer that stays on." }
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
    $find = { $Hosts.Keys | Sort-Object | Where-Object { Get-Guest $_ $Hosts[$_] | Where-Object State -ne 'Off' } }
    Confirm-Check $find 'Not shut down' 'Do that in the guest and check again, or accept that it is saved or turned off?'
}

function Start-Guest([hashtable] $Hosts) {
    foreach ($name in $Hosts.Keys | Sort-Object) {
        $machine = Get-Guest $name $Hosts[$name]
        if (-not $machine) { Read-Answer "$name was not found. Start it yourself, unless it runs." 'done' | Out-Null }
        $machine | Where-Object { $_ -and $_.State -ne 'Running' } | Start-VM
    }
}

function Start-Resource([string] $Name) {
    $resource = Get-ClusterResource | Where-Object Name -eq $Name
    if (-not $resource) { throw "The cluster has no resource $Name." }
    $resource | Start-ClusterResource | Out-Host
}`;

const nodes = String.raw`
# Moves what only a drain would move: the volumes and the core groups.
function Move-Core([string] $Node) {
    Get-ClusterSharedVolume | Where-Object { "$($_.OwnerNode)" -eq $Node -and $_.State -eq 'Online' } | Move-ClusterSharedVolume | Out-Host
    Get-ClusterGroup | Where-Object { "$($_.OwnerNode)" -eq $Node -and $_.IsCoreGroup -and $_.State -ne 'Offline' } | ForEach-Object { Move-ClusterGroup -Name $_.Name } | Out-Host
}

# A remote computer does not say whether it shuts down, so it is watched.
function Stop-Node([string] $Node) {
    if (-not (Get-OperatingSystem $Node)) { Read-Answer "$Node does not answer. Shut it down yourself, unless it is off." 'off' | Out-Null; return }
    Stop-Computer -ComputerName $Node -Force
    Wait-Check { if (Get-OperatingSystem $Node 6> $null) { "$Node still answers." } }
}

function Set-Startup([string[]] $Nodes, [string] $Type) {
    $state = if ($Type -eq 'Automatic') { 'Running' } else { 'Stopped' }
    foreach ($node in $Nodes) {
        try {
            Set-Service -ComputerName $node -Name ClusSvc -StartupType $Type
            if ($state -eq 'Running') { Get-Service -ComputerName $node -Name ClusSvc | Start-Service }
        }
        catch { Read-Answer "The cluster service of $node cannot be changed: $_ See to it yourself that it is $Type and $state." 'done' | Out-Null }
    }
}

function Wait-Boot([string[]] $Nodes) {
    Confirm-Check { $Nodes | Where-Object { -not (Get-OperatingSystem $_) } } 'No answer from' 'Check again when Windows has started, or accept that?'
}`;

/** The design does not name replication groups, so they are found by their volumes. */
const storage = String.raw`
# A pool with a retired drive never becomes healthy, although its volumes are.
function Wait-Pool {
    $find = {
        Start-Sleep -Seconds 30
        $pools = @(Get-StoragePool | Where-Object { -not $_.IsPrimordial })
        if (-not $pools) { 'no pool was found' }
        $pools | Where-Object HealthStatus -ne 'Healthy' | ForEach-Object { $_.FriendlyName }
    }
    Confirm-Check $find 'Not healthy yet' 'Check again, or accept that if it was so before the work?'
}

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
    else { Get-SharedVolume $Disk | Move-ClusterSharedVolume -Node $node.Name | Out-Host }
    Wait-Check { Get-ReplicaProblem }
}

function Get-VolumeOwner([string] $Name) { "$((Get-ClusterSharedVolume | Where-Object Name -eq $Name).OwnerNode)" }`;

/** Each function follows an empty line. */
export const workFunctions = [connection, guests, nodes, storage].join('\n');
