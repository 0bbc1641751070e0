# Builds the cluster of build.ps1, and collects it: healthy, after node B has lost a path and a link, and in constrained language mode.
param([string] $Folder, [string] $Collector)
. "$PSScriptRoot/lab.ps1"

[void] (Build-Cluster "$Folder/build.ps1" (Start-Lab $Folder))
& $Collector -Path "$Folder/healthy.json" 6> $null
$global:Lab.NodesWithoutPath = @('B')
$global:Lab.AdaptersWithoutLink = @('B NIC1', 'B NIC5')
& $Collector -Path "$Folder/faulty.json" 6> $null
& $Collector -Path "$Folder/renamed.json" -Rename 6> $null
$ExecutionContext.SessionState.LanguageMode = 'ConstrainedLanguage'
Copy-Item -LiteralPath $Collector -Destination "$Folder/untrusted.ps1"
try { & "$Folder/untrusted.ps1" -Path "$Folder/none.json" } catch { "$_" | Set-Content -LiteralPath "$Folder/constrained.txt" }
