# For each folder with a design's hardware (lab.json) and build script (build.ps1): builds the cluster in memory, and collects its settings,
# also after the fixes of a comparison (fixes.ps1), and after those in the other direction (back.ps1).
param([string] $Folder, [string] $Collector)
. "$PSScriptRoot/lab.ps1"

# Syntax errors, and what Windows PowerShell 5.1 does not know. It has the same grammar without these forms (about_Operators, about_Pipeline_Chain_Operators).
function Find-NewSyntax([string] $File) {
    $errors = $null
    $ast = [System.Management.Automation.Language.Parser]::ParseFile($File, [ref] $null, [ref] $errors)
    $newer = $ast.FindAll({
        param($node)
        switch ($node.GetType().Name) {
            'TernaryExpressionAst' { $true }
            'PipelineChainAst' { $true }
            'PipelineAst' { $node.Background }
            'BinaryExpressionAst' { $node.Operator -eq 'QuestionQuestion' }
            'AssignmentStatementAst' { $node.Operator -eq 'QuestionQuestionEquals' }
            'ScriptBlockAst' { [bool] $node.CleanBlock }
            default { [bool] $node.NullConditional }
        }
    }, $true)
    @($errors) + @($newer) | ForEach-Object { "$($_.Extent.StartLineNumber): $($_.Extent.Text)" }
}
ConvertTo-Json -InputObject @(Find-NewSyntax $Collector) | Set-Content -Encoding UTF8 -LiteralPath "$Folder/collector.json"

function Get-Failure([string] $Script) {
    try { & $Script -CreateMachines -Confirm:$false 3>&1 | ForEach-Object { "$_" } | Where-Object { $_ -like 'Failed:*' } } catch { "$_" }
}

foreach ($case in Get-ChildItem -LiteralPath $Folder -Directory | Sort-Object Name) {
    $result = [ordered] @{ Error = $null; NewSyntax = @(Find-NewSyntax "$case/build.ps1") + @(Find-NewSyntax "$case/fixes.ps1") }
    try {
        $build = Start-Lab $case
        $result.Planned = @(Get-Plan "$case/build.ps1" $build)
        $result.BuiltByWhatIf = [bool] $global:Lab.Cluster
        $result.NeedlessQuestions = $global:Lab.Questions
        # The next run has to create the same virtual machine again.
        $global:Lab.FailOnce = $build.CreateMachines
        $result.Run = @(Build-Cluster "$case/build.ps1" $build)
        $questions = $global:Lab.Questions
        $result.Second = "$(& "$case/build.ps1" @build -Confirm:$false 3>&1 6>&1)"
        $result.NeedlessQuestions += $global:Lab.Questions - $questions
        # A start order of one group must not change that of others in its set.
        if (Get-ClusterGroup -Name Plain) { New-ClusterGroupSet -Name 'Shared' -Group 'Plain', (Get-ClusterGroup)[-1].Name }
        & $Collector -Path "$case/collected.json" 6> $null
        & $Collector -Path "$case/renamed.json" -Rename 3> $null 6> $null
        & "$case/fixes.ps1" -CreateMachines -WhatIf 6> $null
        & $Collector -Path "$case/unchanged.json" 6> $null
        $result.Failed = @(Get-Failure "$case/fixes.ps1")
        # A second run must do no harm. It fails if it would add a group again.
        try { & "$case/fixes.ps1" -CreateMachines -Confirm:$false 3> $null } catch { if ("$_" -notlike 'Steps that failed*') { throw } }
        & $Collector -Path "$case/fixed.json" 6> $null
        $result.Failed += @(Get-Failure "$case/back.ps1")
        & $Collector -Path "$case/back.json" 6> $null
    } catch {
        $result.Error = "$_ $($_.ScriptStackTrace)"
    }
    ConvertTo-Json -InputObject $result | Set-Content -Encoding UTF8 -LiteralPath "$case/result.json"
}
