// Watches the browser's console for violations of the content security policy.

/** @typedef {import('playwright-core').Page} Page */

/** The words with which the browser reports a violation. */
const violation = /Content.Security.Policy/i;

/**
 * Collects the violations in webviews from now on. Frames of the workbench itself are not ours.
 * @param {Page} page
 * @returns {readonly string[]} grows while the page lives
 */
export function watchPolicy(page) {
  const found = [];
  page.on('console', (message) => {
    const { url } = message.location();
    if (violation.test(message.text()) && /panel\.(js|css)|fake\.html|index\.html/.test(url)) {
      found.push(`${message.text()} (${url})`);
    }
  });
  return found;
}
