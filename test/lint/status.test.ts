import { Linter } from 'eslint';
import { expect, it } from 'vitest';
import { statusPlugin } from '../../scripts/lib/status-rule.mjs';

it.each([
  ["state.get('group', name, 'state')", ['raw']],
  ["source.state?.get(kind, name, 'status')", ['raw']],
  ["import { observedState as read } from './observed'", ['raw']],
  ["state.get('group', name, 'owner')", []],
  ['statuses.of(role).state', []],
])('lints %s', (code, expected) => {
  const messages = new Linter().verify(code, {
    plugins: { status: statusPlugin },
    rules: { 'status/no-raw-state': 'error' },
  });
  expect(messages.map(({ messageId }) => messageId)).toEqual(expected);
});
