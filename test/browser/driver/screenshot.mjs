// Screenshots of the workbench, for a person to look at.
import { inProject } from '../../../scripts/lib/project.mjs';
import { saveScreenshot } from '../../../scripts/workbench/frames.mjs';
import { setTheme, themes } from './theme.mjs';

/** Set by `npm test -- --screenshots`. */
const areWanted = Boolean(process.env['HACLUSTER_SCREENSHOTS']);

/**
 * @param {import('playwright-core').Page} page
 * @param {string} name becomes out/screenshots/<name>.png
 */
export const takeScreenshot = (page, name) =>
  saveScreenshot(page, inProject('out/screenshots', `${name.toLowerCase().replace(/[^a-z0-9]+/g, '-')}.png`));

/** Takes a screenshot on request. @type {typeof takeScreenshot} */
export async function screenshot(page, name) {
  if (areWanted) await takeScreenshot(page, name);
}

/** Takes a screenshot in each theme on request, and ends with the light one. @type {typeof takeScreenshot} */
export async function screenshotsInThemes(page, name) {
  for (const theme of areWanted ? Object.keys(themes).reverse() : []) {
    await setTheme(page, theme);
    await takeScreenshot(page, `${name} ${theme}`);
  }
}
