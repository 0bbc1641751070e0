// npm runs this script before it packs or links the project, or installs it from a git address. It creates the build,
// which contains the command.
import { lstatSync, mkdirSync, unlinkSync } from 'node:fs';
import path from 'node:path';
import { buildProject, installProject } from './lib/prepare.mjs';
import { manifest, root } from './lib/project.mjs';
import { runMain } from './lib/run.mjs';

const {
  npm_config_global: isGlobal,
  npm_config_global_prefix: prefix = '',
  npm_config_ignore_scripts: ignoresScripts,
  _PACOTE_NO_PREPARE_: isFirst,
} = process.env;

/**
 * When npm installs a git address globally, it first links the command to its clone, unpacks the package through that
 * link, and removes the clone. Replacing the link by a folder keeps the package.
 */
function replaceLinkToClone() {
  const place = path.join(prefix, process.platform === 'win32' ? '' : 'lib', 'node_modules', manifest().name);
  if (!lstatSync(place, { throwIfNoEntry: false })?.isSymbolicLink()) return;
  unlinkSync(place);
  mkdirSync(place);
}

await runMain(() => {
  // In a clone, npm runs this script twice: the first time only to install the packages for the build.
  if (isFirst) return;
  // npm 10 runs this script even for `npm pack --ignore-scripts`.
  if (ignoresScripts === 'true') return;
  installProject();
  buildProject();
  if (isGlobal && path.basename(root).startsWith('git-clone')) replaceLinkToClone();
});
