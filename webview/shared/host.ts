interface VsCodeApi {
  postMessage(message: unknown): void;
  getState(): unknown;
  setState(state: unknown): void;
}

declare function acquireVsCodeApi(): VsCodeApi;

/** The connection of a separate page to the extension. */
export interface PageHost<To, From> {
  send(message: From): void;
  listen(receive: (message: To) => void): void;
}

/** A page whose state changes: the newest one brings it back after a restart. */
export interface KeepingHost<To, From> extends PageHost<To, From> {
  /** The state that was kept before the page was loaded. */
  readonly kept: unknown;
  keep(state: object): void;
}

/**
 * Connects to the extension. Can only be called once. Messages that `parse` does not accept are ignored. `kept` is
 * saved, so that VS Code can restore the page after a restart; undefined if it should not.
 */
export function connectPage<To, From>(
  parse: (data: unknown) => To | undefined,
  kept: Readonly<Record<string, string>> | undefined,
): KeepingHost<To, From> {
  const api = acquireVsCodeApi();
  if (kept) api.setState(kept);
  return {
    send: (message) => api.postMessage(message),
    kept: api.getState(),
    keep: (state) => api.setState(state),
    listen: (receive) => {
      window.addEventListener('message', ({ data }: MessageEvent<unknown>) => {
        const message = parse(data);
        if (message !== undefined) receive(message);
      });
    },
  };
}
