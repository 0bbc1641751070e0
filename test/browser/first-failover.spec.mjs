// The way of somebody new: from an empty folder through the walkthrough to a simulated failover, its result, and back.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { inProject } from '../../scripts/lib/project.mjs';
import { answer, pick, runCommand, startExport } from './driver/commands.mjs';
import { isDebugging } from './driver/debugging.mjs';
import { applyFix, line, openFile, problems, squiggles } from './driver/editor.mjs';
import { panel } from './driver/panel.mjs';
import { drawn, goToPhase, headline, shape } from './driver/diagram.mjs';
import { largeDesign } from './driver/generated-designs.mjs';
import { answerNewDesign } from './driver/new-design.mjs';
import { screenshot } from './driver/screenshot.mjs';
import { treeRow } from './driver/side-bar.mjs';
import { until as untilSoon } from './driver/until.mjs';
import { useWindow } from './driver/workbench.mjs';

/** A busy machine takes minutes to start the extension. In ms. */
const patience = 120_000;

/** @type {typeof untilSoon} */
const until = (what, ask, isRight) => untilSoon(what, ask, isRight, patience);

/** Widths of the window: a small one, a large screen, and one in which the panel has 500 px. */
const widths = [1000, 2200, 1400];

/** What is typed under the new design, key by key: a virtual machine in three lines, up to each place where completion is asked. */
const machine = {
  memory: 'group VM-12 {\n  owner = HV-03\n  virtual_machine VM-12 {\n    memory = ',
  file: '4GB\n    vhd "',
  rest: String.raw`C:\ClusterStorage\Volume9\VM-12\os.vhdx"` + '\n  }\n}\n',
};
const fileName = 'HV-CLUSTER-2.hacluster';
const large = 'large.hacluster';
const guestCluster = String.raw`
storage "Guest iSCSI" { kind = iscsi }
guest_cluster SQL-FC {
  members = [VM-01, VM-02]
  storage = ["Guest iSCSI"]
  quorum { model = node_and_file_share_majority  witness = "\\FS\Witness" }
  group Orders {
    owner = VM-01
    ip_address "Orders address" { address = "10.0.0.50" }
    network_name ORDERS { depends_on = "Orders address" }
    generic_service "Orders instance" { depends_on = ORDERS }
  }
}`;

/** @param {import('playwright-core').Page} page @param {string} hasText */
const activeTab = (page, hasText) => page.locator('.editor-group-container.active .tab.active', { hasText });

describe('the first failover of a new user', function () {
  this.timeout(4 * patience);
  const window = useWindow({ own: { examples: false, isResized: true } });
  before(() => window().page.setDefaultTimeout(patience));
  // Each step needs the one before it: without that, it would only wait in vain.
  beforeEach(function () {
    if (this.test?.parent?.tests.some(({ state }) => state === 'failed')) this.skip();
  });

  /** Opens the walkthrough and does a step of it. @param {string} title @param {string} button */
  const follow = async (title, button) => {
    const { page } = window();
    await runCommand(page, 'Welcome: Open Walkthrough...');
    await pick(page, 'Plan a failover cluster');
    const step = page.locator('.getting-started-step', { hasText: title });
    await step.click();
    // The step slides open for a quarter of a second and then takes the keyboard: nobody is quicker.
    await page.waitForTimeout(1000);
    await step.getByRole('button', { name: button, exact: true }).click();
  };
  /** Brings the text to the front. */
  const showText = () =>
    window()
      .page.locator(`.tab[data-resource-name="${fileName}"]`)
      .click({ position: { x: 20, y: 12 } });
  /** The diagram: the walkthrough, which has a page of its own, must be covered. */
  const diagram = () => panel(window().page);
  /** Chooses by keyboard in the list that is open; no box gets a tick. @param {string} title @param {string} name */
  const chooseFault = async (title, name) => {
    const { page } = window();
    await page.locator('.quick-input-title', { hasText: title }).waitFor();
    const input = page.locator('.quick-input-widget input.input');
    await input.fill(name);
    await page.locator('.quick-input-list .monaco-list-row', { hasText: name }).first().waitFor();
    await input.press('Enter');
  };

  const text = () => window().page.locator('.editor-instance .monaco-editor .view-lines');
  /** Gives the keyboard to the end of the text. */
  const typeAtEnd = async () => {
    await text().click();
    await window().page.keyboard.press('Control+End');
  };
  /**
   * Asks for completion until the row is on the screen. Links above declarations that appear late can push the cursor
   * out of the window, and the list with it: moving the cursor brings both back. @param {import('playwright-core').Locator} row
   */
  const askFor = (row) =>
    until('completion', async () => {
      for (const key of ['ArrowLeft', 'ArrowRight', 'Control+Space']) await window().page.keyboard.press(key);
      await row.waitFor({ timeout: 3000 }).catch(() => undefined);
      return row.isVisible();
    });
  /** What completion offers at the cursor. */
  const offered = async () => {
    const { page } = window();
    const rows = page.locator('.suggest-widget.visible .monaco-list-row');
    await askFor(rows.first());
    const labels = await rows.locator('.label-name').allInnerTexts();
    await page.keyboard.press('Escape');
    return labels;
  };
  /** Waits until the design has exactly these findings, and the note about its only storage, which comes later. @param {readonly RegExp[]} expected */
  const found = (expected) =>
    until(
      `${expected.length} findings`,
      async () => (await problems(window().page)).filter((one) => !one.includes('single point of failure')),
      (all) => all.length === expected.length && expected.every((words) => all.some((one) => words.test(one))),
    );
  /** Changes the width of the window, and waits until the diagram has its new one. @param {number} width */
  const resize = async (width) => {
    const now = () =>
      diagram()
        .locator('body')
        .evaluate((body) => body.clientWidth);
    const before = await now();
    await window().page.setViewportSize({ width, height: 900 });
    await until('the new width of the diagram', now, (after) => after !== before);
  };
  /** Goes to a finding, wherever it is in the list. @param {RegExp} words @param {RegExp[]} others */
  const goToFinding = async (words, ...others) => {
    await found([words, ...others]);
    const row = window().page.locator('.markers-panel .monaco-list-row', { hasText: words }).first();
    // A note that comes late moves the rows, and the click may meet another one.
    await until('the finding to be selected', async () => {
      await row.click();
      return row.evaluate((one) => one.matches('.selected'));
    });
    await window().page.keyboard.press('Enter');
  };
  /** Waits until that note is all that is left. The cursor stays in the editor. */
  const nothingElseFound = () =>
    until(
      'no other finding',
      () => window().page.locator('.markers-panel .marker-message-details-container').allInnerTexts(),
      (all) => all.every((one) => one.includes('single point of failure')),
    );

  it('creates a design from the walkthrough, with side bar, text and Overview', async () => {
    const { page } = window();
    await follow('Start with a cluster', 'New Design…');
    await answerNewDesign(page);
    await treeRow(page, 'Survives any one node').waitFor();
    await page.locator('.tab.active[data-resource-name="HV-CLUSTER.hacluster"]').waitFor();
    await shape(diagram(), 'node:HV-02').waitFor();
  });

  it('goes back, takes typed answers, and does not replace the first design', async () => {
    const { page } = window();
    await runCommand(page, 'HA Cluster: New Design…');
    await pick(page, 'File server cluster');
    await page.locator('.quick-input-widget').getByRole('button', { name: 'Back' }).click();
    await answerNewDesign(page, ['hyperv', '', '3 x 96GB', 'csv', 'fc', '10', 'share', String.raw`\\DC1\Quorum`]);
    await page.locator(`.tab.active[data-resource-name="${fileName}"]`).waitFor();
    await shape(diagram(), 'node:HV-03').waitFor();
  });

  it('completes a whole virtual machine with a name, host and volume of the design', async () => {
    const { page } = window();
    await typeAtEnd();
    await page.keyboard.type('\nvm');
    await askFor(page.locator('.suggest-widget.visible .monaco-list-row.focused', { hasText: 'vm' }));
    await page.keyboard.press('Tab');
    // Escape at once would take the completion back.
    await line(page, 'group "VM-11"').waitFor();
    await page.keyboard.press('Escape');
    await page.keyboard.press('Control+End');
    for (const words of ['group "VM-11"', 'owner = HV-', String.raw`C:\ClusterStorage\Volume1\VM-11`]) {
      await line(page, words).waitFor();
    }
  });

  it('completes a virtual machine with sizes that fit and volumes of the design', async () => {
    const { page } = window();
    await typeAtEnd();
    await page.keyboard.type(`\n${machine.memory}`);
    for (const label of await offered()) assert.match(label, /^\d+[MGT]B$/);
    await page.keyboard.type(machine.file);
    assert.ok((await offered()).some((label) => label.includes(String.raw`C:\ClusterStorage\Volume1`)));
    await page.keyboard.type(machine.rest);
  });

  it('offers the declared disks for a path that is on none of them', async () => {
    const { page } = window();
    await goToFinding(/no disk is Cluster Shared Volume/, /This expectation fails: VM-12/);
    await applyFix(page, String.raw`Change to C:\ClusterStorage\Volume1`);
    await nothingElseFound();
  });

  it('changes a virtual machine from the short form to the long one, and back', async () => {
    const { page } = window();
    const configuration = line(page, 'virtual_machine_configuration "VM-12 Configuration"');
    await applyFix(page, 'Write out configuration and dependencies');
    await configuration.waitFor();
    await applyFix(page, "Use the wizard's defaults");
    await configuration.waitFor({ state: 'detached' });
    await found([]);
  });

  it('reports a misspelled name once, and suggests the right one', async () => {
    const { page } = window();
    await typeAtEnd();
    const slips = 'node Möller { memory = 96GB }\nnode HV-04: { memory = 96GB }';
    await page.keyboard.type(slips);
    const idle = /No role starts on (?:Möller|HV-04)/;
    await found([/'Möller' needs quotation marks/, /Expected 'node HV-04 \{'/, idle, idle]);
    await typeAtEnd();
    await page.keyboard.press('Shift+ArrowUp');
    await page.keyboard.press('Shift+Home');
    await page.keyboard.press('Delete');
    await found([]);
  });

  it('accepts a pasted guest cluster, and removes its one finding with a quick fix', async () => {
    const { page } = window();
    await typeAtEnd();
    await page.keyboard.insertText(guestCluster);
    await page.locator('.view-line', { hasText: 'generic_service' }).waitFor();
    await screenshot(page, 'first failover design');
    await goToFinding(/VM-01 and VM-02, nodes of/);
    await applyFix(page, 'anti-affinity');
    await nothingElseFound();
    for (const severity of /** @type {const} */ (['error', 'warning'])) {
      await squiggles(page, severity).first().waitFor({ state: 'detached' });
    }
    await runCommand(page, 'View: Hide Panel');
  });

  it('draws what was typed', async () => {
    const { page } = window();
    for (const node of ['HV-01', 'HV-02', 'HV-03']) await shape(diagram(), `node:${node}`).waitFor();
    await shape(diagram(), 'guest_cluster:SQL-FC').waitFor();
    await screenshot(page, 'first failover overview');
  });

  it('shows storage and dependencies', async () => {
    const { page } = window();
    for (const view of /** @type {const} */ (['storage', 'dependencies'])) {
      await diagram().locator('.tabs').getByText(view).click();
      await shape(await drawn(page, view), 'disk:CSV1').waitFor();
      await screenshot(page, `first failover ${view}`);
    }
  });

  it('simulates the host that is highlighted when Enter is pressed, in the view that is shown', async () => {
    const { page } = window();
    // The walkthrough opens in the active group, where it would cover the diagram. VS Code notices a click into a page late.
    await activeTab(page, 'Diagram').waitFor();
    await showText();
    await activeTab(page, fileName).waitFor();
    await follow('Fail a node', 'Simulate Failover…');
    await chooseFault('Simulate Failover', 'HV-01');
    await isDebugging(page).waitFor();
    await showText();
    await headline(await drawn(page, 'dependencies'), 'HV-01 loses power');
    await diagram().getByRole('combobox', { name: 'View' }).selectOption('overview');
    await shape(diagram(), 'node:HV-01', 'down').waitFor();
  });

  it('ends with the result, in a panel of any width', async () => {
    const { page } = window();
    await goToPhase(diagram(), 'Fails over');
    await goToPhase(diagram(), 'Available');
    await headline(diagram(), 'All roles are back');
    for (const width of widths) {
      await resize(width);
      await diagram().locator('.outages .bar').first().waitFor();
      assert.doesNotMatch(await diagram().locator('.simulation').innerText(), /`|\\[*_[\]]|\.md\b|\bsemantics \d/);
      await screenshot(page, `first failover result ${width}`);
    }
  });

  it('names a saved trace after all faults of the run', async () => {
    const { page } = window();
    await text().click();
    await runCommand(page, 'HA Cluster: Inject Failure…');
    await chooseFault('Inject Failure', 'HV-02');
    await headline(diagram(), 'HV-02 loses power');
    await startExport(page, 'Save Trace…');
    const target = page.locator('.quick-input-widget input.input');
    await until(
      'the name of the trace',
      () => target.inputValue(),
      (name) => /fail-node-HV-01.*fail-node-HV-02.*\.hatrace$/.test(name),
    );
    await page.keyboard.press('Escape');
  });

  it('runs the test of the design, and shows the time that it took', async () => {
    const { page } = window();
    await runCommand(page, 'Debug: Stop');
    await showText();
    await runCommand(page, 'Test: Run Tests in Current File');
    await runCommand(page, 'Testing: Focus on Test Explorer View');
    const test = page.locator('.test-explorer .monaco-list-row', { hasText: 'HV-CLUSTER-2' });
    await test.filter({ hasText: /\d ?ms|\ds/ }).waitFor();
  });

  it('saves the design, and its test reports the real duration in a CI job', async () => {
    const { page, folder } = window();
    // For the next test: the Explorer takes a moment to list it.
    writeFileSync(path.join(folder, large), largeDesign({ racks: 4, nodes: 16, machines: 125 }));
    const file = path.join(folder, 'first.hacluster');
    await showText();
    await runCommand(page, 'File: Save As...');
    const field = page.locator('.quick-input-widget input.input');
    await until(
      'a name to change',
      () => field.inputValue(),
      (name) => name.endsWith('.hacluster'),
    );
    await answer(page, file);
    await page.locator('.tab[data-resource-name="first.hacluster"]').waitFor();
    await shape(diagram(), 'node:HV-03').waitFor();
    const report = execFileSync(process.execPath, ['dist/cli.js', 'test', '--reporter', 'junit', file], {
      cwd: inProject('.'),
      encoding: 'utf8',
      env: { ...process.env, NODE_DISABLE_COMPILE_CACHE: '1' },
    });
    assert.match(
      report,
      /<testcase [^>]* time="\d{1,2}\.\d{3}">\s*<system-out>.+ back after .+ Simulated time: \d+ min/,
    );
  });

  it('stays usable while a design of 8,000 virtual machines is opened', async () => {
    const { page } = window();
    await runCommand(page, 'View: Show Explorer');
    await openFile(page, large);
    await page.keyboard.type('# typed at once\n');
    await line(page, '# typed at once').waitFor();
    await shape(diagram(), 'node:HV-02', 'down').waitFor();
    await screenshot(page, 'first failover large');
  });
});
