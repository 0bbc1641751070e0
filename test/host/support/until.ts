/** Waits for a condition. */

/** The time limit for a condition on a busy machine, and the interval between checks. In ms. */
const patience = 60_000;
const interval = 20;

const turn = (): Promise<void> => new Promise((resolve) => setTimeout(resolve, interval));

/**
 * Waits until a condition returns a value other than undefined, null or false, and returns this value.
 * If the time limit is exceeded, the error message contains `what`, the expected condition, and `seen`, the actual
 * state.
 */
export async function until<T>(
  what: string,
  condition: () => T | PromiseLike<T>,
  seen: () => unknown = () => undefined,
): Promise<Exclude<T, undefined | null | false>> {
  const end = performance.now() + patience;
  for (;;) {
    const value = await condition();
    if (value !== undefined && value !== null && value !== false) {
      return value as Exclude<T, undefined | null | false>;
    }
    if (performance.now() > end) throw new Error(`Waited for ${what}. What there is: ${JSON.stringify([seen()])}.`);
    await turn();
  }
}
