// From a lost site to the result after its recovery.
import { pick, runCommand } from './driver/commands.mjs';
import { drawn, goToPhase } from './driver/diagram.mjs';
import { openFile } from './driver/editor.mjs';
import { screenshot } from './driver/screenshot.mjs';
import { useWindow } from './driver/workbench.mjs';

describe('the recovery from a lost site', () => {
  const window = useWindow();

  it('is listed in the result, and stepped through with one click', async () => {
    const { page } = window();
    await openFile(page, 'sql-two-sites.hacluster');
    await runCommand(page, 'HA Cluster: Simulate Failover');
    await pick(page, 'Site London fails');
    await page.keyboard.press('Enter');
    const frame = await drawn(page, 'overview');
    await goToPhase(frame, 'Stops');
    await frame.locator('.headline', { hasText: 'until an administrator acts' }).waitFor();
    await screenshot(page, 'recovery steps');
    await frame.getByRole('button', { name: 'Step Through Recovery' }).click();
    await frame.locator('.headline', { hasText: 'Quorum is forced' }).waitFor();
    await screenshot(page, 'recovery first step');
    await goToPhase(frame, 'forced to fail over');
    await goToPhase(frame, 'Available');
    await frame.locator('.headline', { hasText: ' to react' }).waitFor();
    await frame.getByRole('button', { name: 'Save Runbook…' }).waitFor();
    await screenshot(page, 'recovery result');
  });
});
