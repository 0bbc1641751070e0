/** The PowerShell functions with which build scripts create disks and volumes. */

/** `availableDisks`: the command that returns the disks which can be added to the cluster. */
export const diskFunctions = (availableDisks: string): string =>
  String.raw`
# Returns those disks of a node that a resource of the cluster is for.
function Select-Disk($Resource, $All) {
    $ids = @($Resource | Get-ClusterParameter | Where-Object { 'DiskIdGuid', 'DiskSignature' -contains $_.Name -and $_.Value } | ForEach-Object {
        # The cluster has the signature of an MBR disk as a hexadecimal text, Get-Disk as a number.
        if ("$($_.Value)" -like '0x*') { [string] [Convert]::ToUInt32($_.Value, 16) } else { [string] $_.Value }
    } | Where-Object { $_ -ne '0' })
    $All | Where-Object { $ids -contains $(if ($_.Guid) { $_.Guid } else { $_.Signature }) }
}

# New-Volume adds a volume to the cluster as 'Cluster Virtual Disk (NAME)', in the language of the server.
function Find-Volume([string] $Name) {
    $found = @(Get-ClusterResource | Where-Object { [string] $_.ResourceType -eq 'Physical Disk' }) + @(Get-ClusterSharedVolume) |
        Where-Object { $_.Name.EndsWith(" ($Name)", 'OrdinalIgnoreCase') } | Sort-Object Name -Unique
    if (@($found).Count -gt 1) { throw "$($found.Name -join ' and ') could each be the volume $Name. Rename the right one to its name in the design" }
    $found
}

# Stops unless the volumes of Storage Spaces Direct exist. It lists the commands for the pool and for them, and runs none.
function Confirm-Volume([string[]] $Pool, $Volumes) {
    $open = @($Volumes.Keys | Where-Object {
        $isPlan -or -not ((Find Resource $_) -or (Find-Volume ($_ -replace '^Cluster Virtual Disk \((.+)\)$', '$1')))
    })
    if ($open.Count -eq 0) { return }
    Write-Host 'Run these commands one at a time, then this script again.'
    if ($isPlan -or -not (Get-Cluster).S2DEnabled) { Write-Host '  Enable-ClusterStorageSpacesDirect' }
    foreach ($command in $Pool) { Write-Host "  $command" }
    foreach ($name in $open) { Write-Host "  $($Volumes[$name])" }
    Stop-Run 'Volumes of Storage Spaces Direct are missing'
}

# Gives the disk of a volume its name in the design.
function Set-VolumeName([string] $Name, [string] $Volume = $Name) {
    Step "Name volume $Volume $Name" { Find Resource $Name } { (Find-Volume $Volume).Name = $Name }
}

# Adds the disk that -Disk has for a name to the cluster, under that name.
function Add-Disk([string] $Name) {
    $id = $Disk[$Name]
    Step "Add disk $Name$(if ($id) { ", UniqueId $id" })" { Find Resource $Name } {
        # Without a disk, Get-ClusterAvailableDisk would return all that are free.
        $chosen = Get-Disk | Where-Object { $_.UniqueId -eq $id } | Select-Object -First 1
        $free = if ($chosen) { $chosen | ${availableDisks} }
        if (-not $free) { throw "the disk $id cannot be added to the cluster" }
        $added = $free | Add-ClusterDisk
        $added.Name = $Name
    }
}

# Makes a disk a Cluster Shared Volume, with the given folder if there is one. Before: commands that prepare the disk.
function Add-SharedVolume([string] $Name, [string] $Folder, [scriptblock] $Before) {
    $current = { @((Find SharedVolume $Name).SharedVolumeInfo)[0].FriendlyVolumeName }
    $rename = { if ($Folder -and (& $current) -ne $Folder) { Rename-Item -LiteralPath (& $current) -NewName ($Folder -split '\\')[-1] } }
    $test = { (& $current) -and (-not $Folder -or (& $current) -eq $Folder) }
    $old = try { & $current } catch { }
    if (-not $old) {
        Step "Make disk $Name a Cluster Shared Volume$(if ($Folder) { ", $Folder" })" $test {
            if ($Before) { & $Before }
            Find Resource $Name | Add-ClusterSharedVolume
            & $rename
        }
    } elseif ($Folder -and $old -ne $Folder -and (Get-ChildItem -LiteralPath $old | Select-Object -First 1)) {
        Write-Note "the folder $old is not renamed to $Folder, because it has files. Correct the design: until then, no virtual machines are created"
        $script:CreateMachines = $false
    } else {
        Step "Rename the folder $old to $Folder" $test $rename
    }
}

# Moves a disk that is in no group yet to a node, because only its owner has the drive. All such disks move together.
function Move-FreeDisk([string] $Name, [string] $Node) {
    $group = (Find Resource $Name).OwnerGroup
    if ([string] $group.GroupType -eq 'AvailableStorage') { Move-Group $group $Node }
}

# Brings a disk online on one of the nodes that have it.
function Start-Disk([string] $Name, [string[]] $Nodes) {
    if ($Nodes -notcontains [string] (Find Resource $Name).OwnerGroup.OwnerNode) { Move-FreeDisk $Name $Nodes[0] }
    Find Resource $Name | Start-ClusterResource
}

# Returns the number of a physical disk on a node, after taking it offline: Hyper-V only accepts offline disks.
function Get-DiskNumber([string] $Name, [string] $Node) {
    $resource = Find Resource $Name
    if ([string] $resource.OwnerGroup.GroupType -ne 'AvailableStorage') { throw "the disk $Name belongs to group $($resource.OwnerGroup)" }
    $resource | Stop-ClusterResource | Out-Null
    $found = Select-Disk $resource (Get-Disk -CimSession $Node)
    if (-not $found) { throw "node $Node does not have the disk $Name" }
    $found.Number
}
`.trim();
