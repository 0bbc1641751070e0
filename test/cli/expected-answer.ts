/** Lets a row of a table expect data, if it is about a result, or words, if it is about those. */
import { expect } from 'vitest';
import { run } from './run';

/** The JSON of `verify` if every single failure of a kind is survived, without an exception. */
export const survivesAny = (kind: string, verdict: object = {}) => ({
  verdict: { passes: true, ...verdict },
  kinds: [kind],
  tolerates: 1,
  unprotected: [],
  not_tested: [],
});

/** The same for a collected cluster without a problem or doubt. Its mark depends on the age of the file. */
export const healthy = { ...survivesAny('node', { doubts: [] }), collected: { problems: [] } };

/** Expects words in the text that a command has printed, or data in the JSON of the same command. */
export async function expectAnswer(expected: string | object, text: string, args: readonly string[], stdin = '') {
  if (typeof expected === 'string' || expected instanceof RegExp) expect(text).toMatch(expected);
  else expect(JSON.parse((await run([...args, '--format', 'json'], stdin)).stdout)).toMatchObject(expected);
}
