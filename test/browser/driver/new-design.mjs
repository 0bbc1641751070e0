// Answers the questions of New Design….

/**
 * Answers the questions that are being shown, and waits for the text of the design.
 * @param {import('playwright-core').Page} page
 * @param {readonly string[]} [typed] a text to type for each question; without one, the first choice is clicked
 */
export async function answerNewDesign(page, typed = []) {
  const title = page.locator('.quick-input-title');
  for (let step = 1, steps = 1; step <= steps; step += 1) {
    await title.filter({ hasText: `New Design (${step}/` }).waitFor();
    steps = Number(/\/(\d+)/.exec(await title.innerText())?.[1]);
    if (typed[step - 1]) {
      await page.locator('.quick-input-widget input.input').fill(typed[step - 1]);
      await page.keyboard.press('Enter');
    } else await page.locator('.quick-input-list .monaco-list-row').first().click();
  }
  await page.locator('.view-line', { hasText: 'cluster' }).first().waitFor();
}
