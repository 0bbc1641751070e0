// Waits for a condition instead of a fixed time.

const usualPatienceMs = 30_000;
const intervalMs = 50;

/**
 * Calls `ask` until its answer is right, and returns that answer.
 * @template T
 * @param {string} what names the condition in the error message
 * @param {() => Promise<T>} ask
 * @param {(answer: T) => unknown} isRight
 * @param {number} [patienceMs]
 * @returns {Promise<T>}
 */
export async function until(what, ask, isRight = Boolean, patienceMs = usualPatienceMs) {
  const end = performance.now() + patienceMs;
  for (;;) {
    const answer = await ask();
    if (isRight(answer)) return answer;
    if (performance.now() > end) throw new Error(`Waited for ${what}. What there is: ${JSON.stringify(answer)}`);
    await new Promise((resolve) => setTimeout(resolve, intervalMs));
  }
}

/** How long a step may take to show its effect before it is repeated, in ms, and how often it is tried. */
const repeating = { timeout: 10_000, tries: 6 };

/**
 * Repeats a step until its effect is visible. The workbench drops a click if it redraws or moves the target at that moment.
 * @param {(wait: { timeout: number }) => Promise<unknown>} step
 * @param {import('playwright-core').Locator} effect
 */
export async function repeatUntil(step, effect) {
  const { timeout } = repeating;
  for (let tries = repeating.tries; !(await effect.isVisible()); tries -= 1) {
    try {
      await step({ timeout });
      await effect.waitFor({ timeout });
    } catch (error) {
      if (tries <= 1) throw error;
    }
  }
}
