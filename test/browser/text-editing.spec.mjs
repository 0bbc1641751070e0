// Hovers, renaming, a pasted role and simulated findings in the text editor.
import assert from 'node:assert/strict';
import { applyFix, focusEditor, goTo, line, openFile, problems, squiggles } from './driver/editor.mjs';
import { screenshot } from './driver/screenshot.mjs';
import { until } from './driver/until.mjs';
import { useWindow } from './driver/workbench.mjs';

const role = `group Web1 {
  owner = N1
  virtual_machine Web1 {
    memory = 20GB
    virtual_switches = ["LAN"]
    vhd "C:\\ClusterStorage\\V1\\Web1\\os.vhdx"
  }
}
`;
const text = `cluster C { version = "2022"  quorum { witness = "cloudaccount" } }
network LAN { virtual_switches = ["LAN"] }
node N1 { memory = 64GB }
node N2 { memory = 64GB }
storage SAN
disk CSV { storage = SAN  shared_volume = true  volume "C:\\ClusterStorage\\V1" }
${role}`;

describe('editing the text', () => {
  const window = useWindow({ designs: { 'edit.hacluster': text } });

  it('shows in the hover of a role what failures do to it', async () => {
    const { page } = window();
    await openFile(page, 'edit.hacluster');
    await goTo(page, 7, 8);
    const hoverText = async () => {
      await page.keyboard.press('Escape');
      await page.keyboard.press('Control+K');
      await page.keyboard.press('Control+I');
      return page.locator('.monaco-hover:visible', { hasText: 'Web1' }).innerText();
    };
    await until('the failures in the hover', hoverText, (shown) => shown.includes('If N1 fails, Web1 is back'));
    await screenshot(page, 'hover of a role');
    await page.keyboard.press('Escape');
  });

  it('keeps a simulated finding while the design cannot be simulated', async () => {
    const { page } = window();
    const hasSinglePoint = (found) => found.some((message) => message.includes('single point of failure'));
    await until('the simulated finding', () => problems(page), hasSinglePoint);
    await focusEditor(page, 'edit.hacluster');
    await goTo(page, 15);
    await page.keyboard.insertText('?');
    await squiggles(page, 'error').first().waitFor();
    await screenshot(page, 'outdated findings');
    assert.ok(hasSinglePoint(await problems(page)));
    await focusEditor(page, 'edit.hacluster');
    await goTo(page, 15, 2);
    await page.keyboard.press('Backspace');
    await squiggles(page, 'error').first().waitFor({ state: 'detached' });
  });

  it('renames a pasted role with a fix, and then with its virtual machine', async () => {
    const { page } = window();
    await page.keyboard.insertText(role);
    await squiggles(page, 'error').first().waitFor();
    await goTo(page, 15, 8);
    await applyFix(page, 'Rename the copy');
    await line(page, /Web2\\os/).waitFor();
    await squiggles(page, 'error').first().waitFor({ state: 'detached' });
    await goTo(page, 15, 8);
    await page.keyboard.press('F2');
    await page.locator('.rename-input:focus').fill('Shop');
    await page.keyboard.press('Enter');
    await line(page, /virtual_machine\sShop/).waitFor();
    await line(page, /Web2\\os/).waitFor();
    await screenshot(page, 'renamed copy');
  });
});
