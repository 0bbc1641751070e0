import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { FirstPage } from '../../src/extension/shared/first-page';
import { UIKind, commands, env } from './fake-vscode';

vi.mock('vscode', () => import('./fake-vscode'));

describe('the Properties view in a browser', () => {
  const execute = vi.fn();
  const show = (): Promise<void> => Promise.resolve();
  const hidden = ['setContext', 'hacluster.awaitsFirstPage', true];
  const shown = ['setContext', 'hacluster.awaitsFirstPage', false];

  beforeEach(() => {
    env.uiKind = UIKind.Web;
    vi.spyOn(commands, 'executeCommand').mockImplementation(execute.mockClear());
  });
  afterEach(() => {
    env.uiKind = UIKind.Desktop;
    vi.restoreAllMocks();
  });

  it('waits for the first page, and for no other', async () => {
    const page = new FirstPage();
    await page.open(show);
    expect(execute.mock.calls).toEqual([hidden]);
    page.settle();
    await page.open(show);
    expect(execute.mock.calls).toEqual([hidden, shown]);
  });

  it('waits for the next page if one could not be opened', async () => {
    const page = new FirstPage();
    await expect(page.open(() => Promise.reject(new Error('not found')))).rejects.toThrow('not found');
    await page.open(show);
    expect(execute.mock.calls).toEqual([hidden, shown, hidden]);
  });
});
