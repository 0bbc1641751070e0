/** Holds scripts against a table of cmdlets. It is derived from Microsoft's reference, so it is not part of the project. */
import { existsSync } from 'node:fs';
import path from 'node:path';
import { runScript } from './powershell';

const reference = path.resolve(import.meta.dirname, '../../../shared/tools/cmdlets/cmdlets.json');

export const hasReference = existsSync(reference);
if (!hasReference) process.stderr.write(`${reference} is missing, so the cmdlets are not checked (CONTRIBUTING.md).\n`);

export function checkCmdlets(folder: string): ReturnType<typeof runScript> {
  return runScript('Test-Cmdlets.ps1', '-Reference', reference, folder);
}
