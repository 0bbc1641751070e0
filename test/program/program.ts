import { spawn } from 'node:child_process';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { build } from 'esbuild';
import { bundles } from '../../scripts/lib/bundles.mjs';

/** Bundles the program with its language server into a folder and returns its path. */
export async function bundleProgram(folder: string): Promise<string> {
  const own = bundles.filter(({ outfile }) => /^dist\/(?!extension)[\w-]+\.js$/.test(outfile));
  const options = { absWorkingDir: path.resolve(import.meta.dirname, '../..'), bundle: true };
  await Promise.all(
    own.map((bundle) => build({ ...options, ...bundle, outfile: path.join(folder, path.basename(bundle.outfile)) })),
  );
  return path.join(folder, 'cli.js');
}

/** Runs a line of Bash. `$1`, `$2` and so on refer to `args`. */
export async function runShell(
  line: string,
  args: readonly string[],
): Promise<{ readonly code: number | null; readonly stdout: string; readonly stderr: string }> {
  const child = spawn('bash', ['-c', line, 'bash', ...args]);
  const closed = new Promise((resolve) => child.once('close', resolve));
  const [stdout, stderr] = await Promise.all([text(child.stdout), text(child.stderr), closed]);
  return { code: child.exitCode, stdout, stderr };
}
