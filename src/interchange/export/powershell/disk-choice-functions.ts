/** The PowerShell functions with which a build script checks the real disks that `-Disk` assigns to those of the design. */

/** `availableDisks`: the command that returns the disks which can be added to the cluster. */
export const diskChoiceFunctions = (availableDisks: string): string =>
  String.raw`
# Stops unless each disk of the design is in the cluster or has been chosen with -Disk.
function Confirm-Disk($Sizes) {
    $missing = @($Sizes.Keys | Where-Object { $isPlan -or -not (Find Resource $_) })
    if ($missing -and -not (Get-Command Get-Disk -ErrorAction SilentlyContinue)) {
        Stop-Run "add disks to the cluster, give them these names, and run the script again: $($missing -join ', ')"
        return
    }
    $open = @($missing | Where-Object { -not $Disk[$_] })
    if ($isPlan -and $open) { Stop-Run "choose disks for $($open -join ', ') with -Disk. The cluster has to exist to list them" }
    if ($isPlan -or $missing.Count -eq 0) { return }
    $all = @(Get-Disk)
    $others = Get-OtherDiskName $Sizes $all
    foreach ($name in $missing | Where-Object { $Disk[$_] }) { Confirm-ChosenDisk $name $Sizes[$name] $all $others }
    if ($open.Count -eq 0) { return }
    Show-Disk $all $others
    Write-Host 'Disks of the design without a choice:'
    foreach ($name in $open) { Write-Host ('  {0,8:N0} GB  {1}' -f ($Sizes[$name] / 1GB), ($name -replace '\p{Cc}', ' ')) }
    Stop-Run 'choose a disk for each name, and run the script again: -Disk @{ ''NAME'' = ''UniqueId'' }'
}

# Returns the names of the cluster's disks that the design does not have, by disk number.
function Get-OtherDiskName($Sizes, $All) {
    $names = @{}
    $disks = @(Get-ClusterResource | Where-Object { [string] $_.ResourceType -eq 'Physical Disk' })
    foreach ($resource in $disks + @(Get-ClusterSharedVolume)) {
        if ($Sizes.Keys -contains $resource.Name) { continue }
        foreach ($one in Select-Disk $resource $All) { $names["$($one.Number)"] = $resource.Name }
    }
    $names
}

# Stops unless the chosen disk exists, is chosen once, has the designed size within 10 %, and is not in the cluster yet.
function Confirm-ChosenDisk([string] $Name, $Size, $All, $Others) {
    $id = $Disk[$Name]
    $chosen = @($All | Where-Object { $_.UniqueId -eq $id })[0]
    if (-not $chosen) { Stop-Run "this node has no disk with the UniqueId $id, which -Disk has for $Name"; return }
    if (@($Disk.Values | Where-Object { $_ -eq $id }).Count -gt 1) { Stop-Run "-Disk has $id for several names" }
    if ($Size -and [Math]::Abs($chosen.Size / $Size - 1) -gt 0.1) {
        $both = '{0:N0} GB, but {1:N0} GB' -f ($chosen.Size / 1GB), ($Size / 1GB)
        Stop-Run "the disk $id for $Name has $both in the design. Choose another one, or correct the design"
    }
    $other = $Others["$($chosen.Number)"]
    if ($other) { Stop-Run "the disk $id for $Name is in the cluster already, as $other. Rename it, or correct the design" }
}

# Lists the disks to choose from, and those that the cluster already has under other names.
function Show-Disk($All, $Others) {
    $free = @($All | ${availableDisks} | ForEach-Object { $_.Number })
    $show = {
        $other = $Others["$($_.Number)"] -replace '\p{Cc}', ' '
        Write-Host ('  {0,8:N0} GB  disk {1}  UniqueId {2}  {3}' -f ($_.Size / 1GB), $_.Number, $_.UniqueId, $other)
    }
    if ($Others.Count -gt 0) {
        Write-Host 'Disks of the cluster with names that the design does not have. Rename them if they are in it:'
        $All | Where-Object { $Others["$($_.Number)"] } | Sort-Object Size | ForEach-Object $show
    }
    Write-Host 'Disks that can be added to the cluster:'
    $All | Where-Object { $free -contains $_.Number } | Sort-Object Size | ForEach-Object $show
}
`.trim();
