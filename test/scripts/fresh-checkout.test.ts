import path from 'node:path';
import { build } from 'esbuild';
import { expect, it } from 'vitest';

/** Returns the packages that Node.js loads before the first statement of a script. */
async function packagesAtStart(script: string): Promise<readonly string[]> {
  const { metafile } = await build({
    absWorkingDir: path.resolve(__dirname, '../..'),
    entryPoints: [script],
    bundle: true,
    format: 'esm',
    platform: 'node',
    packages: 'external',
    metafile: true,
    write: false,
  });
  const loaded = new Set([script]);
  // The loop also visits what it adds.
  for (const file of loaded)
    for (const { kind, path: imported } of metafile.inputs[file]?.imports ?? [])
      if (kind === 'import-statement') loaded.add(imported);
  return [...loaded].filter((name) => !(name in metafile.inputs) && !name.startsWith('node:'));
}

it.each([
  ['scripts/start.mjs', []],
  ['scripts/test.mjs', []],
  ['scripts/pictures.mjs', []],
  ['scripts/test-host.mjs', ['esbuild']],
  ['test/browser/run.mjs', ['mocha']],
])('before it installs anything, %s needs the packages %j', async (script, packages) => {
  expect(await packagesAtStart(script)).toEqual(packages);
});
