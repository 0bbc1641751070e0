import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, renameSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { removeTree } from '../../scripts/lib/file-tree.mjs';
import { linkPackages } from '../../scripts/workbench/packages.mjs';
import { watchServer, windowAddress } from '../../scripts/workbench/server.mjs';

const scratch = mkdtempSync(path.join(tmpdir(), 'hacluster-links-'));
const packages = path.join(scratch, 'project/node_modules');
const vscode = path.join(packages, 'code-server/lib/vscode');

afterEach(() => {
  removeTree(scratch);
});

describe("VS Code's packages", () => {
  it('are found after the project has been renamed', () => {
    mkdirSync(vscode, { recursive: true });
    linkPackages(packages);
    const renamed = path.join(scratch, 'renamed');
    renameSync(path.join(scratch, 'project'), renamed);
    const link = path.join(linkPackages(path.join(renamed, 'node_modules')), 'node_modules');
    expect(existsSync(path.join(link, 'code-server'))).toBe(true);
  });

  it('are found where an old link leads nowhere', () => {
    mkdirSync(vscode, { recursive: true });
    symlinkSync(path.join(scratch, 'gone'), path.join(vscode, 'node_modules'), 'junction');
    expect(existsSync(path.join(linkPackages(packages), 'node_modules/code-server'))).toBe(true);
  });
});

describe('a server that ends', () => {
  const log = path.join(scratch, 'logs/server.log');
  const listens = `console.log('Extension host agent listening on 1');`;
  const starts = `${listens} console.log('Extension host agent started.');`;
  const crashes = `console.error('Error: harmless'); setTimeout(() => { throw new TypeError('the cause'); });`;
  const crashed = 'ended with exit code 1. Its last error was:\n  TypeError: the cause';

  it.each([
    ['after it said that it listens', `${listens} ${crashes}`, false, crashed],
    ['after it has started', `${starts} ${crashes}`, true, crashed],
    ['without a word', `${listens} process.exitCode = 3;`, false, 'ended with exit code 3.'],
  ])('%s is reported with the cause and the log', async (_, program, hasStarted, cause) => {
    const { started, ended } = watchServer(spawn(process.execPath, ['-e', program]), log);
    const message = `The VS Code server ${cause}\nIts log is ${log}`;
    await (hasStarted ? started : expect(started).rejects.toThrow(message));
    expect((await ended).message).toBe(message);
    expect(readFileSync(log, 'utf8')).toContain('listening on 1');
  });
});

it.each(['Jürgen Müller', 'Designs #1', '100% & more'])('the address of a window names the folder "%s"', (name) => {
  const address = new URL(windowAddress(1, { folder: path.join(scratch, name) }));
  expect(address.searchParams.get('folder')?.split('/').at(-1)).toBe(name);
});
