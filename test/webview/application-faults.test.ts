import { describe, expect, it } from 'vitest';
import { clinic } from '../support/targets';
import { hasBrowser } from './harness/browser.mjs';
import { lastOf, usePanels } from './panel-page';
import { screenshot } from './screenshot';

describe.skipIf(!hasBrowser)('If it fails in Dependencies (needs scripts/workbench)', () => {
  const open = usePanels();

  it('has the outcomes of the selected application', async () => {
    const page = await open(clinic, { view: 'dependencies' });
    expect(await page.locator('.single-faults').count()).toBe(0);
    await page
      .locator('[data-id="application:Records"]')
      .first()
      .click({ position: { x: 40, y: 20 } });
    await page.getByText('Records is back after 8 min 41 s').click();
    await screenshot(page, 'application-faults');
    expect(await lastOf(page, 'simulate')).toMatchObject({ action: '0s fail node C' });
  });
});
