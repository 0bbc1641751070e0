import { describe, expect, it } from 'vitest';
import { put, run, soundDesign, temporaryFolder } from '../run';

const folder = temporaryFolder();

function withNode(name: string, attributes: string, text = soundDesign): string {
  return text.replace(`node "${name}" {`, `node "${name}" { ${attributes} `);
}

const tooLarge = soundDesign.replaceAll('memory        = 2GB', 'memory        = 20GB');

describe('hacluster availability', () => {
  it.each<readonly [string, string, RegExp]>([
    ['nothing has mtbf', soundDesign, /^No element has mtbf, so no failure can be estimated\. Add [^\n]*\n$/],
    ['it does not start', tooLarge, /^VM1: 0\.0000 %[^]*VM2: 0\.0000 %[^]*No element has mtbf/],
    [
      'some elements have none',
      withNode('HostA', 'mtbf = 876h'),
      /^Elements without mtbf are assumed never to fail: node HostB[^\n]*\n\nVM1: 99\.99\d\d %/,
    ],
    ['nothing runs', 'cluster "C" { version = "2022" }', /^The design runs no virtual machine or role\.\n$/],
  ])('prints only the values that it can calculate: %s', async (_, text, expected) => {
    const { stdout, status } = await run(['availability', put(folder, 'a.hacluster', text)]);
    expect(stdout).toMatch(expected);
    expect(status).toBe(0);
  });
});
