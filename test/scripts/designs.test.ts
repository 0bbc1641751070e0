/** The folder of designs that `npm start` opens. */

import { mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { activationEvents } from '../../package.json';
import { removeTree } from '../../scripts/lib/file-tree.mjs';
import { prepareDesigns } from '../../scripts/lib/prepare.mjs';

const design = 'three-node-lab.hacluster';
const setting = `"hacluster.startupDesign": "${design}"`;

function emptyFolder(): string {
  const folder = mkdtempSync(path.join(tmpdir(), 'designs-'));
  onTestFinished(() => removeTree(folder));
  return folder;
}

describe('the folder of designs', () => {
  it('has the file that starts the extension, also after the user has renamed it', () => {
    const folder = prepareDesigns(emptyFolder());
    renameSync(path.join(folder, design), path.join(folder, 'mine.hacluster'));
    expect(readdirSync(prepareDesigns(folder))).toEqual(expect.arrayContaining([design, 'mine.hacluster']));
    expect(activationEvents).toContain(`workspaceContains:${design}`);
  });

  it.each([
    ['', `{ ${setting} }\n`],
    ['// {mine}\n{\n  "a": {}\n}', `// {mine}\n{\n  ${setting},\n  "a": {}\n}`],
    ['{ "hacluster.startupDesign": "" }', '{ "hacluster.startupDesign": "" }'],
  ])('keeps the settings %j, and adds a missing startup design', (before, after) => {
    const folder = emptyFolder();
    const file = path.join(folder, '.vscode/settings.json');
    mkdirSync(path.dirname(file));
    writeFileSync(file, before);
    prepareDesigns(folder);
    expect(readFileSync(file, 'utf8')).toBe(after);
  });
});

it('the extension starts in any folder with a design, and in no other', () => {
  expect(activationEvents).toContain('workspaceContains:**/*.hacluster');
  expect(activationEvents.filter((event) => !event.includes('hacluster'))).toEqual([]);
});
