// Exports diagrams from the panel.
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { pick } from './commands.mjs';
import { fromMenu } from './diagram.mjs';
import { until } from './until.mjs';

/** By the name of a format in the menu: its file extension, and the pattern of a complete file. */
export const formats = {
  SVG: { extension: 'svg', whole: /^<svg [^]*<\/svg>\s*$/ },
  PNG: { extension: 'png', whole: /^.PNG\r\n[^]*IEND[^]{4}$/ },
  Mermaid: { extension: 'mmd', whole: /^flowchart [^]*\n$/ },
  DOT: { extension: 'dot', whole: /^digraph [^]*\}\n$/ },
};

/**
 * Saves what the panel shows, under the name it is offered, and waits until all of it is written.
 * @param {import('playwright-core').Page} page
 * @param {import('playwright-core').FrameLocator} frame the panel
 * @param {keyof typeof formats} format
 * @param {string} name path of the file without its ending
 * @returns {Promise<Buffer>}
 */
export async function saveAs(page, frame, format, name) {
  const { extension, whole } = formats[format];
  const file = `${name}.${extension}`;
  await fromMenu(frame, 'Export Diagram…');
  await pick(page, format);
  const field = page.locator('.quick-input-widget input');
  await until(
    `the name ${path.basename(file)}`,
    () => field.inputValue(),
    (value) => value.endsWith(path.basename(file)),
  );
  await page.keyboard.press('Enter');
  return until(
    `the whole of ${path.basename(file)}`,
    () => (existsSync(file) ? readFileSync(file) : Buffer.alloc(0)),
    (bytes) => whole.test(bytes.toString('latin1')),
  );
}

/**
 * Returns the browser's parse error for an SVG file; null if it has none.
 * @param {import('playwright-core').FrameLocator} frame
 * @param {string} svg
 * @returns {Promise<string | null>}
 */
export const faultOf = (frame, svg) =>
  frame
    .locator('body')
    .evaluate(
      (_, text) =>
        new DOMParser().parseFromString(text, 'image/svg+xml').querySelector('parsererror')?.textContent ?? null,
      svg,
    );
