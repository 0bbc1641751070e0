# A running cluster and its administrator, for checklists. $global:Lab has the state, and a log of the answers and the changes.
# Time passes in Start-Sleep: a node starts, and its data is brought up to date, after some calls of it.

function Start-Lab($Case) {
    $global:Lab = @{
        Case = $Case; Log = [Collections.Generic.List[string]]::new(); Answers = [Collections.Queue] @($Case.answers); Sleeps = 0; Starting = 0; Boot = [datetime] '2020-01-01'; Outdated = $Case.outdated
        Nodes = @($Case.nodes | ForEach-Object { [pscustomobject] @{ Name = $_; State = $Case.states.$_ ?? 'Up'; DrainStatus = 'NotInitiated'; IsOff = $false; HasService = $true; Startup = 'Automatic'; Next = 'Up' } })
        Groups = @($Case.groups | ForEach-Object { [pscustomobject] @{ Name = $_.name; OwnerNode = $_.owner; State = 'Online'; Resource = $_.resource; Type = $_.type; Priority = $_.priority; IsCoreGroup = $_.name -eq 'Cluster Group' } })
        GuestRoles = $Case.guests.roles; StoppedNlb = @()
        Machines = @($Case.machines | Where-Object { $_ } | ForEach-Object { [pscustomobject] @{ Name = $_.name; Role = $_.role; Node = $_.node; State = 'Running' } })
        Volumes = @($Case.volumes | Where-Object { $_ } | ForEach-Object { [pscustomobject] @{ Name = $_.name; OwnerNode = $_.owner; State = 'Online'; Path = $_.path; Mode = $_.mode } })
        Witness = $Case.witness ?? 'Online'; PoolStarting = 0; IsStopped = $false; Fails = $Case.fails
    }
    $env:COMPUTERNAME = $Case.computer ?? $Case.nodes[0]
    foreach ($node in $global:Lab.Nodes) {
        $node | Add-Member ScriptProperty NodeWeight { 1 } { $global:Lab.Log.Add("vote of $($this.Name) $($args[0])") }
    }
}

# A command only reaches the cluster on the node that it names, or on which it runs.
function Assert-Reachable([string] $Name) {
    $lab = $global:Lab
    if (-not $lab.Case.computer) { return }
    $node = Find-Node ($Name ? $Name : $env:COMPUTERNAME)
    if (-not $node -or $node.State -eq 'Down' -or $lab.IsStopped) { throw 'The cluster service does not run there.' }
}

# The administrator turns on the nodes that are off. After a stop of the cluster, only the startup type lets it run again.
function Start-Power {
    $lab = $global:Lab
    foreach ($node in $lab.Nodes | Where-Object IsOff) {
        $node.IsOff = $false
        $node.HasService = $node.Startup -eq 'Automatic'
        if ($node.HasService) { $node.State, $lab.IsStopped = $node.Next, $false }
    }
    if ($lab.Case.storage -and -not $lab.IsStopped) { $lab.Outdated = 6 }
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
    if ($Text -match '(?m)^(?:Move (\S+) to (\w+) in \w+,|Fail (\S+) over to (\w+) in SQL Server)') {
        $name, $to = "$($Matches[1])$($Matches[3])", "$($Matches[2])$($Matches[4])"
        $lab.GuestRoles | Where-Object name -eq $name | ForEach-Object { $_.owner = $to; $lab.Log.Add("$name to $to") }
    }
    elseif ($Text -match '# On (\w+):\s+nlb.exe drainstop') { $lab.StoppedNlb += $Matches[1]; $lab.Log.Add("NLB off in $($Matches[1])") }
    elseif ($Text -match '# On (\w+):\s+nlb.exe start') { $lab.StoppedNlb = @($lab.StoppedNlb -ne $Matches[1]); $lab.Log.Add("NLB on in $($Matches[1])") }
}

# Logs a change, unless the case lets its cmdlet fail. Like the real ones, it then writes an error that ends nothing by itself.
function Test-Success($Cmdlet, [string] $Entry) {
    if ($global:Lab.Fails -eq $Cmdlet.MyInvocation.MyCommand.Name) {
        $Cmdlet.WriteError([Management.Automation.ErrorRecord]::new([Exception] 'The cmdlet fails.', 'Lab', 'NotSpecified', $null))
        return $false
    }
    $bound = $Cmdlet.MyInvocation.BoundParameters
    # An object knows its cluster. No document says what happens if -Cluster is given too.
    if ($bound.InputObject -and $bound.Cluster) { throw '-Cluster is given with an object.' }
    if ($Cmdlet.MyInvocation.MyCommand.Parameters.ContainsKey('Cluster') -and -not $bound.InputObject) { Assert-Reachable $bound.Cluster }
    if ($Cmdlet.MyInvocation.MyCommand.Parameters.ContainsKey('CimSession')) { Assert-Reachable $bound.CimSession }
    if ($Entry) { $global:Lab.Log.Add($Entry) }
    $true
}

function Start-Sleep([int] $Seconds) {
    $lab = $global:Lab
    if (++$lab.Sleeps -gt 100) { throw 'It waits without end.' }
    if ($lab.Starting -and --$lab.Starting -eq 0) { $lab.Restarted.State = 'Paused' }
    if ($lab.PoolStarting -and --$lab.PoolStarting -eq 0) { $lab.Log.Add('pool healthy') }
    # Storage Replica also catches up while a node is paused.
    $repairing = $lab.Case.computer -and $lab.Case.storage -eq 'replica' ? @('Up', 'Paused') : @('Up')
    if ($lab.Outdated -and -not $lab.Case.neverRepaired -and -not ($lab.Nodes | Where-Object State -notin $repairing) -and --$lab.Outdated -eq 0) { $lab.Log.Add('up to date') }
}

# After the answers of the case, the administrator types the first word that is offered, and does what it says.
function Read-Host([string] $Prompt, [switch] $AsSecureString) {
    $lab = $global:Lab
    if ($AsSecureString) { $lab.Log.Add('key typed'); return ConvertTo-SecureString 'the-secret' -AsPlainText }
    if ($lab.Case.console) { return Microsoft.PowerShell.Utility\Read-Host $Prompt }
    $answer = if ($lab.Answers.Count) { $lab.Answers.Dequeue() } else { ($Prompt -split '[ ,]')[1] }
    if ($lab.Case.stopsAt -and $lab.Question -match $lab.Case.stopsAt -and -not $lab.HasStopped) { $answer, $lab.HasStopped = 'stop', $true }
    elseif ($lab.HasStopped -and $Prompt -match 'begin, resume') { $answer = $lab.Case.goesOnWith }
    $lab.Log.Add("'$answer'")
    if ($answer -eq 'on') { Start-Power }
    if ($answer -eq 'done' -and $lab.Question -match '(?s)Make the replica.*AVAILABILITY_MODE = (\w+)_COMMIT') { $lab.Log.Add($Matches[1].ToLower()) }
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
    if ($answer -eq 'done' -and $lab.Question -cmatch 'Run this in SQL Server on (.+):\s+ALTER AVAILABILITY GROUP \[(.+)\] FAILOVER;' -and -not $lab.Case.forgetsFailover) {
        $to = $Matches[1]
        $group = $lab.Groups | Where-Object Resource -eq $Matches[2].Replace(']]', ']')
        $group.OwnerNode = (Find-Node $to) ? $to : (Find-Other $group.OwnerNode)
        if ($lab.Case.computer) { $lab.Log.Add("primary on $($group.OwnerNode)") }
    }
    $lab.Question = ''
    $answer
}
# The question is all that was shown since the last answer.
function Write-Host([string] $Text) {
    $global:Lab.Question += "$Text`n"
    $global:Lab.Shown += "$Text`n"
}

# The older module of Hyper-V is on every current computer.
function Get-Module([string] $Name, [switch] $ListAvailable) { '2.0.0.0', '1.1' | ForEach-Object { [pscustomobject] @{ Version = [version] $_ } } }
function Import-Module([string] $Name, [version] $RequiredVersion, [switch] $Force) { $global:Lab.HyperVModule = $RequiredVersion }

function Get-Credential([string] $Message) { $global:Lab.Log.Add('password typed'); [pscredential]::new('user', (ConvertTo-SecureString 'the-secret' -AsPlainText)) }

function Get-Cluster {
    [CmdletBinding()] param([string] $Name)
    Assert-Reachable $Name
    [pscustomobject] @{ S2DEnabled = [int] ($global:Lab.Case.storage -eq 'pool') }
}
function Stop-Cluster {
    [CmdletBinding()] param([string] $Cluster, [switch] $Force)
    if (-not (Test-Success $PSCmdlet 'stop cluster')) { return }
    $global:Lab.IsStopped = $true
    $global:Lab.Nodes | ForEach-Object { $_.State = 'Down' }
}
function Start-Cluster {
    [CmdletBinding()] param([Parameter(Mandatory)] [string] $Name)
    if ($global:Lab.Nodes | Where-Object { $_.IsOff -or $_.Startup -ne 'Automatic' }) { throw 'A node cannot start its service.' }
    if (-not (Test-Success $PSCmdlet 'start cluster')) { return }
    $global:Lab.IsStopped = $false
    $global:Lab.Nodes | ForEach-Object { $_.State = 'Up' }
}
function Set-Service {
    [CmdletBinding()] param([string] $ComputerName, [ValidateSet('ClusSvc')] [string] $Name, [string] $StartupType)
    $node = Find-Node $ComputerName
    if ($node.IsOff) { throw "$ComputerName is off." }
    if (Test-Success $PSCmdlet "$StartupType $ComputerName") { $node.Startup = $StartupType }
}
function Get-Service {
    [CmdletBinding()] param([string] $ComputerName, [ValidateSet('ClusSvc')] [string] $Name)
    Find-Node $ComputerName
}
function Start-Service {
    [CmdletBinding()] param([Parameter(ValueFromPipeline)] $InputObject)
    if ($InputObject.Startup -eq 'Disabled') { throw 'The service is disabled.' }
    $InputObject.HasService = $true
    $global:Lab.PoolStarting = 7
}
function Get-ClusterQuorum {
    [CmdletBinding()] param([string] $Cluster)
    $state = $global:Lab.Witness
    if (Test-Success $PSCmdlet) { [pscustomobject] @{ QuorumResource = $state -eq 'none' ? $null : [pscustomobject] @{ Name = 'W'; State = $state } } }
}
function Get-ClusterParameter {
    [CmdletBinding()] param([string] $Cluster, [Parameter(Mandatory, ValueFromPipeline)] $InputObject, [string] $Name)
    if (Test-Success $PSCmdlet) { [pscustomobject] @{ Value = $global:Lab.Case.witnessName } }
}
function Set-ClusterQuorum {
    [CmdletBinding()] param([string] $Cluster, [Alias('NodeMajority')] [switch] $NoWitness, [Alias('NodeAndFileShareMajority')] [string] $FileShareWitness, [pscredential] $Credential, [switch] $CloudWitness, [string] $AccountName, [string] $AccessKey)
    if ($CloudWitness -and $AccessKey -ne 'the-secret') { throw 'The key is wrong.' }
    if (Test-Success $PSCmdlet ($NoWitness ? 'no witness' : "witness $FileShareWitness$AccountName")) { $global:Lab.Witness = $NoWitness ? 'none' : 'Online' }
}
function Get-CimInstance {
    [CmdletBinding()] param([string] $ClassName, [string] $ComputerName)
    if ((Find-Node $ComputerName).IsOff) { throw "$ComputerName is off." }
    if (Test-Success $PSCmdlet) { [pscustomobject] @{ Node = $ComputerName; LastBootUpTime = $global:Lab.Boot; LocalDateTime = $global:Lab.Boot.AddHours(1) } }
}
# The log says in capitals what a node takes with it.
function Stop-Computer {
    [CmdletBinding()] param([Parameter(Mandatory)] [string] $ComputerName, [switch] $Force)
    $lab = $global:Lab
    $node = Find-Node $ComputerName
    if (-not (Test-Success $PSCmdlet "shut down $($node.Name)")) { return }
    if (-not $lab.IsStopped) { $lab.Groups + $lab.Volumes | Where-Object { $_.OwnerNode -eq $node.Name -and $_.State -eq 'Online' } | ForEach-Object { $lab.Log.Add("$($_.Name) STOPS") } }
    if ($node.State -ne 'Down') { $node.Next = $node.State }
    $node.State, $node.IsOff = 'Down', $true
}
function Get-VM {
    [CmdletBinding()] param([string] $ComputerName)
    $lab = $global:Lab
    if (-not (Test-Success $PSCmdlet)) { return }
    if ((Find-Node $ComputerName).IsOff) { throw "$ComputerName is off." }
    if ($lab.Case.computer -and $lab.Case.version -like '2012*' -and $lab.HyperVModule -ne '1.1') { throw 'This module cannot manage that release.' }
    $lab.Case.guests.unclustered | Where-Object node -eq $ComputerName | ForEach-Object { [pscustomobject] @{ Name = $_.name; State = 'Running' } }
    $lab.Machines | Where-Object { ($_.Node ?? ($lab.Groups | Where-Object Name -eq $_.Role).OwnerNode) -eq $ComputerName }
}
function Stop-VM {
    [CmdletBinding()] param([Parameter(ValueFromPipeline)] $VM, [switch] $AsJob)
    process {
        if ($VM.Name -in $global:Lab.Case.locked) { return [pscustomobject] @{ State = 'Failed' } }
        if (Test-Success $PSCmdlet "guest $($VM.Name) off") { $VM.State = 'Off'; [pscustomobject] @{ State = 'Completed' } }
    }
}
function Start-VM {
    [CmdletBinding()] param([Parameter(ValueFromPipeline)] $VM)
    process {
        if ($VM.Node -and -not (Find-Node $VM.Node).HasService) { throw 'No virtual machine starts while the cluster service is stopped.' }
        if (Test-Success $PSCmdlet "guest $($VM.Name) on") { $VM.State = 'Running' }
    }
}
function Get-ClusterSharedVolume { [CmdletBinding()] param([string] $Cluster) if (Test-Success $PSCmdlet) { $global:Lab.Volumes } }
function Move-ClusterSharedVolume {
    [CmdletBinding()] param([string] $Cluster, [Parameter(ValueFromPipeline)] $InputObject, [string] $Name, [string] $Node)
    process {
        $volume = $InputObject ?? ($global:Lab.Volumes | Where-Object Name -eq $Name)
        $to = $Node ? $Node : (Find-Other $volume.OwnerNode)
        if ($volume.Mode -eq 'Asynchronous' -or ($volume.Mode -and $global:Lab.Outdated)) { $global:Lab.Log.Add('DATA LOST') }
        if (Test-Success $PSCmdlet "move $($volume.Name) to $to") { $volume.OwnerNode = $to }
    }
}
function Stop-ClusterResource {
    [CmdletBinding()] param([string] $Cluster, [Parameter(ValueFromPipeline)] $InputObject)
    process { if (Test-Success $PSCmdlet "offline $($InputObject.Name)") { $InputObject.State = 'Offline' } }
}
function Start-ClusterResource {
    [CmdletBinding()] param([string] $Cluster, [Parameter(ValueFromPipeline)] $InputObject)
    process {
        if ($global:Lab.PoolStarting) { throw 'The pool is not healthy yet.' }
        if (Test-Success $PSCmdlet "online $($InputObject.Name)") { $InputObject.State = 'Online' }
    }
}
function Get-ClusterNode { [CmdletBinding()] param([string] $Cluster) if (Test-Success $PSCmdlet) { $global:Lab.Nodes } }
function Get-ClusterGroup { [CmdletBinding()] param([string] $Cluster) if (Test-Success $PSCmdlet) { $global:Lab.Groups } }
function Get-ClusterResource {
    [CmdletBinding()] param([string] $Cluster)
    if (-not (Test-Success $PSCmdlet)) { return }
    $global:Lab.Groups | ForEach-Object { [pscustomobject] @{ Name = $_.Resource; ResourceType = $_.Type; OwnerNode = $_.OwnerNode; OwnerGroup = $_.Name; State = $_.State } }
    if ($global:Lab.Case.storage -eq 'replica') { [pscustomobject] @{ Name = 'Replication'; ResourceType = 'Storage Replica' } }
}

function Suspend-ClusterNode {
    [CmdletBinding()] param([string] $Cluster, [string] $Name, [switch] $Drain, [switch] $Wait)
    if ($Drain -and (Find-Node $Name).State -ne 'Up') { throw 'No document says that a paused node can be drained.' }
    if (-not (Test-Success $PSCmdlet "$($Drain ? 'drain' : 'pause') $Name")) { return }
    $lab = $global:Lab
    if (-not $Drain) { (Find-Node $Name).State = 'Paused'; return }
    $lab.Volumes | Where-Object OwnerNode -eq $Name | ForEach-Object { $_.OwnerNode = Find-Other $Name }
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
    [CmdletBinding()] param([string] $Cluster, [string] $Name, [ValidateSet('NoFailback', 'Immediate', 'Policy')] [string] $Failback)
    if ((Find-Node $Name).State -ne 'Paused') { throw "$Name is not paused." }
    if (Test-Success $PSCmdlet "resume $Name $Failback".Trim()) { (Find-Node $Name).State = 'Up' }
    if (-not $global:Lab.Case.guests -or $Failback -ne 'Immediate') { return }
    foreach ($group in $global:Lab.Moved) {
        $group.OwnerNode = $Name
        if ($group.Priority -lt 2000) { Suspend-Guest $group.Name }
    }
}
function Stop-ClusterNode {
    [CmdletBinding()] param([string] $Cluster, [string] $Name)
    if (-not (Test-Success $PSCmdlet "stop $Name")) { return }
    $node = Find-Node $Name
    $node.Next, $node.State = $node.State, 'Down'
    $global:Lab.Volumes + $global:Lab.Groups | Where-Object OwnerNode -eq $Name | ForEach-Object { $_.OwnerNode = Find-Other $Name }
}
function Start-ClusterNode { [CmdletBinding()] param([string] $Cluster, [string] $Name) if (Test-Success $PSCmdlet "start $Name") { (Find-Node $Name).State = 'Up' } }
function Stop-ClusterGroup {
    [CmdletBinding()] param([string] $Cluster, [string] $Name)
    if (Test-Success $PSCmdlet "offline $Name") { ($global:Lab.Groups | Where-Object Name -eq $Name).State = 'Offline' }
}
function Start-ClusterGroup {
    [CmdletBinding()] param([string] $Cluster, [string] $Name)
    if (-not (Test-Success $PSCmdlet "online $Name")) { return }
    ($global:Lab.Groups | Where-Object Name -eq $Name).State = 'Online'
    $global:Lab.Machines | Where-Object Role -eq $Name | ForEach-Object { $_.State = 'Running' }
}
function Move-ClusterVirtualMachineRole {
    [CmdletBinding()] param([string] $Cluster, [string] $Name, [string] $Node, [ValidateSet('Live', 'Quick')] [string] $MigrationType)
    if (Test-Success $PSCmdlet "$($MigrationType -eq 'Quick' ? 'quick ' : '')move $Name to $Node") { ($global:Lab.Groups | Where-Object Name -eq $Name).OwnerNode = $Node }
}
function Move-ClusterGroup {
    [CmdletBinding()] param([string] $Cluster, [Parameter(ValueFromPipeline)] $InputObject, [string] $Name, [string] $Node)
    process {
        $group = $InputObject ?? ($global:Lab.Groups | Where-Object Name -eq $Name)
        $to = $Node ? $Node : (Find-Other $group.OwnerNode)
        if (Test-Success $PSCmdlet "move group $($group.Name) to $to") { $group.OwnerNode = $to }
    }
}

function Get-VirtualDisk {
    [CmdletBinding()] param([string] $CimSession)
    if (-not (Test-Success $PSCmdlet) -or $global:Lab.Case.storage -ne 'pool') { return }
    # The volume is degraded before its repair starts, and healthy before the job ends.
    [pscustomobject] @{ FriendlyName = 'Volume'; HealthStatus = $global:Lab.Outdated -gt 1 ? 'Warning' : 'Healthy' }
}
function Get-StoragePool {
    [CmdletBinding()] param([string] $CimSession)
    if (Test-Success $PSCmdlet) { [pscustomobject] @{ FriendlyName = 'Pool'; IsPrimordial = $false; HealthStatus = $global:Lab.PoolStarting ? 'Warning' : 'Healthy' } }
}
function Get-StorageJob {
    [CmdletBinding()] param([string] $CimSession)
    if (Test-Success $PSCmdlet) { [pscustomobject] @{ Name = 'Repair'; JobState = $global:Lab.Outdated -eq 1 ? 'Running' : 'Completed' } }
}
function Get-StorageScaleUnit { [CmdletBinding()] param([string] $CimSession) $global:Lab.Nodes | ForEach-Object { [pscustomobject] @{ FriendlyName = $_.Name } } }
function Get-StorageFaultDomain { [CmdletBinding()] param([string] $CimSession, [ValidateSet('StorageScaleUnit')] [string] $Type) Get-StorageScaleUnit }
function Enable-StorageMaintenanceMode {
    [CmdletBinding()] param([Parameter(ValueFromPipeline)] $InputObject, [string] $CimSession)
    [void] (Test-Success $PSCmdlet "drives of $($InputObject.FriendlyName) off")
}
function Disable-StorageMaintenanceMode {
    [CmdletBinding()] param([Parameter(ValueFromPipeline)] $InputObject, [string] $CimSession)
    [void] (Test-Success $PSCmdlet "drives of $($InputObject.FriendlyName) on")
}
function Get-SRGroup {
    [CmdletBinding()] param([string] $CimSession)
    if (-not (Test-Success $PSCmdlet) -or $global:Lab.Case.storage -ne 'replica') { return }
    $volumes = $global:Lab.Volumes ? $global:Lab.Volumes : @{ Name = 'Group' }
    foreach ($volume in $volumes) {
        $current = $volume.Mode -eq 'Asynchronous' ? 'ContinuouslyReplicating_InRPO' : 'ContinuouslyReplicating'
        foreach ($isPrimary in $true, $false) {
            $status = $global:Lab.Outdated ? 'LogRecordCopyToDestination' : $current
            [pscustomobject] @{ Name = "$($volume.Name) $isPrimary"; IsPrimary = $isPrimary; Replicas = @([pscustomobject] @{ DataVolume = "$($volume.Path)\" }); ReplicationStatus = $status; ReplicationMode = $volume.Mode }
        }
    }
}
function Get-SRPartnership {
    [CmdletBinding()] param([string] $CimSession)
    if (Test-Success $PSCmdlet) { $global:Lab.Volumes | ForEach-Object { [pscustomobject] @{ SourceComputerName = 'C'; SourceRGName = "$($_.Name) True"; DestinationComputerName = 'C'; DestinationRGName = "$($_.Name) False" } } }
}
function Set-SRPartnership {
    [CmdletBinding()] param([string] $SourceComputerName, [string] $SourceRGName, [string] $DestinationComputerName, [string] $DestinationRGName, [string] $ReplicationMode)
    $volume = $global:Lab.Volumes | Where-Object { "$($_.Name) True" -eq $SourceRGName }
    if (-not (Test-Success $PSCmdlet "$($volume.Name) $($ReplicationMode.ToLower())")) { return }
    $volume.Mode = $ReplicationMode
    if ($ReplicationMode -eq 'Synchronous') { $global:Lab.Outdated = 3 }
}
Export-ModuleMember -Function Start-*, Stop-*, Get-*, Set-*, Read-Host, Write-Host, Import-Module, *-Cluster*, *-StorageMaintenanceMode
