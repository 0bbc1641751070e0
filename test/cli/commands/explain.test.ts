import { expect, it } from 'vitest';
import { knownCodes } from '../../../src/checks/codes';
import { run } from '../run';

it('prints every part of the page of each rule, without the links and tables of Markdown', async () => {
  for (const { code } of knownCodes) {
    const { status, stdout } = await run(['explain', code]);
    expect(status).toBe(0);
    expect(stdout).toMatch(
      /\nSeverity: \w[^]*Why it matters:\n {2}\S[^]*How to fix it:\n {2}\S[^]*Example.*\n[ +-][^]*Sources:/,
    );
    expect(stdout).not.toMatch(/\]\(|>\)|\| -{3}|```/);
  }
});

it('takes a code as it is copied from a finding', async () => {
  expect((await run(['explain', '[network/single-path]'])).stdout).toMatch(/^network\/single-path\n/);
});
