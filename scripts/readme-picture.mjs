// Creates the image in the README: side bar, text and diagram in the middle of a failover.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { pick } from '../test/browser/driver/commands.mjs';
import { drawn, goToPhase } from '../test/browser/driver/diagram.mjs';
import { closeWorkbench, openWindow } from '../test/browser/driver/workbench.mjs';
import { buildProject, installWorkbench } from './lib/prepare.mjs';
import { inProject } from './lib/project.mjs';
import { runMain } from './lib/run.mjs';

const file = inProject('media/readme/failover.png');
const size = { width: 1380, height: 830 };
const fontFamily = 'Design Mono';

/** Hides everything except the side bar, the text and the panel. */
const settings = {
  'breadcrumbs.enabled': false,
  'editor.codeLens': false,
  'editor.fontFamily': `'${fontFamily}', monospace`,
  'editor.fontSize': 12,
  'editor.inlayHints.enabled': 'off',
  'workbench.layoutControl.enabled': false,
  'workbench.statusBar.visible': false,
};

/** The browser of the tests has no monospace font, so it gets that of the system. @param {import('playwright-core').Page} page */
async function addMonospaceFont(page) {
  const font = execFileSync('fc-match', ['--format=%{file}', 'monospace'], { encoding: 'utf8' });
  await page.evaluate(
    async ([family, base64]) => {
      const bytes = Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
      globalThis.document.fonts.add(await new globalThis.FontFace(family, bytes).load());
    },
    [fontFamily, readFileSync(font, 'base64')],
  );
}

await runMain(async () => {
  installWorkbench();
  buildProject();
  try {
    const { page } = await openWindow({ settings, isResized: true });
    await page.setViewportSize(size);
    await addMonospaceFont(page);
    await page.locator('.activitybar [aria-label^="HA Cluster"]').first().click();
    await page.locator('.sidebar').getByRole('button', { name: 'Open Example…' }).click();
    await pick(page, 'three-node-lab');
    const frame = await drawn(page, 'overview');
    await frame.locator('.single-faults button', { hasText: 'LAB-02' }).click();
    await goToPhase(frame, 'Fails over');
    await frame.locator('.candidates').waitFor();
    await page.mouse.move(size.width / 2, 2);
    // The editor scrolls to the event and gets the states of its lines.
    await page.waitForTimeout(2000);
    await page.screenshot({ path: file });
    console.log(`Written: ${path.relative(inProject(), file)}`);
  } finally {
    await closeWorkbench();
  }
});
