// A design from typed answers, a scenario in the user's own words, and its script.
import { notification, pick, runCommand, startExport } from './driver/commands.mjs';
import { drawn, goToPhase, shape } from './driver/diagram.mjs';
import { applyFix, line, openFile, squiggles } from './driver/editor.mjs';
import { answerNewDesign } from './driver/new-design.mjs';
import { panel } from './driver/panel.mjs';
import { screenshot } from './driver/screenshot.mjs';
import { clickMenuItem, fromContextMenu, treeRow } from './driver/side-bar.mjs';
import { until } from './driver/until.mjs';
import { useWindow } from './driver/workbench.mjs';

describe('typing in an empty file', () => {
  const window = useWindow({ designs: { 'empty.hacluster': '' } });

  it('leads to a clustered SQL Server', async () => {
    const { page } = window();
    const accept = (label) =>
      page.locator('.suggest-widget.visible .monaco-list-row', { hasText: label }).first().click();
    await openFile(page, 'empty.hacluster');
    await page.getByText('Start with a small cluster').click();
    await shape(await drawn(page, 'overview'), 'node:NODE2').waitFor();
    await page.keyboard.insertText('Office');
    await line(page, /cluster\s"Office"/).waitFor();
    await page.keyboard.press('Escape');
    await page.keyboard.press('Control+End');
    await page.keyboard.insertText('sql');
    await page.keyboard.press('Control+Space');
    await accept('failover cluster instance');
    await page.keyboard.insertText('ERP');
    await line(page, /physical_disk\s"ERP\sData"/).waitFor();
    await squiggles(page, 'error').first().waitFor({ state: 'detached' });
  });
});

describe('a failure that is not tested', () => {
  const text = `cluster C { }
network LAN
node A { memory = 8GB }
node B { memory = 8GB }
group VM { owner = A  virtual_machine VM { memory = 1GB } }
`;
  const window = useWindow({ designs: { 'gap.hacluster': text } });

  it('is refused while the design has an error', async () => {
    const { page } = window();
    await openFile(page, 'gap.hacluster');
    await page.keyboard.press('Control+End');
    await page.keyboard.insertText('?');
    await squiggles(page, 'error').first().waitFor();
    await runCommand(page, 'View: Show HA Cluster');
    await fromContextMenu(page, treeRow(page, 'A', 'up'), 'Fail');
    await page.locator('.monaco-dialog-box').getByRole('button', { name: 'Cancel' }).click();
    await line(page, '?').click();
    await page.keyboard.press('Control+End');
    await page.keyboard.press('Backspace');
    await squiggles(page, 'error').first().waitFor({ state: 'detached' });
  });

  it('gets a result from the button that adds the missing fact', async () => {
    const { page } = window();
    await runCommand(page, 'HA Cluster: Show Overview Diagram');
    await shape(await drawn(page, 'overview'), 'network:LAN').click({ button: 'right' });
    await clickMenuItem(page, 'Fail');
    const frame = panel(page);
    await goToPhase(frame, 'Not tested');
    await frame
      .getByRole('listitem')
      .filter({ hasText: 'Connect VM to LAN' })
      .getByText('Add', { exact: true })
      .click();
    await line(page, /network\sLAN.*virtual_switches/).waitFor();
    await frame.locator('.phases', { hasText: 'Stays down' }).waitFor();
  });
});

describe('typing', () => {
  const window = useWindow({ own: { examples: false, isResized: true } });
  before(() => window().page.setViewportSize({ width: 1440, height: 900 }));

  it('answers every question of New Design', async () => {
    const { page } = window();
    await page.locator('.activitybar').getByRole('tab', { name: 'HA Cluster' }).click();
    await page.locator('.sidebar').getByRole('button', { name: 'New Design…' }).click();
    const share = String.raw`\\DC1\Quorum`;
    await answerNewDesign(page, ['hyperv', '2022', '3', 'csv', 'fc', '6 VMs', 'share', share, 'both', 'Office']);
    await line(page, share).waitFor();
    await treeRow(page, 'Survives any one node').waitFor();
    await shape(await drawn(page, 'overview'), 'node:HV-03').waitFor();
    await screenshot(page, 'typing new design');
  });

  it('keeps diagram and verdicts while a scenario has an error, and fixes it', async () => {
    const { page } = window();
    await line(page, 'cluster').click();
    await page.keyboard.press('Control+End');
    await page.keyboard.insertText('node HV-04\nscenario Mine {\nkill HV-02\n}');
    await squiggles(page, 'error').first().waitFor();
    await shape(await drawn(page, 'overview'), 'node:HV-04').waitFor();
    await treeRow(page, 'Survives any one node').waitFor();
    await screenshot(page, 'typing scenario');
    await page.keyboard.press('ArrowUp');
    await page.keyboard.press('Home');
    await applyFix(page, 'Change to at 0s fail node HV-02');
    await squiggles(page, 'error').first().waitFor({ state: 'detached' });
  });

  it('opens the exported script, and counts what it leaves out', async () => {
    const { page } = window();
    await startExport(page, 'Export as PowerShell or JSON…');
    await pick(page, 'a script that builds the cluster');
    const field = page.locator('.quick-input-widget input.input');
    await until(
      'the name of the script',
      () => field.inputValue(),
      (name) => name.endsWith('Office.ps1'),
    );
    await page.keyboard.press('Enter');
    await line(page, 'Builds the failover cluster Office').waitFor();
    await notification(page, /The script leaves \d+ tasks/).waitFor();
    await screenshot(page, 'typing script');
  });
});
