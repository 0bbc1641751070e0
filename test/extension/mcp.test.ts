import { afterEach, expect, it, vi } from 'vitest';
import type * as vscode from 'vscode';
import { contributes } from '../../package.json';
import { registerMcp } from '../../src/extension/features/mcp';
import { desktop, Uri, workbench } from './fake-vscode';

vi.mock('vscode', () => import('./fake-vscode'));

afterEach(desktop.reset);

it.each([
  [
    ['file:///a', 'file:///b c'],
    ['/a', '/b c'],
  ],
  [['file:///gone', 'vscode-vfs://github/b', 'file:///a'], ['/a']],
  [[], ['/extension/examples']],
])('with the folders %j open, the MCP server may read %j', async (open, allowed) => {
  desktop.folders = open;
  desktop.missing = ['file:///gone'];
  registerMcp({ extensionUri: Uri.parse('file:///extension') as unknown as vscode.Uri, version: '1' });
  const provider = workbench.mcpProviders.get(contributes.mcpServerDefinitionProviders[0]?.id ?? '');
  expect(await provider?.provideMcpServerDefinitions()).toMatchObject([
    {
      command: process.execPath,
      args: ['/extension/dist/cli.js', 'mcp', ...allowed],
      env: { ELECTRON_RUN_AS_NODE: '1' },
    },
  ]);
});
