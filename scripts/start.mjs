// npm start: installs packages, builds, and opens designs/ in VS Code in the browser: a copy of the examples, in which users keep their own designs.
//   --port N   listen on this port instead of a free one
//   --no-open  only print the address
import { parseArgs } from 'node:util';
import { serverNode } from './workbench/node.mjs';
import { startInstalledWorkbench } from './lib/installed-workbench.mjs';
import { openAddress } from './lib/open-address.mjs';
import { buildProject, installProject, installWorkbench, prepareDesigns } from './lib/prepare.mjs';
import { PlainError } from './lib/plain-error.mjs';
import { runMain } from './lib/run.mjs';

/** @returns {{ port?: number, open: boolean }} */
function options() {
  const { values } = parseArgs({ options: { port: { type: 'string' }, 'no-open': { type: 'boolean' } } });
  const port = values.port === undefined ? undefined : Number(values.port);
  if (port !== undefined && !(Number.isInteger(port) && port > 0 && port < 65_536)) {
    throw new PlainError(`--port takes a number from 1 to 65535, not "${values.port}".`);
  }
  return { port, open: values['no-open'] !== true };
}

/** @returns {Promise<void>} resolves when the user stops the program */
const interrupted = () =>
  new Promise((resolve) => {
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.once(signal, () => resolve());
  });

await runMain(async () => {
  const { port, open } = options();
  serverNode();
  installProject();
  installWorkbench();
  buildProject();
  console.log('Installing the extension in VS Code and starting it…');
  const stopped = interrupted();
  const workbench = await startInstalledWorkbench({ purpose: 'start', port });
  try {
    const { server } = workbench;
    const designs = prepareDesigns();
    const address = server.address({ folder: designs });
    console.log(`\nHA Cluster Designer runs in VS Code at\n\n  ${address}\n`);
    console.log(`Your designs stay in ${designs}. Press Ctrl-C to stop.`);
    if (open) openAddress(address);
    await Promise.race([stopped, server.ended.then((error) => Promise.reject(error))]);
  } finally {
    await workbench.stop();
  }
});
