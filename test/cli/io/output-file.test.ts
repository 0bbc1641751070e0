import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { put, run, soundDesign, temporaryFolder } from '../run';

const folder = temporaryFolder();
const included = put(folder, 'included.hacluster', '# Nothing yet\n');
const design = put(folder, 'main.hacluster', `${soundDesign.replace('"C"', '"BÜRO"')}\ninclude "included.hacluster"\n`);

describe.each<readonly [string, ...string[]]>([
  ['format', design],
  ['capacity', design, '--format', 'design', '--host-memory', '32GB'],
])('%s -o', (...args) => {
  it('writes the design that it would print, as UTF-8', async () => {
    const output = path.join(folder, `${args[0]}.hacluster`);
    expect(await run([...args, '-o', output])).toMatchObject({ status: 0, stdout: '' });
    const written = readFileSync(output, 'utf8');
    expect(written).toContain('BÜRO');
    expect(written).toBe((await run(args)).stdout);
  });

  it.each([design, included])('refuses to replace %s', async (output) => {
    const { status, stderr } = await run([...args, '-o', output]);
    expect(status).toBe(2);
    expect(stderr).toContain('this command reads it');
  });
});
