import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { checkDesign } from '../../src/checks/check';
import { presentCellFindings, presentMachineTable } from '../../src/presentation/machine-table/table';
import type { FromMachineTable, MachineTable, ToMachineTable } from '../../src/protocol/machine-table';
import { fourMachines } from '../server/features/machine-table/table-user';
import { designOf } from '../support/design';
import { accessibilityProblems, allThemes } from './accessibility';
import { hasBrowser, launch, type Browser, type Page } from './harness/browser.mjs';
import { serve } from './harness/serve.mjs';

const design = designOf(fourMachines.replace('8GB', '8').replace('LAB', '"<img src=x>"'));

describe.skipIf(!hasBrowser)('the page with the table of virtual machines', () => {
  let browser: Browser;
  let served: Awaited<ReturnType<typeof serve>>;
  let page: Page;
  beforeAll(async () => {
    [browser, served] = await Promise.all([launch(), serve('webview/machine-table/main.ts')]);
    page = await browser.newPage({ viewport: { width: 540, height: 600 } });
  });
  afterAll(async () => {
    await browser.close();
    await served.close();
  });
  const send = (message: ToMachineTable): Promise<void> =>
    page.evaluate((sent) => window.postMessage(sent, '*'), message);
  const show = (table: MachineTable): Promise<void> =>
    send({ type: 'table', table, ids: table.elements.map((_, position) => String(position)), canUndo: true });
  const press = async (keys: string): Promise<void> => {
    for (const key of keys.split(' ')) await page.keyboard.press(key.replace(/(?:Up|Down|Left|Right)$/, 'Arrow$&'));
  };
  const open = async (theme: string): Promise<void> => {
    await page.goto(`${served.address}/?theme=${theme}`);
    await page.waitForFunction(() => window.sent.length > 0);
    await send({ type: 'findings', findings: presentCellFindings(design, checkDesign(design), {}) });
    await show(presentMachineTable(design));
    await page.getByText('<img src=x>').waitFor();
  };

  it.each([
    ['Tab Tab 2 4 Enter', '0 memory,24'],
    ['Tab Tab 9 Escape Down F2 Control+a 7 Tab', '1 memory,7'],
    ['Right Right Shift+Down Control+d', '0 memory,64 GB|1 memory,64 GB'],
    ['Right Right Down Control+d', '1 memory,64 GB'],
    ['Right F2 Down Down Enter', '0 owner,H2'],
    ['Right Right Alt+Up Delete', '3 memory,'],
    ['Control+f w e b Enter End Left Control+Space l o w Enter', '1 priority,Low|2 priority,Low'],
    ['Control+Down N Tab Tab 8 Enter', 'new name,N,memory,8'],
    ['Down Right Right Control+. Enter', 'fix'],
    ['Tab Tab 1 Enter 2 Enter 3 Enter', '0 memory,1|1 memory,2|2 memory,3'],
    ['Tab Tab 1 Enter 2 Control+s 3 Enter', '0 memory,1|1 memory,2|save|1 memory,3'],
    ['Control+z', 'undo'],
    ['Control+y', 'redo'],
    ['Control+Shift+Z', 'redo'],
  ])('takes the keys %s', async (keys, expected) => {
    await open('light');
    await press(keys);
    const sent: readonly unknown[] = await page.evaluate(() => window.sent);
    const edits = (sent as readonly FromMachineTable[]).flatMap((message) => {
      if (message.type === 'change')
        return message.rows.map(({ id, texts }) => `${id} ${Object.entries(texts).join()}`);
      return ['fix', 'undo', 'redo', 'save'].includes(message.type) ? message.type : [];
    });
    expect(edits.join('|')).toBe(expected);
  });

  it('loses no key if the active cell is out of view', async () => {
    await open('light');
    const many = Array.from({ length: 99 }, (_, index) => `virtual_machine V${index} { }`).join('\n');
    await show(presentMachineTable(designOf(many)));
    await page.getByText('99 VMs').waitFor();
    await press('Right Control+Space');
    await page.getByText('V98').waitFor();
    await page.keyboard.type('128\n');
    const sent: readonly unknown[] = await page.evaluate(() => window.sent);
    const changes = (sent as readonly FromMachineTable[]).filter(({ type }) => type === 'change');
    expect(JSON.stringify(changes).match(/"memory":"128"/g)).toHaveLength(99);
  });

  it.each(allThemes)('keeps an unreadable text, and is accessible in the theme %s', async (theme) => {
    await open(theme);
    await press('Tab Tab x Enter');
    await send({ type: 'done', refusal: { refused: 'Type a size.', cell: { row: 0, column: 'memory' } } });
    await page.getByText('Memory of DB').waitFor();
    expect(await page.locator('[aria-invalid]').allInnerTexts()).toEqual(['x']);
    expect(await accessibilityProblems(page)).toEqual([]);
    await press('Left Shift+Down F2 Down');
    expect(await accessibilityProblems(page)).toEqual([]);
    expect(await page.evaluate(() => window.violations)).toEqual([]);
  });
});
