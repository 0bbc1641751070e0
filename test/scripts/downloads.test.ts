/** Where the scripts get Node.js and a browser. */

import { describe, expect, it } from 'vitest';
import { isLinuxX64, Project } from './project';

describe.runIf(isLinuxX64)('the Node.js of the VS Code server', () => {
  const node = ['node.mjs', 'serverNode()'] as const;
  const downloaded = ['node-24-linux-x64'];

  it('is the running one if that is new enough', () => {
    expect(new Project().print(['micromamba', 'npm'], ...node, '24.0.0')).toBe(`${process.execPath}\n`);
  });

  it.each([
    [['micromamba', 'npm'], /^.*conda-forge.*\n.*bin\/node\n$/, downloaded],
    [['npm'], /^.*third party's copy.*\n.*bin\/node\n$/, downloaded],
    [['micromamba fails', 'npm'], /no network\n.*third party's copy.*\n.*bin\/node\n$/, downloaded],
    [['micromamba installs nothing', 'npm'], /third party's copy.*\n.*bin\/node\n$/, downloaded],
    [['micromamba fails', 'npm fails'], /needs Node 24 or later/, []],
  ])('with %j', (programs, output, downloads) => {
    const project = new Project();
    expect(project.print(programs, ...node)).toMatch(output);
    expect(project.downloads()).toEqual(downloads);
  });

  it('is downloaded again after an interruption, and then never again', () => {
    const project = new Project();
    project.print(['micromamba is interrupted'], ...node);
    expect(project.downloads()).toEqual([expect.stringContaining('.partial-')]);
    expect(project.print(['micromamba'], ...node)).toContain('conda-forge');
    expect(project.downloads()).toEqual(downloaded);
    expect(project.print(['micromamba'], ...node)).toMatch(/^.*bin\/node\n$/);
  });
});

describe.runIf(isLinuxX64)('the browser', () => {
  it.each([
    [['chromium', 'apt-get', 'dpkg-deb'], /^.*\/bin\w+\/chromium\n$/, []],
    [['chromium', 'chromium-headless-shell'], /^.*\/bin\w+\/chromium-headless-shell\n$/, []],
    [['apt-get', 'dpkg-deb'], /Debian's.*\n.*\/downloads\/.*-headless-shell\n$/, ['chromium-linux-x64']],
    [['apt-get fails'], /no network\nundefined\n$/, []],
    [[], /^undefined\n$/, []],
  ])('with %j', (programs, output, downloads) => {
    const project = new Project();
    expect(project.print(programs, 'chromium.mjs', 'installChromium()?.executablePath')).toMatch(output);
    expect(project.downloads()).toEqual(downloads);
  });

  it.each([
    [[], 0, '2 passed, 0 failed, 1 skipped'],
    [['--require-browser'], 1, '2 passed, 1 failed, 0 skipped'],
    [['--only', 'unit,smoke'], 1, '1 passed, 1 failed, 0 skipped'],
  ])('is missing: npm test %j runs the other suites, and exits with %i', (args, code, total) => {
    const { status, output } = new Project().run(['apt-get fails'], ['scripts/test.mjs', ...args]);
    expect(output).toContain('Not run, because there is no browser: smoke. Install Chromium');
    expect([status, output.trimEnd().split('\n').at(-1)]).toEqual([code, total]);
  });
});
