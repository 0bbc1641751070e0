import { expect, it, onTestFinished, vi } from 'vitest';
import { Progress } from '../../scripts/lib/progress.mjs';

/** Returns what is written while two suites run for two minutes, and after they have ended. */
function written(screen: { isTTY?: boolean; columns?: number }, env: NodeJS.ProcessEnv): readonly string[] {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const texts: string[] = [];
  const progress = new Progress({ ...screen, write: (text) => texts.push(text) }, env);
  progress.update('smoke', 40);
  progress.update('types');
  vi.advanceTimersByTime(60_000);
  progress.remove('types');
  progress.update('smoke', 80);
  vi.advanceTimersByTime(60_000);
  progress.remove('smoke');
  vi.advanceTimersByTime(60_000);
  return texts;
}

it.each([
  ['a pipe', {}, {}],
  ['CI', { isTTY: true }, { CI: 'true' }],
  ['a terminal that cannot erase', { isTTY: true }, { TERM: 'dumb' }],
])('prints a line a minute in %s', (_, screen, env) => {
  expect(written(screen, env)).toEqual(['1:00  smoke 40%, types\n', '2:00  smoke 80%\n']);
});

it.each([
  [80, '0:01  smoke 40%, types'],
  [12, '0:01  smoke'],
])('keeps to one line in a terminal of %i columns, and erases it at the end', (columns, first) => {
  const texts = written({ isTTY: true, columns }, {});
  expect([texts[0], texts.at(-1)]).toEqual([`\r\x1b[K${first}`, '\r\x1b[K']);
  expect(texts.join('')).not.toContain('\n');
});
