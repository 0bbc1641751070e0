import { expect, it, vi } from 'vitest';
import { outdated } from '../../src/extension/features/diagram/panel';

vi.mock('vscode', () => import('./fake-vscode'));

it.each([
  ['stop', true],
  ['nextPhase', false],
] as const)('accepts %s for a run that was just replaced: %s', (action, isAccepted) => {
  const stale = outdated({ type: 'session', action }, { version: 1, run: 'first' }, { version: 2, run: 'second' });
  expect(stale === undefined).toBe(isAccepted);
});
