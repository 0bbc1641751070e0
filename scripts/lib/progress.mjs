// Shows how far the running suites of `npm test` are: in a terminal in one line that changes, elsewhere once a minute.

/** Seconds between two lines where a line cannot change. */
const lineInterval = 60;

/** Goes to the start of the line, and erases it. */
const eraseLine = '\r\x1b[K';

export class Progress {
  /** The percentage of each running suite, if it has reported one. @type {Map<string, number | undefined>} */
  #running = new Map();
  #start = Date.now();
  #stream;
  #isTerminal;

  /** @param {import('./progress.d.mts').Screen} stream @param {NodeJS.ProcessEnv} env */
  constructor(stream, env) {
    this.#stream = stream;
    this.#isTerminal = stream.isTTY === true && !env['CI'] && env['TERM'] !== 'dumb';
    setInterval(() => this.#show(), this.#isTerminal ? 1000 : lineInterval * 1000).unref();
  }

  /** @param {string} title @param {number} [percent] */
  update(title, percent) {
    this.#running.set(title, percent);
  }

  /** Erases the changing line, so that other text can follow. @param {string} title of a suite that has ended */
  remove(title) {
    this.#running.delete(title);
    if (this.#isTerminal) this.#stream.write(eraseLine);
  }

  #show() {
    if (this.#running.size === 0) return;
    const seconds = Math.round((Date.now() - this.#start) / 1000);
    const time = `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
    const suites = [...this.#running].map(([title, percent]) =>
      percent === undefined ? title : `${title} ${percent}%`,
    );
    const line = `${time}  ${suites.join(', ')}`;
    // A line that wraps cannot be erased.
    const width = (this.#stream.columns || 80) - 1;
    this.#stream.write(this.#isTerminal ? eraseLine + line.slice(0, width) : `${line}\n`);
  }
}
