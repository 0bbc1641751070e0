import { readFileSync } from 'node:fs';
import { describe, expect, it, vi } from 'vitest';
import { analysisChoices, exportChoices } from '../../src/extension/features/palette';

vi.mock('vscode', () => import('./fake-vscode'));

interface Manifest {
  readonly contributes: {
    readonly commands: readonly { readonly command: string; readonly title: string }[];
    readonly menus: Readonly<Record<string, readonly { readonly command: string; readonly when?: string }[]>>;
  };
}

const { commands, menus } = (JSON.parse(readFileSync('package.json', 'utf8')) as Manifest).contributes;

describe.each([
  ['hacluster.analyze', analysisChoices],
  ['hacluster.export', exportChoices],
])('the list for the menu %s', (menu, choices) => {
  it('has the commands and titles of that menu', () => {
    const entries = menus[menu]?.map(({ command }) => ({
      command,
      label: commands.find((declared) => declared.command === command)?.title,
    }));
    expect(choices.map(({ command, label }) => ({ command, label }))).toEqual(entries);
  });

  it('replaces these commands in the palette', () => {
    for (const { command } of choices) expect(menus['commandPalette']).toContainEqual({ command, when: 'false' });
  });
});
