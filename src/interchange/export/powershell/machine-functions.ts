/** The functions of build scripts for virtual machines. */
export const machineFunctions = String.raw`
# Nodes that do not say which virtual machines they have.
$silent = @{}

# Returns the virtual machines of all nodes: one that was added later can have some, too.
function Get-Machine {
    foreach ($node in $(try { (Get-ClusterNode).Name } catch { $nodes })) {
        try { Get-VM -ComputerName $node } catch { $silent[$node] = $true }
    }
}

# Virtual machines by name, and those that have a virtual hard disk by its path.
$machines = @{}
$holders = @{}
function Read-Machine {
    foreach ($machine in Get-Machine) {
        $machines[$machine.Name] = @($machines[$machine.Name] | Where-Object { $_ }) + $machine
        foreach ($drive in @($machine | Get-VMHardDiskDrive)) {
            # A checkpoint adds a file such as os_41B1.avhdx to the disk os.vhdx.
            if ($drive.Path) { $holders[($drive.Path -replace '_[^_\\]*\.a(vhdx?)$', '.$1')] = $machine }
        }
    }
}

function Find-Machine([string] $Name) { Get-Machine | Where-Object { $_.Name -eq $Name } }

# Returns the resource of a virtual machine and that of its configuration.
function Find-MachineResource([guid] $Id) {
    Get-ClusterGroup -VMId $Id | Get-ClusterResource |
        Where-Object { [string] $_.ResourceType -like 'Virtual Machine*' -and (($_ | Get-ClusterParameter | Where-Object { $_.Name -eq 'VmId' }).Value -as [guid]) -eq $Id }
}

# Why a virtual machine that was not found must not be created: it can exist under another name, and two with the same disks destroy their data.
function Find-Obstacle([string] $Name, [string] $Group, [string[]] $Files) {
    foreach ($file in $Files) {
        $other = $holders[$file]
        if ($other) { return "was not found, but $($other.Name) on $($other.ComputerName) has its disk $file. Rename that virtual machine, or correct the design" }
    }
    if ($silent.Count -gt 0) { return "was not found, but $(($silent.Keys | Sort-Object) -join ', ') did not answer. Start these nodes" }
    $resources = try { Get-ClusterResource | Where-Object { [string] $_.ResourceType -eq 'Virtual Machine' } } catch { }
    foreach ($resource in $resources) {
        if ([string] $resource.OwnerGroup -ne $Group -and $resource.Name -ne "Virtual Machine $Name") { continue }
        $id = [guid] ($resource | Get-ClusterParameter -Name VmId).Value
        $other = $machines.Values | ForEach-Object { $_ } | Where-Object { [guid] $_.Id -eq $id } | Select-Object -First 1
        if (-not $other) { return "is not on any node, but the cluster has $resource in group $($resource.OwnerGroup). Start the configuration of that virtual machine" }
        if ($designed -notcontains $other.Name) { return "was not found, but group $($resource.OwnerGroup) has $($other.Name). Rename that virtual machine, or correct the design" }
    }
    if (-not $CreateMachines) { 'does not exist. Create it, or add -CreateMachines' }
}

# Creates a virtual machine that does not exist, with -CreateMachines. Files: disks that no other one may have.
function New-Machine([string] $Name, [string] $Group, [string[]] $Files, [scriptblock] $Create) {
    if ($machines[$Name]) { return }
    $obstacle = Find-Obstacle $Name $Group $Files
    if ($obstacle) {
        Write-Note "virtual machine $Name $obstacle, then run the script again"
        return
    }
    Step "Create virtual machine $Name" { Find-Machine $Name } {
        # Someone else can have created it while the script asked.
        if (Find-Machine $Name) { return }
        if ($silent.Count -gt 0) { throw "$($silent.Keys -join ', ') did not answer" }
        $isComplete = $false
        try {
            & $Create
            $isComplete = $true
        } finally {
            # The next run would take an incomplete virtual machine for a complete one. Its disks stay.
            if (-not $isComplete) { Find-Machine $Name | Remove-VM -Force -ErrorAction Continue }
        }
    }
    # With -WhatIf, the steps that follow are listed as if it existed.
    $machines[$Name] = if ($WhatIfPreference) { @{ Id = [guid]::Empty } } else { @(Find-Machine $Name) }
}

# Adds a virtual machine to the cluster. Returns whether it exists.
function Add-Machine([string] $Name, [string] $Group) {
    $found = @($machines[$Name] | Where-Object { $_ })
    if ($found.Count -gt 1) {
        Write-Note "virtual machine $Name exists on $($found.ComputerName -join ' and '). Rename all but the right one, then run the script again"
    }
    if ($found.Count -ne 1) { return $false }
    $id = $found[0].Id
    $own = try { Get-ClusterGroup -VMId $id } catch { }
    $target = try { Find Group $Group } catch { }
    # Only the script itself names a group like this, until it has moved the virtual machine.
    $temporary = "$Group $Name"
    if ($own -and $target -and $Group, $temporary -notcontains $own.Name) {
        Write-Note "virtual machine $Name is in group $own, not in $Group. Move it yourself, or correct the design, then run the script again"
        return $false
    }
    $planned[$Group] = $true
    $what = if ($own -and -not $target) { "Rename group $own to $Group" } else { "Add virtual machine $Name to the cluster, group $Group" }
    if (-not $own) { $newGroups[$Group] = $newMachines[$Name] = $true }
    Step $what { (Get-ClusterGroup -VMId $id).Name -eq $Group } {
        if (-not $own) { $own = Add-ClusterVirtualMachineRole -VMId $id -Name $(if ($target) { $temporary } else { $Group }) }
        if (-not $target) { $own.Name = $Group; return }
        foreach ($resource in @(Find-MachineResource $id)) { Move-Resource $resource.Name $Group }
        if (-not ($own | Get-ClusterResource)) { $own | Remove-ClusterGroup -Force }
    }
    foreach ($resource in @(try { Find-MachineResource $id } catch { })) {
        $usual = "$($resource.ResourceType) $Name"
        if ($resource.Name -ne $usual) { $realNames[$usual] = $resource.Name }
    }
    return $true
}
`.trim();
