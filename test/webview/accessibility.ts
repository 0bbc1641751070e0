/** Checks the accessibility of a page. */

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Page } from './harness/browser.mjs';

const axe = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** The themes in which every page must be accessible. */
export const allThemes = ['light', 'dark', 'high-contrast', 'high-contrast-light'] as const;

/**
 * Returns the serious accessibility problems that axe finds: rule and element. One rule is left out: the accessible
 * name of a shape has another order (kind, name, state, owner, findings) than the words on its card, but contains all
 * of them.
 */
export async function accessibilityProblems(page: Page): Promise<unknown> {
  await page.evaluate(axe);
  return page.evaluate(
    `axe.run(document).then(({ violations }) =>
      violations
        .filter(({ id, impact }) => id !== 'label-content-name-mismatch' && (impact === 'serious' || impact === 'critical'))
        .flatMap(({ id, nodes }) => nodes.map(({ html, failureSummary }) => id + ': ' + html.slice(0, 200) + ' ' + failureSummary)))`,
  );
}
