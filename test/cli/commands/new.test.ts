import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { defaultAnswers } from '../../../src/templates/choices';
import { newDesignText } from '../../../src/templates/design-text';
import { put, run, temporaryFolder } from '../run';

const folder = temporaryFolder();
const examples = readdirSync('examples')
  .filter((file) => file.endsWith('.hacluster'))
  .map((file) => path.parse(file).name);

describe('hacluster new', () => {
  it('writes the default of New Design, and names commands that succeed', async () => {
    const file = path.join(folder, 'my design.hacluster');
    const { status, stdout, stderr } = await run(['new', file]);
    expect([status, stderr, readFileSync(file, 'utf8')]).toEqual([0, '', newDesignText(defaultAnswers)]);
    const calls = [...stdout.matchAll(/^ {2}hacluster (.*)/gm)].map(([, line = '']) =>
      [...line.matchAll(/"([^"]*)"|(\S+)/g)].map(([, quoted, plain]) => quoted ?? plain ?? ''),
    );
    expect(calls.map(([command]) => command)).toEqual(['check', 'simulate', 'verify']);
    for (const call of calls) expect(await run(call)).toMatchObject({ status: 0 });
  });

  it.each(examples)('copies the example %s', async (name) => {
    const file = path.join(folder, `${name}.hacluster`);
    await run(['new', file, '--example', name]);
    expect(readFileSync(file, 'utf8')).toBe(readFileSync(`examples/${name}.hacluster`, 'utf8'));
  });

  it.each(['# mine', ''])('keeps an existing file with the text "%s"', async (text) => {
    const file = put(folder, 'mine.hacluster', text);
    const { status, stderr } = await run(['new', file]);
    expect([status, readFileSync(file, 'utf8')]).toEqual([2, text]);
    expect(stderr).toContain('already exists');
  });

  it.each([
    ['lab.hacluster', ['--example', 'lab'], examples],
    ['lab.txt', [], ['must end in .hacluster']],
    ['missing/lab.hacluster', [], ['cannot write']],
  ])('refuses %s %j', async (name, options, parts) => {
    const file = path.join(folder, name);
    const { status, stdout, stderr } = await run(['new', file, ...options]);
    expect([status, stdout, existsSync(file)]).toEqual([2, '', false]);
    for (const part of parts) expect(stderr).toContain(part);
  });
});
