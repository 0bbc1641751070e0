import { expect, it } from 'vitest';
import { answerPage } from '../../../src/cli/mcp/answers';
import { blockGuide, languageGuide } from '../../../src/cli/mcp/language';
import { blocks } from '../../../src/language/schema/schema';
import { run } from '../run';

const example = /~~~hacluster\n([^]*?)~~~/.exec(languageGuide())?.[1];

it.each(['check - --max-warnings 0', 'test - --strict', 'verify - --strict', 'targets -'])(
  'the example of the guide passes %s',
  async (line) => {
    const { status, stdout } = await run(line.split(' '), example);
    expect(status, stdout).toBe(0);
  },
);

it('the guide fits one page', () => {
  expect(answerPage(languageGuide())).toBe(`${languageGuide()}\n`);
});

it('the first page about a block has all its attributes', () => {
  for (const [keyword, { attributes }] of Object.entries(blocks)) {
    const page = answerPage(blockGuide(keyword));
    expect(Object.keys(attributes).filter((name) => !page.includes(`  ${name} = `))).toEqual([]);
  }
});
