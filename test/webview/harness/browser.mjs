// The browser of scripts/workbench. That is a separate package, which only `npm test` installs.
import { existsSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { findChromium } from '../../../scripts/workbench/chromium.mjs';

const driver = fileURLToPath(new URL('../../../scripts/workbench/node_modules/playwright-core', import.meta.url));

export const hasBrowser = existsSync(driver) && findChromium() !== undefined;

export async function launch() {
  const { launchBrowser } = await import('../../../scripts/workbench/browser.mjs');
  return launchBrowser();
}
