import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import path from 'node:path';

const installed = path.join(homedir(), '.dotnet/tools/pwsh');
const powershell = existsSync(installed) ? installed : 'pwsh';

/** Whether PowerShell 7 is there. Tests that need it are skipped elsewhere. */
export const isInstalled = spawnSync(powershell, ['-Version']).status === 0;
if (!isInstalled)
  process.stderr.write(
    'PowerShell 7 is not installed, so the tests of PowerShell scripts are skipped (CONTRIBUTING.md).\n',
  );

/** Runs a script of this folder. */
export function runScript(
  name: string,
  ...args: readonly string[]
): { readonly status: number | null; readonly stderr: string } {
  const file = path.join(import.meta.dirname, name);
  // In a run this short, profile-guided optimization costs .NET more time than it saves.
  const env = { ...process.env, DOTNET_TieredPGO: '0' };
  return spawnSync(powershell, ['-NoProfile', '-File', file, ...args], { encoding: 'utf8', env });
}

/** A file that PowerShell has written. */
export function readText(...names: readonly string[]): string {
  return readFileSync(path.join(...names), 'utf8').replace(/^\uFEFF/, '');
}
