/** What the pages do with keys, and with text that has just been typed. */
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { noChoices, reviewImportRequest } from '../../src/protocol/interchange';
import { formRequest } from '../../src/protocol/properties';
import { startClient } from '../server/client';
import { hasBrowser, launch, type Browser, type Page } from './harness/browser.mjs';
import { serve } from './harness/serve.mjs';
import { exampleText } from './panel-page';

const uri = 'file:///design.hacluster';

const post = (page: Page, message: object): Promise<void> =>
  page.evaluate((posted) => window.postMessage(posted, '*'), message);

/** Returns the messages of a page after `ready`. */
const sentBy = (page: Page): Promise<readonly unknown[]> => page.evaluate(() => window.sent.slice(1));

describe.skipIf(!hasBrowser)('typing in a page (needs scripts/workbench)', () => {
  let browser: Browser;
  beforeAll(async () => {
    browser = await launch();
  });
  afterAll(() => browser.close());

  const open = async (folder: string, name: string, message: object): Promise<Page> => {
    const served = await serve(`webview/${folder}/main.ts`);
    const page = await browser.newPage({ viewport: { width: 540, height: 780 } });
    onTestFinished(() => page.close().then(() => served.close()));
    await page.goto(`${served.address}/?page=${name}`);
    await page.waitForFunction(() => window.sent.length > 0);
    await post(page, message);
    return page;
  };

  describe('Import', () => {
    const nodesField = 'label:has(> span:text-is("Nodes")) input';
    const openImport = async (): Promise<Page> => {
      const files = [{ name: 'vms.csv', data: btoa('Name,RAM (GB)\nWEB,8\n') }];
      const client = await startClient();
      const review = await client.request(reviewImportRequest, { uri, files, choices: noChoices });
      return open('interchange', 'import', { type: 'review', files: 'vms.csv', review, choices: noChoices });
    };

    it('leaves only the keys of other commands to VS Code', async () => {
      const page = await openImport();
      await page.evaluate('window.passed = []; addEventListener("keydown", ({ key }) => passed.push(key))');
      const editing = ['a', 'x', 'v', 'z', 'y', 'Shift+Z', 'f', 'h', 'Backspace'].map((key) => `Control+${key}`);
      const commands = ['F1', 'F10', 'Escape', 'Control+s', 'Control+Shift+P', 'Control+k', 'z'];
      await page.locator('.exclude input').focus();
      for (const key of ['q', 'Enter', 'Home', 'Delete', ...editing, ...commands]) await page.keyboard.press(key);
      const passed = await page.evaluate('passed.filter((key) => key !== "Control" && key !== "Shift")');
      expect(passed).toEqual(['F1', 'F10', 'Escape', 's', 'P', 'k', 'z']);
    });

    it('undoes the typing in a field, and elsewhere the last change', async () => {
      const page = await openImport();
      const field = page.locator('.exclude input');
      await field.focus();
      for (const key of ['q', 'Control+z']) await page.keyboard.press(key);
      expect(await field.evaluate((input) => (input as HTMLInputElement).value)).toBe('');
      expect(await sentBy(page)).not.toContainEqual({ type: 'undoKey' });
      await page.locator('h1:text-is("Import")').click();
      await page.keyboard.press('Control+z');
      expect(await sentBy(page)).toContainEqual({ type: 'undoKey' });
    });

    it('creates the design with what has just been typed, even while it reads', async () => {
      const page = await openImport();
      await page.locator(nodesField).fill('5');
      await post(page, { type: 'working' });
      await page.getByText('Create Design').click();
      expect(await sentBy(page)).toMatchObject([{ choices: { hosts: { count: 5 } } }, { type: 'create' }]);
    });

    const ambiguous = 'Type the number without a separator for thousands, and with at most two decimals.';
    it.each([
      ['2,5', 2.5, undefined],
      ['2.5', 2.5, undefined],
      ['384 gb', 384, undefined],
      ['1,5 TB', null, 'Type a number from 1 to 24,576, in GB.'],
      ['1 500', null, 'Type a number from 1 to 24,576, in GB.'],
      ['1e3', null, 'Type a number from 1 to 24,576, in GB.'],
      ['1,500', null, ambiguous],
      ['1.500', null, ambiguous],
    ])('memory %s | %s | %s', async (text, memory, refusal) => {
      const page = await openImport();
      const field = page.locator('label:has(> span:text-is("Memory of each")) input');
      await field.focus();
      await page.keyboard.type(text);
      // Leaving the page sends what is waiting.
      await page.evaluate('document.activeElement.blur(); dispatchEvent(new Event("blur"))');
      expect((await sentBy(page)).at(-1)).toMatchObject({ choices: { hosts: { memory } } });
      expect(await field.evaluate((input) => (input as HTMLInputElement).value)).toBe(text);
      expect(await page.locator('[role=alert]').allInnerTexts()).toEqual(refusal ? [refusal] : []);
    });

    it.each(['2.5', '2,5', '99', '0', '5e'])('refuses %s nodes at the field, and creates no design', async (text) => {
      const page = await openImport();
      await page.locator(nodesField).focus();
      await page.keyboard.type(text);
      await page.getByText('Create Design').click();
      expect(await page.locator('[role=alert]').allInnerTexts()).toEqual(['Type a whole number from 1 to 64.']);
      expect(await page.locator(`${nodesField}:focus`).count()).toBe(1);
      expect(await sentBy(page)).not.toContainEqual({ type: 'create' });
    });
  });

  describe('Properties', () => {
    const formOf = async (node: string, id: number): Promise<object> => {
      const client = await startClient();
      client.open(uri, exampleText('three-node-lab'));
      const answer = await client.request(formRequest, { uri, elements: [`node:${node}`], steps: [] });
      return { type: 'form', id, revision: 3, ...answer };
    };
    const typeName = async (page: Page, text: string): Promise<void> => {
      await page.locator('[data-field=name] input').fill(text);
    };

    it('locks an outdated form, and hands over what was typed in it', async () => {
      const page = await open('properties', '', await formOf('LAB-01', 1));
      await typeName(page, 'SPARE');
      await post(page, { type: 'outdated' });
      await page.locator('main[inert]').waitFor();
      await page.keyboard.type('X\n');
      expect(await sentBy(page)).toMatchObject([{ id: 1, isLeaving: false, action: { text: 'SPARE' } }]);
      await post(page, await formOf('LAB-02', 2));
      await page.locator('main:not([inert]) h1:has-text("LAB-02")').waitFor();
    });

    it('sends the revision of its form, and whether the user has left it', async () => {
      const page = await open('properties', '', await formOf('LAB-01', 1));
      await typeName(page, 'FIRST');
      await page.keyboard.press('Enter');
      await typeName(page, 'SECOND');
      await page.evaluate('document.activeElement.blur()');
      expect(await sentBy(page)).toMatchObject([
        { revision: 3, isLeaving: false },
        { revision: 3, isLeaving: true },
      ]);
    });
  });
});
