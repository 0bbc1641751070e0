import { afterEach, describe, expect, it, vi } from 'vitest';
import { FirstPage } from '../../src/extension/shared/first-page';

afterEach(() => vi.useRealTimers());

describe('the wait for the first page', () => {
  it.each(['a page has loaded', 'none loads'])('ends for good when %s', async (ending) => {
    const page = new FirstPage();
    vi.useFakeTimers();
    const ended = vi.fn();
    void page.wait().then(ended);
    await vi.advanceTimersByTimeAsync(0);
    expect(ended).not.toHaveBeenCalled();
    if (ending === 'none loads') await vi.runAllTimersAsync();
    else page.noteLoaded();
    await page.wait();
    expect([ended.mock.calls.length, vi.getTimerCount()]).toEqual([1, 0]);
  });
});
