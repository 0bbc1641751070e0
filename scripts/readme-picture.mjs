// Creates the image in the README: a failover in the middle of its move, beside the text of its design.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { runCommand } from '../test/browser/driver/commands.mjs';
import { openFile } from '../test/browser/driver/editor.mjs';
import { goToPhase, showPicture } from '../test/browser/driver/picture.mjs';
import { closeWorkbench, openWindow } from '../test/browser/driver/workbench.mjs';
import { buildProject, installWorkbench } from './lib/prepare.mjs';
import { inProject } from './lib/project.mjs';
import { runMain } from './lib/run.mjs';

const file = inProject('media/readme/failover.png');
const size = { width: 1200, height: 830 };
const fontFamily = 'Design Mono';

/** Hides everything except the text and the panel. */
const settings = {
  'breadcrumbs.enabled': false,
  'editor.codeLens': false,
  'editor.fontFamily': `'${fontFamily}', monospace`,
  'editor.fontSize': 12,
  'editor.inlayHints.enabled': 'off',
  'editor.wordWrap': 'on',
  'workbench.activityBar.location': 'hidden',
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
    await openFile(page, 'three-node-lab.hacluster');
    await runCommand(page, 'View: Toggle Primary Side Bar Visibility');
    const frame = await showPicture(page, 'overview');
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
