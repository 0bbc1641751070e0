import { expect, it } from 'vitest';
import { compareSafety } from '../../src/analysis/changes/safer';
import { designsVerdict } from '../../src/presentation/compare-designs';
import { runToEnd } from '../../src/util/slices';
import { clusterOf } from '../support/design';
import { run } from './run';

const design = String.raw`cluster C { domain_controllers = [DC]  quorum { witness = "\\FILES\Witness" } }
server DC
node A { memory = 64GB }
node B { memory = 64GB }
tier Gold { rto = 1h }
group G { owner = A  tier = Gold  generic_service S { online_time = 5s } }
scenario S { at 0s fail node A; expect G online }
`;

const terminal = { columns: 200, hasColor: false };

it.each(['verify', 'targets'])(
  '%s is amber and names a value that is ignored, but keeps its exit status',
  async (command) => {
    const ignoring = `${design}defaults { boot_time = 8m }`;
    const before = await run([command, '-'], design, terminal);
    const after = await run([command, '-'], ignoring, terminal);
    expect(before.stdout).toMatch(/^√/);
    expect(after.stdout).toMatch(/^! .*, but 'boot_time = 8m' is ignored\./);
    expect([before.status, after.status]).toEqual([0, 0]);
    expect((await run([command, '-', '--format', 'json'], ignoring)).stdout).toContain('boot_time = 8m');
  },
);

it('capacity names it too', async () => {
  const { stdout } = await run(['capacity', '-'], `${design}defaults { growth = 30 }`);
  expect(stdout).toContain("'growth = 30' is ignored.");
});

it.each(['test', 'maintenance', 'availability'])('%s is amber and names it first', async (command) => {
  const rated = `${design}node C { memory = 64GB  mtbf = 730d }\nnode D { memory = 64GB }\n`;
  const ignoring = `${rated}defaults { boot_time = 8m }`;
  expect((await run([command, '-'], rated, terminal)).stdout).not.toMatch(/^!/);
  const { stdout, status } = await run([command, '-'], ignoring, terminal);
  expect(stdout).toMatch(/^! .*\s+'boot_time = 8m' is ignored\./);
  expect(stdout).not.toContain('√');
  expect(status).toBe(0);
  expect((await run([command, '-', '--format', 'json'], ignoring)).stdout).toContain('boot_time = 8m');
});

it.each([
  ['', 'green', []],
  ['defaults { boot_time = 8m }', 'amber', ['ignored_value']],
])('a comparison with %j is %s, and has the doubts %j', (more, mark, codes) => {
  const plain = design.replace('[DC]', '[]').replace('quorum {', '$& local_account = true ');
  const comparison = runToEnd(compareSafety(clusterOf(plain), clusterOf(plain + more)));
  const verdict = designsVerdict(comparison, { a: 'A', b: 'B' });
  expect([verdict.mark, verdict.doubts.map(({ code }) => code)]).toEqual([mark, codes]);
});
