/** The entry point of the tests that run in the extension host. */

import { readdirSync } from 'node:fs';
import path from 'node:path';
import Mocha from 'mocha';
import { MarkedLines } from './reporter';

/** Allows a language server to start on a busy machine. In ms. */
const timeout = 180_000;

/** Called by VS Code in the extension host. Runs all test scripts in this folder and rejects if a test fails. */
export async function run(): Promise<void> {
  const mocha = new Mocha({ ui: 'bdd', timeout, reporter: MarkedLines });
  for (const file of readdirSync(__dirname).sort()) {
    if (file.endsWith('.test.js')) mocha.addFile(path.join(__dirname, file));
  }
  const failures = await new Promise<number>((resolve) => {
    mocha.run(resolve);
  });
  if (failures > 0) throw new Error(`${String(failures)} tests failed in the extension host.`);
}
