# A running cluster and its administrator, for checklists. $global:Lab has the state, and a log of the answers and the changes.
# Time passes in Start-Sleep: a node starts, and its data is brought up to date, after some calls of it.

function Start-Lab($Case) {
    $global:Lab = @{
        Case = $Case; Log = [Collections.Generic.List[string]]::new(); Answers = [Collections.Queue] @($Case.answers); Sleeps = 0; Starting = 0; Boot = [datetime] '2020-01-01'; Outdated = $Case.outdated
        Nodes = @($Case.nodes | ForEach-Object { [pscustomobject] @{ Name = $_; State = $Case.states.$_ ?? 'Up'; DrainStatus = 'NotInitiated' } })
        Groups = @($Case.groups | ForEach-Object { [pscustomobject] @{ Name = $_.name; OwnerNode = $_.owner; State = 'Online'; Resource = $_.resource; Type = $_.type; Priority = $_.priority } })
        GuestRoles = $Case.guests.roles; StoppedNlb = @()
    }
}

function Find-Node([string] $Name) { $global:Lab.Nodes | Where-Object Name -eq $Name }
function Find-Other([string] $Name) { ($global:Lab.Nodes | Where-Object { $_.Name -ne $Name -and $_.State -eq 'Up' })[0].Name }

# A guest is saved or shut down. The log says in capitals what that does to its users.
function Suspend-Guest([string] $Name) {
    $lab = $global:Lab
    $lab.GuestRoles | Where-Object owner -eq $Name | ForEach-Object { $lab.Log.Add("$($_.name) STOPS") }
    if ($Name -in $lab.Case.guests.nlb -and $Name -notin $lab.StoppedNlb) { $lab.Log.Add("CLIENTS OF $Name LOST") }
}

# The administrator does in the guests what a question says.
function Invoke-Instruction([string] $Text) {
    $lab = $global:Lab
    if ($Text -match '^If (\S+) is on (.+), run this (?:in SQL Server )?on (\w+)') {
        $role = $lab.GuestRoles | Where-Object name -eq $Matches[1]
        $to = $Matches[3]
        if ($role -and $role.owner -in ($Matches[2] -split ' or ')) { $role.owner = $to; $lab.Log.Add("$($role.name) to $to") }
    }
    elseif ($Text -match 'Run this in (\w+),.*nlb.exe drainstop$' -and $lab.Case.guests) { $lab.StoppedNlb += $Matches[1]; $lab.Log.Add("NLB off in $($Matches[1])") }
    elseif ($Text -match 'NLB in (\w+),.*nlb.exe start$' -and $Matches[1] -in $lab.StoppedNlb) { $lab.StoppedNlb = @($lab.StoppedNlb -ne $Matches[1]); $lab.Log.Add("NLB on in $($Matches[1])") }
}

# Logs a change, unless the case lets its cmdlet fail. Like the real ones, it then writes an error that ends nothing by itself.
function Test-Success($Cmdlet, [string] $Entry) {
    if ($global:Lab.Case.fails -eq $Cmdlet.MyInvocation.MyCommand.Name) {
        $Cmdlet.WriteError([Management.Automation.ErrorRecord]::new([Exception] 'The cmdlet fails.', 'Lab', 'NotSpecified', $null))
        return $false
    }
    if ($Entry) { $global:Lab.Log.Add($Entry) }
    $true
}

function Start-Sleep([int] $Seconds) {
    $lab = $global:Lab
    if (++$lab.Sleeps -gt 100) { throw 'It waits without end.' }
    if ($lab.Starting -and --$lab.Starting -eq 0) { $lab.Restarted.State = 'Paused' }
    if ($lab.Outdated -and -not $lab.Case.neverRepaired -and -not ($lab.Nodes.State -ne 'Up') -and --$lab.Outdated -eq 0) { $lab.Log.Add('up to date') }
}

# After the answers of the case, the administrator types the first word that is offered, and does what it says.
function Read-Host([string] $Prompt) {
    $lab = $global:Lab
    if ($lab.Case.console) { return Microsoft.PowerShell.Utility\Read-Host $Prompt }
    $answer = if ($lab.Answers.Count) { $lab.Answers.Dequeue() } else { ($Prompt -split '[ ,]')[1] }
    $lab.Log.Add("'$answer'")
    if ($lab.Log.Count -gt 100) { throw 'It asks without end.' }
    if ($answer -eq 'done') { Invoke-Instruction $lab.Question }
    if ($answer -eq $lab.Case.guests.move.answer -and -not $lab.HasMoved) {
        $lab.HasMoved = $true
        ($lab.Groups | Where-Object Name -eq $lab.Case.guests.move.group).OwnerNode = $lab.Case.guests.move.to
    }
    if ($answer -eq 'updated') { $lab.Case.guests.unclustered | Where-Object node -eq $lab.Drained.Name | ForEach-Object { if ($_) { Suspend-Guest $_.name } } }
    if ($answer -eq ($lab.Case.restartsAt ?? 'updated')) { $lab.Boot = $lab.Boot.AddDays(1) }
    if ($answer -eq 'updated' -and $lab.Drained.State -eq 'Paused') {
        $lab.Restarted, $lab.Starting, $lab.Drained.State = $lab.Drained, 3, 'Down'
        if ($lab.Case.storage) { $lab.Outdated = 6 }
    }
    if ($answer -eq 'done' -and $lab.Question -cmatch '^(.+) has the primary .* \[(.+)\] FAILOVER;$' -and -not $lab.Case.forgetsFailover) {
        $group = $lab.Groups | Where-Object Resource -eq $Matches[2].Replace(']]', ']')
        $group.OwnerNode = Find-Other $Matches[1]
    }
    $answer
}
function Write-Host([string] $Text) {
    $global:Lab.Question = $Text
    $global:Lab.Shown += "$Text`n"
}

function Get-Cluster { [pscustomobject] @{ S2DEnabled = [int] ($global:Lab.Case.storage -eq 'pool') } }
function Get-ClusterQuorum {
    [CmdletBinding()] param()
    $state = $global:Lab.Case.witness ?? 'Online'
    if (Test-Success $PSCmdlet) { [pscustomobject] @{ QuorumResource = $state -eq 'none' ? $null : [pscustomobject] @{ Name = 'W'; State = $state } } }
}
function Get-CimInstance {
    [CmdletBinding()] param([string] $ClassName, [string] $ComputerName)
    if (Test-Success $PSCmdlet) { [pscustomobject] @{ LastBootUpTime = $global:Lab.Boot; LocalDateTime = $global:Lab.Boot.AddHours(1) } }
}
function Get-VM {
    [CmdletBinding()] param([string] $ComputerName)
    if (Test-Success $PSCmdlet) { $global:Lab.Case.guests.unclustered | Where-Object node -eq $ComputerName | ForEach-Object { [pscustomobject] @{ Name = $_.name; State = 'Running' } } }
}
function Get-ClusterNode { [CmdletBinding()] param() if (Test-Success $PSCmdlet) { $global:Lab.Nodes } }
function Get-ClusterGroup { [CmdletBinding()] param() if (Test-Success $PSCmdlet) { $global:Lab.Groups } }
function Get-ClusterResource {
    [CmdletBinding()] param()
    if (-not (Test-Success $PSCmdlet)) { return }
    $global:Lab.Groups | ForEach-Object { [pscustomobject] @{ Name = $_.Resource; ResourceType = $_.Type; OwnerNode = $_.OwnerNode } }
    if ($global:Lab.Case.storage -eq 'replica') { [pscustomobject] @{ Name = 'Replication'; ResourceType = 'Storage Replica' } }
}

function Suspend-ClusterNode {
    [CmdletBinding()] param([string] $Name, [switch] $Drain, [switch] $Wait)
    if (-not (Test-Success $PSCmdlet "drain $Name")) { return }
    $lab = $global:Lab
    $lab.Drained = Find-Node $Name
    $lab.Moved = @($lab.Groups | Where-Object OwnerNode -eq $Name)
    $lab.Drained.State, $lab.Drained.DrainStatus = 'Paused', ($lab.Case.drainStatus ?? 'Completed')
    foreach ($group in $lab.Groups | Where-Object OwnerNode -eq $Name) {
        if ($group.Type -eq 'SQL Server Availability Group') { $lab.Log.Add('PRIMARY DRAINED') }
        if ($group.Name -in $lab.Case.stuck) { $lab.Drained.DrainStatus = 'Failed' } else { $group.OwnerNode = Find-Other $Name }
        if ($group.Priority -lt 2000) { Suspend-Guest $group.Name }
        if ($lab.Case.roleFails) { $group.State = 'Failed' }
    }
    if ($lab.Groups | Where-Object OwnerNode -eq $Name) { throw 'The drain has failed.' }
}
function Resume-ClusterNode {
    [CmdletBinding()] param([string] $Name, [ValidateSet('NoFailback', 'Immediate', 'Policy')] [string] $Failback)
    if ((Find-Node $Name).State -ne 'Paused') { throw "$Name is not paused." }
    if (Test-Success $PSCmdlet "resume $Name $Failback") { (Find-Node $Name).State = 'Up' }
    if (-not $global:Lab.Case.guests -or $Failback -ne 'Immediate') { return }
    foreach ($group in $global:Lab.Moved) {
        $group.OwnerNode = $Name
        if ($group.Priority -lt 2000) { Suspend-Guest $group.Name }
    }
}
function Stop-ClusterNode { [CmdletBinding()] param([string] $Name) if (Test-Success $PSCmdlet "stop $Name") { (Find-Node $Name).State = 'Down' } }
function Start-ClusterNode { [CmdletBinding()] param([string] $Name) if (Test-Success $PSCmdlet "start $Name") { (Find-Node $Name).State = 'Up' } }
function Stop-ClusterGroup {
    [CmdletBinding()] param([string] $Name)
    if (Test-Success $PSCmdlet "offline $Name") { ($global:Lab.Groups | Where-Object Name -eq $Name).State = 'Offline' }
}
function Start-ClusterGroup {
    [CmdletBinding()] param([string] $Name)
    if (Test-Success $PSCmdlet "online $Name") { ($global:Lab.Groups | Where-Object Name -eq $Name).State = 'Online' }
}
function Move-ClusterVirtualMachineRole {
    [CmdletBinding()] param([string] $Name, [string] $Node)
    if (Test-Success $PSCmdlet "move $Name to $Node") { ($global:Lab.Groups | Where-Object Name -eq $Name).OwnerNode = $Node }
}

function Get-VirtualDisk {
    [CmdletBinding()] param()
    if (-not (Test-Success $PSCmdlet) -or $global:Lab.Case.storage -ne 'pool') { return }
    # The volume is degraded before its repair starts, and healthy before the job ends.
    [pscustomobject] @{ FriendlyName = 'Volume'; HealthStatus = $global:Lab.Outdated -gt 1 ? 'Warning' : 'Healthy' }
}
function Get-StorageJob {
    [CmdletBinding()] param()
    if (Test-Success $PSCmdlet) { [pscustomobject] @{ Name = 'Repair'; JobState = $global:Lab.Outdated -eq 1 ? 'Running' : 'Completed' } }
}
function Get-StorageScaleUnit { [CmdletBinding()] param() $global:Lab.Nodes | ForEach-Object { [pscustomobject] @{ FriendlyName = $_.Name } } }
function Get-StorageFaultDomain { [CmdletBinding()] param([ValidateSet('StorageScaleUnit')] [string] $Type) Get-StorageScaleUnit }
function Enable-StorageMaintenanceMode {
    [CmdletBinding()] param([Parameter(ValueFromPipeline)] $InputObject)
    [void] (Test-Success $PSCmdlet "drives of $($InputObject.FriendlyName) off")
}
function Disable-StorageMaintenanceMode {
    [CmdletBinding()] param([Parameter(ValueFromPipeline)] $InputObject)
    $global:Lab.Log.Add("drives of $($InputObject.FriendlyName) on")
}
function Get-SRGroup {
    [CmdletBinding()] param()
    if (-not (Test-Success $PSCmdlet) -or $global:Lab.Case.storage -ne 'replica') { return }
    foreach ($isPrimary in $true, $false) {
        $status = $global:Lab.Outdated ? 'LogRecordCopyToDestination' : 'ContinuouslyReplicating'
        [pscustomobject] @{ Name = "Group $isPrimary"; IsPrimary = $isPrimary; Replicas = @('Volume'); ReplicationStatus = $status }
    }
}
Export-ModuleMember -Function Start-*, Stop-*, Get-*, Read-Host, Write-Host, *-Cluster*, *-StorageMaintenanceMode
