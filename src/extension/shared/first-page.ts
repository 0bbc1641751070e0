/**
 * In a browser, the first webview installs a service worker for all of them. Another one that loads meanwhile can miss
 * it, and then stays empty.
 */

/** The Properties view does not load while it is collapsed. */
const maxWait_ms = 5000;

export class FirstPage {
  #resolve: (() => void) | undefined;
  readonly #loaded = new Promise<void>((resolve) => (this.#resolve = resolve));

  noteLoaded(): void {
    this.#resolve?.();
  }

  /** Resolves once any page has loaded. Only the first call can take up to `maxWait_ms`. */
  async wait(): Promise<void> {
    const timer = setTimeout(() => this.noteLoaded(), maxWait_ms);
    await this.#loaded;
    clearTimeout(timer);
  }
}

export const firstPage = new FirstPage();
