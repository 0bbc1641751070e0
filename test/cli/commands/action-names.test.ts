// @module-tag slow

import { describe, expect, it } from 'vitest';
import { withQuotedNames } from '../../../src/cli/commands/action-names';
import { comparableTitle } from '../../../src/cli/commands/apply';
import { createDocument } from '../../../src/language/document';
import { writeName } from '../../../src/language/tokens';
import { createDesignReader } from '../../../src/model/design';
import { quoteAction, quotePath, quoteTitle } from '../../../src/presentation/shell-arguments';
import { isInstalled, runScript } from '../../powershell/powershell';
import { runShell } from '../../program/program';
import { put, temporaryFolder } from '../run';

const disks = [
  'Cluster Disk 1',
  "Bob's Disk",
  'Disk',
  'Disk #1',
  'R&D (old); <a|b>^',
  'Büro',
  'Data$',
  'MSSQL$ERP',
  '%PATH%',
  'a!b `c`',
  '3.5" „x“',
  'F:\\',
];
const design = `cluster C { version = "2022" }
  node "Host 1" { adapter "Ethernet 2" }
  node "Host 2"
  group "SQL Server (ERP)"
  group "Order to Cash"
  ${disks.map((name) => `disk ${writeName(name)}`).join('\n')}`;
const { cluster } = createDesignReader().read([createDocument('a.hacluster', design)]);

const actions = [
  ...disks.map((name) => `0s fail disk ${writeName(name)}`),
  '90m fail adapter "Ethernet 2" on node "Host 1"',
  'move group "SQL Server (ERP)" to "Host 2" quick',
  '0s move group "Order to Cash"',
  '0s partition ["Host 1"] from ["Host 2"]',
];
const withoutQuotes = (argument: string): string => argument.slice(1, -1);

it.each(actions)('%s is read as it is written, and as it is printed', (action) => {
  expect(withQuotedNames(cluster, action)).toBe(action);
  expect(withQuotedNames(cluster, withoutQuotes(quoteAction(action)))).toBe(action);
});

it.each([
  ["fail disk 'Cluster Disk 1'", 'fail disk "Cluster Disk 1"'],
  ['fail disk Cluster Disk 9', 'fail disk Cluster Disk 9'],
  ['fail disk Disk # why', 'fail disk Disk # why'],
])('%s is read as %s', (typed, action) => {
  expect(withQuotedNames(cluster, typed)).toBe(action);
});

it('a printed title selects only its own change', () => {
  const titles = disks.map((name) => `Add ${writeName(name)}`);
  const printed = titles.map((title) => comparableTitle(withoutQuotes(quoteTitle(title))));
  expect(printed).toEqual(titles.map(comparableTitle));
  expect(new Set(printed).size).toBe(titles.length);
});

it.each([
  ['designs/a.hacluster', 'designs/a.hacluster'],
  [String.raw`C:\JÜRGEN~1\Bob's (x86)\a.hacluster`, String.raw`"C:\JÜRGEN~1\Bob's (x86)\a.hacluster"`],
  [String.raw`\\FS\it$\a.hacluster`, String.raw`"\\FS\it$\a.hacluster"`],
  ['$a.hacluster', "'$a.hacluster'"],
])('a printed command writes the path %s as %s', (path, quoted) => {
  expect(quotePath(path)).toBe(quoted);
});

describe.skipIf(process.platform === 'win32')('a printed action arrives unchanged', () => {
  const folder = temporaryFolder();
  const printed = actions.map(quoteAction);
  const command = `node -p "JSON.stringify(process.argv.slice(1))" ${printed.join(' ')}`;

  it('from bash', async () => {
    expect(JSON.parse((await runShell(command, [])).stdout)).toEqual(printed.map(withoutQuotes));
  });

  // Legacy: the rules of Windows PowerShell 5.1.
  it.skipIf(!isInstalled).each(['Standard', 'Legacy'])('from PowerShell (%s)', (rules) => {
    const script = put(folder, 'paste.ps1', `$PSNativeCommandArgumentPassing = '${rules}'\n${command}`);
    expect(JSON.parse(runScript(script).stdout)).toEqual(printed.map(withoutQuotes));
  });
});
