# For each folder: builds a cluster (build.ps1), changes it (before.ps1), runs script.ps1, and saves what it says and what after.ps1 then returns.
param([string] $Folder, [string] $Collector)
. "$PSScriptRoot/lab.ps1"

foreach ($case in Get-ChildItem -LiteralPath $Folder -Directory) {
    $build = Start-Lab $case
    [void] (Build-Cluster "$case/build.ps1" $build)
    [void] (. "$case/before.ps1")
    $result = [ordered] @{ Error = $null; Messages = @() }
    try {
        if (Test-Path "$case/script.ps1") { & "$case/script.ps1" -CreateMachines -Confirm:$false 3>&1 6>&1 | ForEach-Object { $result.Messages += "$_" } }
    } catch { $result.Error = "$_" }
    $result.After = try { "$(. "$case/after.ps1" 3> $null 6> $null)" } catch { "$_" }
    $env:OS = $null
    ConvertTo-Json -InputObject $result | Set-Content -Encoding UTF8 -LiteralPath "$case/result.json"
}
