import { expect, it } from 'vitest';
import { answerPage } from '../../../src/cli/mcp/answers';

const footer = /\n… (\d+) more pages?\. Repeat the call with "page": \d+\.\n$/;

it.each(['a line\n\n', 'VM1, ', '東', 'a😀'])(
  'pages of many %j are below 8 KB and lose nothing',
  { tags: 'slow' },
  (part) => {
    const text = `${part.repeat(6000)}end\n`;
    const length = 1 + Number(footer.exec(answerPage(text))?.[1]);
    const pages = Array.from({ length }, (_, index) => Buffer.from(answerPage(text, index + 1)));
    expect(Math.max(...pages.map((page) => page.length))).toBeLessThan(8000);
    expect(pages.map((page) => page.toString().replace(footer, '')).join('')).toBe(text);
  },
);
