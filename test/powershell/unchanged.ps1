# For each folder: builds a cluster (build.ps1) and gives it what no design has (drift.ps1). With -Collector, it then collects its settings.
# Without, it runs each script in the folder "scripts", and saves what that has changed.
param([string] $Folder, [string] $Collector)
. "$PSScriptRoot/lab.ps1"

function Start-Production([string] $Case) {
    [void] (Build-Cluster "$Case/build.ps1" (Start-Lab $Case))
    [void] (. "$Case/drift.ps1")
}

# One line for each object of the lab, with its hidden properties. Other objects in it are there by name.
function Get-State {
    $lists = 'Cluster', 'Nodes', 'Groups', 'Resources', 'Networks', 'FaultDomains', 'AffinityRules', 'GroupSets', 'Machines'
    foreach ($one in @($lists | ForEach-Object { $Lab[$_] }) + $Lab.SharedVolumes.SharedVolumeInfo + $Lab.Vhds.Values) {
        $values = foreach ($name in @($one.PSObject.Properties.Name) + 'Owners', 'Dependency') { "$name=$($one.$name)" }
        $parameters = foreach ($key in $one.Parameters.Keys) { "$key=$($one.Parameters[$key])" }
        "$values $parameters $($one.HardDrives.Path)"
    }
    "Quorum $($Lab.QuorumType) $($Lab.Witness) Questions $($Lab.Questions)"
}

foreach ($case in Get-ChildItem -LiteralPath $Folder -Directory) {
    Start-Production $case
    if ($Collector) {
        & $Collector -Path "$case/collected.json" 3> $null 6> $null
        continue
    }
    $before = Get-State
    foreach ($script in Get-ChildItem -Path "$case/scripts/*.ps1") {
        $result = [ordered] @{ Error = $null }
        try { & $script -CreateMachines -Confirm:$false 3> $null 6> $null } catch { $result.Error = "$_" }
        $result.Changed = @(Compare-Object $before (Get-State) -CaseSensitive | ForEach-Object { "$($_.SideIndicator) $($_.InputObject)" })
        ConvertTo-Json -InputObject $result | Set-Content -Encoding UTF8 -LiteralPath "$script.json"
        if ($result.Changed) {
            Start-Production $case
            $before = Get-State
        }
    }
}
