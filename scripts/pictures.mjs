// Takes the pictures of the README and the manual in a real workbench. Arguments select pictures by name.
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { analyze, listed, pick, runCommand } from '../test/browser/driver/commands.mjs';
import { drawn, goToPhase, showDiagram } from '../test/browser/driver/diagram.mjs';
import { openFile } from '../test/browser/driver/editor.mjs';
import { answerNewDesign } from '../test/browser/driver/new-design.mjs';
import { panel, panelFrames, propertiesView } from '../test/browser/driver/panel.mjs';
import { treeRow } from '../test/browser/driver/side-bar.mjs';
import { repeatUntil } from '../test/browser/driver/until.mjs';
import { buildProject, installProject, installWorkbench } from './lib/prepare.mjs';
import { inProject } from './lib/project.mjs';
import { runMain } from './lib/run.mjs';

/** @typedef {import('playwright-core').Page} Page */

/** Hides everything except the side bar, the text and the panel. */
const settings = {
  'breadcrumbs.enabled': false,
  'editor.codeLens': false,
  'editor.fontSize': 12,
  'editor.hover.above': false,
  'editor.inlayHints.enabled': 'off',
  'workbench.layoutControl.enabled': false,
  'workbench.statusBar.visible': false,
};

const inventory = 'vms.csv';
/** The table that the manual imports. */
const [, machines = ''] = /^```csv\n([^]*?)^```/m.exec(readFileSync(inProject('docs/import.md'), 'utf8')) ?? [];
const example = (name) => readFileSync(inProject(`examples/${name}.hacluster`), 'utf8');
const withMistake = example('three-node-lab').replace(/ *shared_volume *= true\n/, '');
const unclustered = String.raw`cluster HV {
  version = "2008"
  quorum { witness = Q }
}
node A { memory = 32GB }
node B { memory = 32GB }
storage SAN
disk Q { storage = SAN }
disk LUN1 {
  storage = SAN
  volume "F:"
}

group MAIL {
  owner = A
  virtual_machine MAIL { memory = 4GB  vhd "F:\mail.vhd" }
}

virtual_machine PRINT {
  host   = B
  memory = 2GB
  state  = off
  vhd "F:\print.vhd"
}
`;
const designs = {
  'print.hacluster': unclustered,
  'draft.hacluster': withMistake,
  'office.hacluster': example('small-business').replace(/(protected_by *= \[)\w+, /g, '$1'),
  'growing.hacluster': example('three-node-lab').replace(/^cluster .*\{\n/m, '$&  growth = 100\n'),
  [inventory]: machines,
};

/** @param {Page} page @param {string} button */
async function fromSideBar(page, button) {
  await page.locator('.activitybar [aria-label^="HA Cluster"]').first().click();
  await page.locator('.sidebar').getByRole('button', { name: button }).click();
}

/** @param {Page} page @param {string} example @param {Parameters<typeof showDiagram>[1]} view */
async function diagram(page, example, view) {
  await openFile(page, `${example}.hacluster`);
  return showDiagram(page, view);
}

/** Simulates a row of _If it fails_, up to a phase. @param {Page} page @param {string} row @param {string} phase */
async function fail(page, row, phase) {
  const frame = await drawn(page, 'overview');
  await frame.locator('.single-faults button', { hasText: row }).first().click();
  await goToPhase(frame, phase);
  return frame;
}

/** @param {Page} page @param {string} example @param {string} command */
async function plan(page, example, command) {
  await openFile(page, `${example}.hacluster`);
  await analyze(page, command);
  await panel(page).locator('.answer h2:visible', { hasNotText: '…' }).first().waitFor();
  await panel(page).locator('progress').first().waitFor({ state: 'hidden' });
}

/** Pictures of the whole window, by their files. @type {Record<string, (page: Page) => Promise<unknown>>} */
const windows = {
  'media/readme/failover': async (page) => {
    await fromSideBar(page, 'Open Example…');
    await pick(page, 'three-node-lab');
    await (await fail(page, 'LAB-02', 'Fails over')).locator('.candidates').waitFor();
  },
  'docs/images/finding': async (page) => {
    await page.setViewportSize({ width: 1100, height: 600 });
    await openFile(page, 'draft.hacluster');
    await repeatUntil(
      () => runCommand(page, 'Go to Next Problem (Error, Warning, Info)'),
      page.locator('.marker-widget'),
    );
    await page.keyboard.press('Escape');
    await page.keyboard.press('Control+b');
    // A hover wraps its message, and the list of problems does not.
    await runCommand(page, 'Show or Focus Hover');
    await page.locator('.monaco-hover').getByRole('button', { name: 'Quick Fix' }).waitFor();
  },
  'docs/images/wizard': async (page) => {
    await page.setViewportSize({ width: 1100, height: 560 });
    await openFile(page, 'print.hacluster');
    await page.keyboard.press('Control+b');
    await runCommand(page, 'HA Cluster: Make Virtual Machine Highly Available…');
    await pick(page, 'PRINT');
    await page.locator('.quick-input-list').getByText('Show Report').waitFor();
  },
  'docs/images/new-design': async (page) => {
    await fromSideBar(page, 'New Design…');
    await answerNewDesign(page);
    await drawn(page, 'overview');
    await treeRow(page, 'VM-01').click();
    await propertiesView(page).getByRole('textbox', { name: 'Memory', exact: true }).waitFor();
  },
};

/** Pictures of the panel alone. @type {typeof windows} */
const panels = {
  'docs/images/dependencies': (page) => diagram(page, 'three-node-lab', 'dependencies'),
  'docs/images/storage': async (page) => {
    await page.setViewportSize({ width: 1440, height: 640 });
    await diagram(page, 'hyper-converged', 'storage');
  },
  'docs/images/impact': async (page) => {
    const frame = await diagram(page, 'three-node-lab', 'storage');
    await frame.locator('[data-id="disk:CSV2"]').click({ position: { x: 40, y: 12 } });
    await frame.locator('.impact-picture').waitFor();
  },
  'docs/images/network': (page) => diagram(page, 'two-switches', 'network'),
  'docs/images/result': async (page) => {
    await diagram(page, 'three-node-lab', 'overview');
    const frame = await fail(page, 'LAB-03', 'Available');
    await goToPhase(frame, 'Result');
    await frame.locator('.remedies[aria-busy="false"]').waitFor();
  },
  'docs/images/sites': (page) => diagram(page, 'sql-two-sites', 'overview'),
  'docs/images/recovery': async (page) => {
    await diagram(page, 'sql-two-sites', 'overview');
    await (
      await fail(page, 'steps recover it', 'Stops')
    )
      .getByRole('button', { name: 'Step Through Recovery' })
      .waitFor();
  },
  'docs/images/failures': async (page) => {
    await page.setViewportSize({ width: 1440, height: 615 });
    await plan(page, 'office', 'Verify Failure Tolerance');
    await panel(page).locator('.remedy-rows li[data-check="checked"]').first().waitFor();
  },
  'docs/images/capacity': (page) => plan(page, 'growing', 'Plan Capacity'),
  'docs/images/maintenance': (page) => plan(page, 'three-node-lab', 'Plan Maintenance'),
  'docs/images/import': async (page) => {
    await openFile(page, 'three-node-lab.hacluster');
    await runCommand(page, 'HA Cluster: Import Cluster…');
    // The dialog only draws the first files of the folder.
    await listed(page, '..').waitFor();
    const file = page.locator('.quick-input-box input');
    await file.fill((await file.inputValue()).replace(/[^/\\]*$/, inventory));
    await listed(page, inventory).waitFor();
    await file.press('Enter');
    await panel(page)
      .getByRole('heading', { name: /^You need/ })
      .waitFor();
  },
};

/** Returns the first page of a report at the width of A4. */
async function reportPicture() {
  const design = inProject('examples/small-business.hacluster');
  const html = execFileSync(process.execPath, [inProject('dist/cli.js'), 'export', design, '--to', 'html']);
  const { launchBrowser } = await import('./workbench/browser.mjs');
  const browser = await launchBrowser();
  try {
    const page = await browser.newPage({ viewport: { width: 780, height: 1100 } });
    await page.setContent(html.toString());
    const secondPage = await page.locator('.origin').boundingBox();
    return await page.screenshot({ clip: { x: 0, y: 0, width: 780, height: secondPage?.y ?? 1100 } });
  } finally {
    await browser.close();
  }
}

/** Pages fill in as their simulations end, so a picture is taken once it has stopped changing. @param {Page} page */
async function settled(page, clip) {
  for (let last = Buffer.alloc(0); ;) {
    await page.waitForTimeout(3000);
    const picture = await page.screenshot(clip ? { clip } : {});
    if (picture.equals(last)) return picture;
    last = picture;
  }
}

await runMain(async () => {
  installProject();
  installWorkbench();
  buildProject();
  // The driver needs playwright-core, which is installed with the workbench.
  const { closeWorkbench, openWindow } = await import('../test/browser/driver/workbench.mjs');
  const wanted = process.argv.slice(2);
  try {
    for (const [name, show] of Object.entries({ ...windows, ...panels })) {
      if (wanted.length > 0 && !wanted.includes(path.basename(name))) continue;
      const { page } = await openWindow({ settings, designs, isResized: true });
      await page.setViewportSize({ width: 1440, height: 860 });
      await show(page);
      await page.mouse.move(720, 2);
      const clip = name in panels ? await panelFrames(page).first().boundingBox() : null;
      writeFileSync(inProject(`${name}.png`), await settled(page, clip));
      console.log(`Written: ${name}.png`);
      await page.close();
    }
    if (wanted.length === 0 || wanted.includes('report'))
      writeFileSync(inProject('docs/images/report.png'), await reportPicture());
  } finally {
    await closeWorkbench();
  }
});
