// Runs Oxlint with the configuration of the project on planted files, in a temporary folder.
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, realpathSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { copyTree, removeTree } from '../../scripts/lib/file-tree.mjs';
import { linkFolder } from '../support/links';

const root = path.resolve(import.meta.dirname, '../..');

export interface Report {
  readonly file: string;
  /** From 1. */
  readonly line: number | undefined;
  /** Such as `layers(imports)`. */
  readonly rule: string;
}

interface Diagnostic {
  readonly code?: string;
  readonly message: string;
  readonly filename: string;
  readonly labels: readonly { readonly span: { readonly line: number } }[];
}

function reportOf({ code, message, filename, labels }: Diagnostic): Report {
  if (code === undefined) throw new Error(`${filename} could not be linted: ${message}`);
  return { file: filename, line: labels[0]?.span.line, rule: code };
}

/** @param files the code of each file, by its path in the project */
export function lint(files: Readonly<Record<string, string>>): readonly Report[] {
  const folder = realpathSync.native(mkdtempSync(path.join(tmpdir(), 'hacluster-lint-')));
  try {
    for (const name of ['src', 'webview', 'scripts']) mkdirSync(path.join(folder, name));
    for (const name of ['.oxlintrc.json', 'config', 'scripts/lib']) {
      copyTree(path.join(root, name), path.join(folder, name));
    }
    linkFolder(path.join(root, 'node_modules'), path.join(folder, 'node_modules'));
    const compilerOptions = { strict: true, lib: ['ES2023'], types: [] };
    writeFileSync(path.join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions }));
    for (const [file, code] of Object.entries(files)) {
      mkdirSync(path.dirname(path.join(folder, file)), { recursive: true });
      writeFileSync(path.join(folder, file), code);
    }
    const args = [path.join(root, 'node_modules/oxlint/bin/oxlint'), '--format=json', '--threads=1', 'src', 'webview'];
    const { stdout, stderr } = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' });
    if (!stdout.startsWith('{')) throw new Error(`Oxlint failed: ${stdout}${stderr}`);
    return (JSON.parse(stdout) as { diagnostics: Diagnostic[] }).diagnostics.map(reportOf);
  } finally {
    removeTree(folder);
  }
}
