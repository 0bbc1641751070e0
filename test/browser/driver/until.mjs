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
