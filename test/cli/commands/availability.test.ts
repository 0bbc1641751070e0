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
    ['it does not start', tooLarge, /^No element has mtbf[^]*VM1: 0 %[^]*VM2: 0 %/],
    [
      'some elements have none',
      withNode('HostA', 'mtbf = 876h'),
      /^Estimated availability: 99\.99\d\d %\.\nVM1 is down longest[^]*- Node HostB, .* have no mtbf, so they count as never failing\.\n$/,
    ],
    [
      'a downtime of seconds',
      withNode('HostA', 'mtbf = 9000d'),
      /\nVM1: 99\.9999 %, down \d+ s a year\n(?![^]*\b0 s from)/,
    ],
    ['nothing runs', 'cluster "C" { version = "2022" }', /^The design runs no virtual machine or role\.\n$/],
  ])('prints only the values that it can calculate: %s', async (_, text, expected) => {
    const { stdout, status } = await run(['availability', put(folder, 'a.hacluster', text)]);
    expect(stdout).toMatch(expected);
    expect(status).toBe(0);
  });
});
