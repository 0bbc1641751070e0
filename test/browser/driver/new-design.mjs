// Answers the questions of New Design….
import { until } from './until.mjs';

/**
 * Clicks through the questions that are being shown, and waits for the text of the design.
 * @param {import('playwright-core').Page} page
 * @param {readonly string[]} [typed] a text to type for each question; without one, the first choice is taken
 */
export async function answerNewDesign(page, typed = []) {
  const title = page.locator('.quick-input-title');
  for (let step = 1, steps = 1; step <= steps; step += 1) {
    const question = title.filter({ hasText: `New Design (${step}/` });
    await question.waitFor();
    steps = Number(/\/(\d+)/.exec(await title.innerText())?.[1]);
    const rows = page.locator('.quick-input-list .monaco-list-row');
    if (typed[step - 1]) {
      await page.locator('.quick-input-widget input.input').fill(typed[step - 1]);
      await rows.nth(1).waitFor({ state: 'detached' });
    }
    // A click is lost if the extension replaces the choices at that moment.
    await until('the answer to be taken', async () => {
      await rows.first().click();
      await question.waitFor({ state: 'hidden', timeout: 15_000 }).catch(() => undefined);
      return question.isHidden();
    });
  }
  await page.locator('.view-line', { hasText: 'cluster' }).first().waitFor();
}
