// node scripts/notices.mjs [--check]: writes THIRD-PARTY-NOTICES.md with the licences of all packages in the bundles.
// --check only compares, and ends with exit code 1 if the file is outdated.
import { existsSync, readFileSync, readdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';
import { build } from 'esbuild';
import { bundles } from './lib/bundles.mjs';
import { PlainError } from './lib/plain-error.mjs';
import { inProject, root } from './lib/project.mjs';
import { runMain } from './lib/run.mjs';

const target = inProject('THIRD-PARTY-NOTICES.md');

/** Returns the folders of the packages that are part of a bundle, relative to the project. */
async function bundledPackages() {
  const found = new Set();
  for (const bundle of bundles) {
    const { metafile } = await build({
      ...bundle,
      absWorkingDir: root,
      bundle: true,
      write: false,
      metafile: true,
      logLevel: 'error',
    });
    for (const input of Object.keys(metafile.inputs)) {
      const match = /^(?:.*:)?(.*node_modules\/(?:@[^/]+\/)?[^/]+)\//.exec(input);
      if (match) found.add(match[1]);
    }
  }
  return [...found].sort((a, b) => packageName(a).localeCompare(packageName(b)));
}

function packageName(folder) {
  return folder.slice(folder.lastIndexOf('node_modules/') + 'node_modules/'.length);
}

/** Packages without a licence text, and a package of the same copyright holder that contains the same licence. */
const textIn = {
  '@microsoft/fast-element': '@vscode/webview-ui-toolkit',
  '@microsoft/fast-foundation': '@vscode/webview-ui-toolkit',
  '@microsoft/fast-web-utilities': '@vscode/webview-ui-toolkit',
  '@resvg/resvg-wasm': 'axe-core',
  saxes: 'semver',
};

/** Returns the licence texts of a package. Packages with a font have two. */
function licenceText(folder) {
  const files = readdirSync(inProject(folder)).filter((name) => /^licen[cs]e/i.test(name));
  if (files.length > 0) return files.map((file) => readFileSync(inProject(folder, file), 'utf8').trim()).join('\n\n');
  const other = textIn[packageName(folder)];
  if (other === undefined) throw new PlainError(`${folder} has no licence text: name one in scripts/notices.mjs.`);
  return licenceText(`node_modules/${other}`);
}

function notice(folder) {
  const { name, version, license, homepage, repository } = JSON.parse(
    readFileSync(inProject(path.join(folder, 'package.json')), 'utf8'),
  );
  const origin = homepage ?? (typeof repository === 'string' ? repository : repository?.url) ?? '';
  const text = licenceText(folder).replaceAll('\r\n', '\n');
  return `## ${name} ${version}\n\nLicence: ${license ?? 'see below'}${origin ? `. Origin: ${origin}` : ''}\n\n\`\`\`\n${text}\n\`\`\`\n`;
}

await runMain(async () => {
  const { values: flags } = parseArgs({ options: { check: { type: 'boolean' } } });
  const seen = new Set();
  const notices = (await bundledPackages()).map(notice).filter((one) => !seen.has(one) && seen.add(one));
  const text = [
    '# Third-party notices\n',
    'The extension and the command line contain code of these packages, unchanged. This file is written by `npm run notices`.\n',
    ...notices,
    // The MCP SDK has these packages compiled in, without their licences.
    readFileSync(inProject('scripts/embedded-notices.md'), 'utf8'),
  ].join('\n');
  if (flags.check !== true) writeFileSync(target, text);
  else if (!existsSync(target) || readFileSync(target, 'utf8') !== text) {
    console.error('THIRD-PARTY-NOTICES.md is stale: run `npm run notices`.');
    process.exitCode = 1;
  }
});
