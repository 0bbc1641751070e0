// The first screen of `npm start`, as on a busy computer: the search for designs has no result, and pages load late.
import assert from 'node:assert/strict';
import { prepareDesigns } from '../../scripts/lib/prepare.mjs';
import { drawn, shape } from './driver/diagram.mjs';
import { propertiesView } from './driver/panel.mjs';
import { treeRow } from './driver/side-bar.mjs';
import { useWindow } from './driver/workbench.mjs';

describe('the first screen', () => {
  let letPagesLoad;
  const mayLoad = new Promise((resolve) => (letPagesLoad = resolve));
  const window = useWindow({
    own: {
      examples: false,
      settings: { 'files.exclude': { '**/*.hacluster': true } },
      prepare: async ({ page, folder }) => {
        prepareDesigns(folder);
        await page.route('**/pre/index.html*', (route) => mayLoad.then(() => route.continue()));
      },
    },
  });

  it('opens the design without a search', async () => {
    await treeRow(window().page, 'LAB-01').waitFor();
  });

  it('loads the diagram alone, and then the Properties view', async () => {
    const { page } = window();
    await page.locator('.tabs-container .tab').nth(1).waitFor();
    assert.equal(await page.locator('.sidebar .pane-header', { hasText: 'Properties' }).count(), 0);
    letPagesLoad();
    await shape(await drawn(page, 'overview'), 'node:LAB-01').waitFor();
    await propertiesView(page).getByRole('textbox').first().waitFor();
  });
});
