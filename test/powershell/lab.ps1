# The simulated cluster: modules with the names and cmdlets of the real ones, and their state in $global:Lab.
$ErrorActionPreference = 'Stop'
$env:PSModulePath = "$PSScriptRoot/modules$([IO.Path]::PathSeparator)$env:PSModulePath"
# With another calendar (2569 for 2026), so that dates and numbers in files are tested to be the same everywhere.
[cultureinfo]::CurrentCulture = 'th-TH'
Import-Module FailoverClusters, Hyper-V, NetAdapter, Storage

function New-Lab($Hardware) {
    $lab = @{ Hosts = @{}; Vhds = @{}; Cluster = $null; QuorumType = 'Majority'; Witness = $null; Questions = 0 }
    foreach ($name in 'Nodes', 'Groups', 'Resources', 'Networks', 'FaultDomains', 'SharedVolumes', 'AffinityRules', 'GroupSets') {
        $lab[$name] = New-Object System.Collections.Generic.List[object]
    }
    foreach ($name in 'Level', 'Build', 'Subnets', 'Machines') { $lab[$name] = $Hardware.$name }
    # Volumes of Storage Spaces Direct become disks when they are created.
    $lab.Disks = @($Hardware.Disks | Where-Object { -not $_.Volume })
    $lab.Volumes = @($Hardware.Disks | Where-Object { $_.Volume })
    foreach ($one in $Hardware.Hosts) { $lab.Hosts[$one.Name] = $one }
    foreach ($one in $Hardware.Vhds) { $lab.Vhds[$one.Path] = $one }
    $lab
}

# Starts a lab with the hardware in a folder (lab.json), and returns the parameters for its build script.
function Start-Lab([string] $Folder) {
    $hardware = Get-Content -Raw -Encoding UTF8 -LiteralPath "$Folder/lab.json" | ConvertFrom-Json
    $global:Lab = New-Lab $hardware
    $env:COMPUTERNAME = $hardware.Hosts[0].Name
    $parameters = @{ Disk = @{}; CreateMachines = -not $hardware.Machines }
    foreach ($one in $hardware.Choices) { $parameters.Disk[$one.Name] = $one.UniqueId }
    $parameters
}

# Runs a build script, and again after the commands that it asks for.
function Build-Cluster([string] $Script, [hashtable] $Parameters) {
    $lines = New-Object System.Collections.Generic.List[string]
    try { & $Script @Parameters -Confirm:$false -Verbose 3>&1 4>&1 6>&1 | ForEach-Object { $lines.Add("$_") } } catch {
        $commands = @($lines | Where-Object { $_ -match '^  (Enable-ClusterStorageSpacesDirect|New-Volume .*)$' })
        if ($commands.Count -eq 0 -and "$_" -notmatch 'The lab fails once') { throw }
        $commands | ForEach-Object { Invoke-Expression $_ } | Out-Null
        & $Script @Parameters -Confirm:$false -Verbose 3> $null 4>&1 6> $null | ForEach-Object { $lines.Add("$_") }
    }
    $lines | Get-Step
}

# The steps that a script lists with -WhatIf. Only a transcript has them.
function Get-Plan([string] $Script, [hashtable] $Parameters) {
    $file = "$([IO.Path]::GetTempFileName()).txt"
    [void] (Start-Transcript -LiteralPath $file)
    & $Script @Parameters -WhatIf 3> $null 6> $null
    [void] (Stop-Transcript)
    Get-Content -LiteralPath $file | Get-Step
    Remove-Item -LiteralPath $file
}

# The steps in the messages of a script.
filter Get-Step { if ("$_" -match '^(What if: )?Performing the operation "\S+ - (.*)" on target') { $Matches[2] } }
