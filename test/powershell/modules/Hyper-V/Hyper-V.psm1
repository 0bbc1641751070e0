# The virtual machines of the lab. Each node only knows its own.

function Get-VM {
    param([string[]] $ComputerName = $env:COMPUTERNAME, [Parameter(ValueFromPipeline)] $ClusterObject, [string] $Id)
    if ($MyInvocation.ExpectingInput -and -not $ClusterObject) { return }
    if ($ClusterObject) { return $global:Lab.Machines | Where-Object { $_.Id -eq $ClusterObject.Parameters['VmId'] } }
    foreach ($name in $ComputerName) { if ($global:Lab.Down -contains $name) { throw "$name does not answer." } }
    # A host only knows a clustered virtual machine while its configuration is online.
    $unknown = @($global:Lab.Resources | Where-Object { $_.ResourceType -eq 'Virtual Machine Configuration' -and $_.State -eq 'Offline' } | ForEach-Object { $_.Parameters['VmId'] })
    $global:Lab.Machines | Where-Object { $ComputerName -contains $_.ComputerName -and $unknown -notcontains $_.Id -and $Id -in '', $_.Id }
}
function Set-VM {
    param(
        [Parameter(ValueFromPipeline)] $VM, [long] $ProcessorCount, [switch] $DynamicMemory, [switch] $StaticMemory,
        [long] $MemoryStartupBytes, [long] $MemoryMinimumBytes, [long] $MemoryMaximumBytes, [int] $AutomaticCriticalErrorActionTimeout
    )
    if ($DynamicMemory) { $VM.DynamicMemoryEnabled = $true }
    if ($StaticMemory) { $VM.DynamicMemoryEnabled = $false }
    if ($AutomaticCriticalErrorActionTimeout) { $VM.AutomaticCriticalErrorActionTimeout = $AutomaticCriticalErrorActionTimeout }
    if ($ProcessorCount) { $VM.ProcessorCount = $ProcessorCount }
    if ($MemoryStartupBytes) { $VM.MemoryStartup = $MemoryStartupBytes }
    if ($MemoryMinimumBytes) { $VM.MemoryMinimum = $MemoryMinimumBytes }
    if ($MemoryMaximumBytes) { $VM.MemoryMaximum = $MemoryMaximumBytes }
}
function Remove-VM {
    [CmdletBinding()]
    param([Parameter(ValueFromPipeline)] $VM, [switch] $Force)
    process { $global:Lab.Machines = @($global:Lab.Machines | Where-Object { $_.Id -ne $VM.Id }) }
}
function Rename-VM { param([Parameter(ValueFromPipeline)] $VM, [string] $NewName) $VM.Name = $NewName }
function New-VM {
    param(
        [string] $ComputerName, [string] $Name, [string] $Path, [switch] $NoVHD, [string] $VHDPath, [long] $MemoryStartupBytes,
        [int] $Generation, [string] $SwitchName
    )
    $vm = [pscustomobject] @{
        Name = $Name; Id = [string] [guid]::NewGuid(); ComputerName = $ComputerName; State = 'Off'; IsClustered = $false; Generation = $Generation
        ProcessorCount = 1; MemoryStartup = $MemoryStartupBytes; DynamicMemoryEnabled = $false; MemoryMinimum = $null; MemoryMaximum = $null
        ConfigurationLocation = "$Path\$Name"; AutomaticStopAction = 'Save'; AutomaticCriticalErrorActionTimeout = 30
        CompatibilityForMigrationEnabled = $false; ClusterMonitored = $true; Switches = @($SwitchName | Where-Object { $_ }); HardDrives = @()
    }
    if ($VHDPath) { Add-VMHardDiskDrive -VM $vm -Path $VHDPath }
    $global:Lab.Machines += $vm
    $vm
}
function Get-VMProcessor {
    param([Parameter(ValueFromPipeline)] $VM)
    process { [pscustomobject] @{ VMId = $VM.Id; CompatibilityForMigrationEnabled = $VM.CompatibilityForMigrationEnabled } }
}
function Set-VMProcessor {
    param([Parameter(ValueFromPipeline)] $VM, [bool] $CompatibilityForMigrationEnabled)
    $VM.CompatibilityForMigrationEnabled = $CompatibilityForMigrationEnabled
}
function Get-VMHost { if ($global:Lab.LacksHyperV) { throw 'Hyper-V is not installed.' } else { $global:Lab.Hosts[$env:COMPUTERNAME] } }
function Get-VMSwitch {
    param([string] $ComputerName = $env:COMPUTERNAME)
    $names = @($global:Lab.Hosts[$ComputerName].Switches)
    foreach ($name in $names) {
        # The first switch has an embedded team: see the module NetAdapter.
        [pscustomobject] @{ Name = $name; SwitchType = 'External'; NetAdapterInterfaceDescriptions = @(if ($name -ceq $names[0]) { 'Card NIC1', 'Card NIC2' }) }
    }
}
function New-VMSwitch {
    param([string] $ComputerName, [string] $Name, [string] $NetAdapterName)
    if (-not $NetAdapterName) { throw 'A virtual switch needs a network adapter.' }
    $global:Lab.Hosts[$ComputerName].Switches += $Name
}
function Get-VMHardDiskDrive { param([Parameter(ValueFromPipeline)] $VM) $VM.HardDrives }
function Add-VMHardDiskDrive {
    param(
        [Parameter(ValueFromPipeline)] $VM, [string] $Path, [Nullable[uint32]] $DiskNumber,
        [ValidateSet('IDE', 'SCSI')] [string] $ControllerType, [switch] $SupportPersistentReservations
    )
    if ($MyInvocation.ExpectingInput -and $global:Lab.FailOnce) {
        $global:Lab.FailOnce = $false
        throw 'The lab fails once.'
    }
    $drive = [pscustomobject] @{
        Path = $Path; DiskNumber = $DiskNumber; ControllerType = 'SCSI'; SupportPersistentReservations = [bool] $SupportPersistentReservations
    }
    if ($Path) {
        [void] (Get-VHD -Path $Path)
        # Only running virtual machines lock their disks.
        $all = @($global:Lab.Machines | Where-Object { $_.State -ne 'Off' } | ForEach-Object { $_.HardDrives } | Where-Object { $_.Path -eq $Path }) + $drive
        if ($all.Count -gt 1 -and ($all | Where-Object { -not $_.SupportPersistentReservations })) { throw "Another virtual machine has opened $Path." }
    } else {
        $disk = Get-Disk | Where-Object { $_.Number -eq $DiskNumber }
        if (-not $disk) { throw "There is no disk $DiskNumber." }
        $resource = Get-ClusterResource | Where-Object { $_.Disk.UniqueId -eq $disk.UniqueId }
        if ($resource.State -ne 'Offline') { throw "Disk $DiskNumber is online." }
        $drive.Path = "Disk $DiskNumber"
    }
    $VM.HardDrives += $drive
}
function Move-VMStorage {
    param([Parameter(ValueFromPipeline)] $VM, [hashtable[]] $VHDs)
    foreach ($one in $VHDs) {
        $vhd = Get-VHD -Path $one.SourceFilePath
        $vhd.Path = $one.DestinationFilePath
        $global:Lab.Vhds.Remove($one.SourceFilePath)
        $global:Lab.Vhds[$vhd.Path] = $vhd
        $VM.HardDrives | Where-Object { $_.Path -eq $one.SourceFilePath } | ForEach-Object { $_.Path = $vhd.Path }
    }
}
function Get-VMNetworkAdapter {
    param([Parameter(ValueFromPipeline)] $VM, [switch] $ManagementOS)
    if ($ManagementOS) { return [pscustomobject] @{ SwitchName = @($global:Lab.Hosts[$env:COMPUTERNAME].Switches)[0]; DeviceId = '{vEthernet}' } }
    $VM.Switches | ForEach-Object { [pscustomobject] @{ Name = 'Network Adapter'; SwitchName = $_; ClusterMonitored = $VM.ClusterMonitored; VM = $VM } }
}
function Set-VMNetworkAdapter {
    param([Parameter(ValueFromPipeline)] $VMNetworkAdapter, [bool] $NotMonitoredInCluster)
    process { $VMNetworkAdapter.VM.ClusterMonitored = -not $NotMonitoredInCluster }
}
function Add-VMNetworkAdapter {
    param([Parameter(ValueFromPipeline)] $VM, [string] $SwitchName)
    $VM.Switches += $SwitchName
}
function Connect-VMNetworkAdapter {
    param([Parameter(ValueFromPipeline)] $VMNetworkAdapter, [string] $SwitchName)
    $vm = $VMNetworkAdapter.VM
    $vm.Switches = @($vm.Switches | ForEach-Object { if ($_ -eq $VMNetworkAdapter.SwitchName) { $SwitchName } else { $_ } })
}
function Get-VMDvdDrive { param($VM) }
function Get-VHD {
    [CmdletBinding()]
    param([string] $Path, [string] $ComputerName)
    $vhd = $global:Lab.Vhds[$Path]
    if (-not $vhd -and $ErrorActionPreference -ne 'SilentlyContinue') { throw "The file $Path does not exist." }
    $vhd
}
function New-VHD {
    param([string] $Path, [string] $ComputerName, [long] $SizeBytes, [switch] $Fixed, [switch] $Dynamic, [switch] $Differencing, [string] $ParentPath)
    if ($global:Lab.Vhds[$Path]) { throw "The file $Path exists already." }
    $type = if ($Fixed) { 'Fixed' } elseif ($Differencing) { 'Differencing' } else { 'Dynamic' }
    $global:Lab.Vhds[$Path] = [pscustomobject] @{ Path = $Path; VhdFormat = 'VHDX'; VhdType = $type; Size = $SizeBytes; ParentPath = $ParentPath }
}
function Resize-VHD { param([string] $Path, [string] $ComputerName, [long] $SizeBytes) (Get-VHD -Path $Path).Size = $SizeBytes }
Export-ModuleMember -Function *-V*
