import { describe, expect, it } from 'vitest';
import type { WebviewPanel } from 'vscode';
import { pageInPanel } from '../../src/extension/shared/page-html';

type Listener = (value: unknown) => void;

/** Simulates a VS Code webview panel. The test sends and receives its messages. */
function fakePanel(): {
  readonly panel: WebviewPanel;
  readonly posted: unknown[];
  readonly says: (value: unknown) => void;
  readonly turns: (visible: boolean) => void;
  readonly closes: () => void;
} {
  const listeners: Record<'message' | 'state' | 'dispose', Set<Listener>> = {
    message: new Set(),
    state: new Set(),
    dispose: new Set(),
  };
  const posted: unknown[] = [];
  const on = (of: keyof typeof listeners) => (listener: Listener) => {
    listeners[of].add(listener);
    return { dispose: () => listeners[of].delete(listener) };
  };
  const panel = {
    visible: true,
    webview: { onDidReceiveMessage: on('message'), postMessage: (value: unknown) => posted.push(value) },
    onDidChangeViewState: on('state'),
    onDidDispose: on('dispose'),
  };
  const tell = (of: keyof typeof listeners, value?: unknown): void => {
    for (const listener of [...listeners[of]]) listener(value);
  };
  return {
    panel: panel as unknown as WebviewPanel,
    posted,
    says: (value) => {
      tell('message', value);
    },
    turns: (visible) => {
      panel.visible = visible;
      tell('state');
    },
    closes: () => {
      tell('dispose');
    },
  };
}

describe('the page in a panel', () => {
  function begin() {
    const fake = fakePanel();
    const heard: unknown[] = [];
    const happened: string[] = [];
    const page = pageInPanel<string>(fake.panel, {
      receive: (value) => heard.push(value),
      activity: () => happened.push('activity'),
      closed: () => happened.push('closed'),
    });
    return { ...fake, page, heard, happened };
  }

  it('receives no messages before it is ready or while it is hidden', () => {
    const { page, posted, turns } = begin();
    page.post('too early');
    page.noteReady();
    page.post('first');
    turns(false);
    page.post('hidden');
    turns(true);
    page.post('not loaded anew yet');
    page.noteReady();
    page.post('second');
    expect(posted).toEqual(['first', 'second']);
  });

  it('sends messages until the panel is closed, and returns what was added', () => {
    const { page, says, heard, happened, turns, closes, posted } = begin();
    page.add({ dispose: () => happened.push('given back') });
    page.noteReady();
    says('one');
    turns(true);
    closes();
    says('two');
    turns(false);
    page.post('nobody');
    page.add({ dispose: () => happened.push('given back at once') });
    expect(heard).toEqual(['one']);
    expect(posted).toEqual([]);
    expect(happened).toEqual(['activity', 'given back', 'closed', 'given back at once']);
  });
});
