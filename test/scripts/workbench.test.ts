import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, describe, expect, it } from 'vitest';
import { linkPackages } from '../../scripts/workbench/server.mjs';

const scratch = mkdtempSync(path.join(tmpdir(), 'hacluster-links-'));
const packages = path.join(scratch, 'project/node_modules');
const vscode = path.join(packages, 'code-server/lib/vscode');

afterEach(() => {
  rmSync(scratch, { recursive: true, force: true });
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
