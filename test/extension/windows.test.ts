/** What differs in desktop VS Code on Windows, and in a workspace with several folders. */

import { beforeEach, describe, expect, it, vi } from 'vitest';
import type * as vscode from 'vscode';
import { createConfigurations } from '../../src/extension/features/simulation/launch';
import { sameUri } from '../../src/extension/shared/designs';
import { applyFiles } from '../../src/extension/shared/history';
import { createDesign, pickFolder } from '../../src/extension/shared/open-design';
import { saveReportFile } from '../../src/extension/shared/save';
import type { Services } from '../../src/extension/shared/services';
import { desktop, Uri } from './fake-vscode';

vi.mock('vscode', () => import('./fake-vscode'));

const uriOf = (address: string): vscode.Uri => Uri.parse(address) as unknown as vscode.Uri;

const emptyText = { encoding: 'utf8', getText: () => '', offsetAt: () => 0 };

beforeEach(() => {
  desktop.reset();
});

describe('two URIs', () => {
  it.each([
    ['file:///c%3A/Designs/Parts.hacluster', 'file:///C:/designs/parts.hacluster', true],
    ['file://fs01/Designs/Parts.hacluster', 'file://FS01/Designs/parts.hacluster', true],
    ['file:///designs/Parts.hacluster', 'file:///designs/parts.hacluster', false],
  ])('%s and %s are one document: %s', (one, other, isSame) => {
    expect(sameUri(uriOf(one), other)).toBe(isSame);
  });
});

describe('an edit of a file that its include spells in another case', () => {
  const onDisk = 'file:///c:/Designs/Parts.hacluster';
  const start = { line: 0, character: 0 };
  const edits = [{ range: { start, end: start }, newText: 'node C\n' }];

  it.each([
    ['read from disk and unchanged', null, { version: 1, isDirty: false }, [`edit ${onDisk}`]],
    ['read from disk and changed since', null, { version: 2, isDirty: true }, []],
    ['open and unchanged', 2, { version: 2, isDirty: true }, [`edit ${onDisk}`]],
    ['open and changed since', 2, { version: 3, isDirty: true }, []],
  ])('%s', async (_, version, now, calls) => {
    desktop.documents = [{ uri: Uri.parse(onDisk), ...emptyText, ...now }];
    const reversals = await applyFiles([{ uri: 'file:///c:/Designs/parts.hacluster', version, edits }]);
    expect([reversals !== undefined, desktop.calls]).toEqual([calls.length > 0, calls]);
  });
});

describe('a saved report', () => {
  it.each([
    ['file:///c:/Users/John Smith/lab.html', true, ['Open in Browser', 'openExternal']],
    ['file:///c:/Users/John Smith/lab.html', false, ['Open in Browser', 'openExternal', 'revealFileInOS']],
    ['file:///c:/Users/Jürgen Müller/lab.html', true, ['Show in Folder', 'revealFileInOS']],
    ['file://büro/designs/lab.html', true, ['Show in Folder', 'revealFileInOS']],
    ['file:///c:/Designs #1/lab.html', true, ['Show in Folder', 'revealFileInOS']],
    ['vscode-vfs://github/designs/lab.html', true, []],
  ])('%s, with a browser that opens: %s, leads to %j', async (address, hasBrowser, calls) => {
    desktop.hasBrowser = hasBrowser;
    await saveReportFile(uriOf(address), '<p>');
    await new Promise((resolve) => setImmediate(resolve));
    expect(desktop.calls.filter((call) => !call.startsWith('write'))).toEqual(calls);
  });
});

describe('the folders of a workspace', () => {
  const [first, second] = ['file:///c:/lab', 'file:///d:/production'];

  it.each([
    [[], undefined, []],
    [[first], undefined, [`write ${first}/HV.hacluster`]],
    [[first, second], second, [`write ${second}/HV.hacluster`]],
    [[first, second], undefined, []],
  ])('%j, of which the user selects %s, get a new design: %j', async (folders, selected, written) => {
    Object.assign(desktop, { folders, selected });
    await createDesign(await pickFolder(), 'HV', '');
    expect(desktop.calls.filter((call) => call.startsWith('write'))).toEqual(written);
  });

  it.each([
    [first, 'phase'],
    [second, 'event'],
  ])('have their own size of a step: in %s it is %s', async (folder, stopAt) => {
    desktop.settings = { [second]: { 'simulation.stopAt': 'event' } };
    const launch = { type: 'hacluster', request: 'launch', name: 'A', program: `${folder}/a.hacluster`, faults: [] };
    const provider = createConfigurations({} as Services);
    expect(await provider.resolveDebugConfigurationWithSubstitutedVariables?.(undefined, launch)).toMatchObject({
      stopAt,
    });
  });
});
