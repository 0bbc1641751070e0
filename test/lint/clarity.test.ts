import { Linter } from 'eslint';
import tseslint from 'typescript-eslint';
import { expect, it } from 'vitest';
import { clarityPlugin } from '../../scripts/lib/clarity-rules.mjs';

it.each`
  code                                   | expected
  ${'const [a, b] = [1, 2];'}            | ${['combined']}
  ${'let [a, b] = [1, 2] as const;'}     | ${['combined']}
  ${'const [a, b] = pair;'}              | ${[]}
  ${'const [first] = [...names];'}       | ${[]}
  ${'[a, b] = [b, a];'}                  | ${[]}
  ${'for (const [a, b] of [[1, 2]]) {}'} | ${[]}
  ${'roles.map((one) => one.name);'}     | ${['vague']}
  ${'const { one } = words;'}            | ${['vague']}
  ${'const words = { one: 1 };'}         | ${[]}
`('lints $code', ({ code, expected }: { code: string; expected: string[] }) => {
  const messages = new Linter().verify(code, {
    languageOptions: { parser: tseslint.parser },
    plugins: { clarity: clarityPlugin },
    rules: { 'clarity/separate-declarations': 'error', 'clarity/descriptive-names': 'error' },
  });
  expect(messages.map(({ messageId }) => messageId)).toEqual(expected);
});
