import { describe, expect, it, vi } from 'vitest';
import type * as vscode from 'vscode';
import { describeFormChange, describeRowChanges } from '../../src/extension/shared/edit-summaries';
import { EffectsBar } from '../../src/extension/shared/effects-bar';
import type { Services } from '../../src/extension/shared/services';
import { EventEmitter, Uri } from './fake-vscode';

vi.mock('vscode', () => import('./fake-vscode'));

const file = 'file:///a.hacluster';
const uri = Uri.parse(file) as unknown as vscode.Uri;

/** Returns the edit and the headline in the bar after some steps, and whether the effects were accepted. */
async function barAfter(steps: string): Promise<readonly unknown[]> {
  const found = new EventEmitter();
  const edited = new EventEmitter();
  const undone = new EventEmitter();
  const server = {
    on: (_type: unknown, listener: () => void) => found.event(listener),
    onStopped: vi.fn(),
    notify: vi.fn(),
  };
  const history = { onDidEdit: edited.event, onDidUndo: undone.event, onDidChange: vi.fn(), canUndo: true };
  const bar = new EffectsBar(server as unknown as Services['server'], history as unknown as Services['history']);
  const find = (tone: string): unknown =>
    found.fire({ designs: [{ files: [file], summary: { tone, headline: tone } }], changed: file });
  const actions: Readonly<Record<string, () => unknown>> = {
    drag: () => edited.fire({ summary: 'Moved.', uris: [file] }),
    elsewhere: () => edited.fire({ summary: 'Moved.', uris: ['file:///b.hacluster'] }),
    type: () => (history.canUndo = false),
    undo: () => undone.fire({ uris: [file] }),
    close: () => bar.press(uri, 'close'),
    off: () => found.fire({ designs: [] }),
  };
  for (const step of ['neutral', ...steps.split(' ')]) await (actions[step] ?? find)(step);
  const view = bar.messageFor(uri).bar;
  const headline = view?.isOutdated ? `${view.summary?.headline}, dimmed` : view?.summary?.headline;
  return [view && [view.edit, headline], server.notify.mock.calls.length > 0];
}

describe('the bar', () => {
  it.each([
    ['type neutral', null, false],
    ['type worse', [null, 'worse'], false],
    ['type better', [null, 'better'], false],
    ['drag', ['Moved.', 'Checking the effects…'], false],
    ['better drag', ['Moved.', 'better, dimmed'], false],
    ['drag neutral', ['Moved.', 'neutral'], false],
    ['drag worse type worse', [null, 'worse'], false],
    ['drag worse undo', null, false],
    ['drag worse close neutral', null, true],
    ['drag close worse', [null, 'worse'], false],
    ['elsewhere', null, false],
    ['off drag', null, false],
  ])('%s | %j | %s', async (steps, ...expected) => {
    expect(await barAfter(steps)).toEqual(expected);
  });

  const cluster = { uri: file, elements: [], steps: [] };
  const node = { ...cluster, elements: ['node:A'] };
  const draft = { kind: 'node', isNested: false, texts: {} };
  const set = { type: 'set', field: '', text: '' } as const;
  const machine = { position: 0, element: 'resource:V' };

  it.each([
    [describeFormChange(set, cluster, cluster), 'Changed the cluster.'],
    [describeFormChange(set, node, node), 'Changed A.'],
    [describeFormChange({ type: 'submit' }, { ...cluster, draft }, node), 'Added A.'],
    [describeFormChange({ type: 'fix', message: '', title: 'Write 64GB' }, node, node), 'Applied “Write 64GB”.'],
    [describeRowChanges([{ machine, texts: {} }]), 'Changed V.'],
    [describeRowChanges([{ texts: { name: 'W' } }]), 'Added W.'],
    [describeRowChanges([{ machine, texts: { name: 'X' } }]), 'Renamed V to X.'],
    [
      describeRowChanges([{ machine, texts: { name: 'X', memory: '8' } }, { texts: { name: 'W' } }]),
      'Renamed V to X. Changed X. Added W.',
    ],
  ])('names an edit: %s', (summary, expected) => {
    expect(summary).toBe(expected);
  });
});
