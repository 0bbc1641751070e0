import * as assert from 'node:assert/strict';
import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import * as vscode from 'vscode';
import { removeTree } from '../../scripts/lib/file-tree.mjs';

it('saves the collector script', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'hacluster-'));
  const file = path.join(folder, 'collect.ps1');
  await vscode.commands.executeCommand('hacluster.saveCollector', vscode.Uri.file(file));
  assert.match(readFileSync(file, 'utf8'), /^<#\r?\n\.SYNOPSIS/);
  removeTree(folder);
});
