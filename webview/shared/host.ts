/** The connection of a page to the extension. A page trusts its extension, and does not validate the messages. */
import { useEffect, useReducer } from 'preact/hooks';
import type { KeepMessage, PageMessage, UndoKeyMessage } from '../../src/protocol/pages';
import { isRecord } from '../../src/protocol/parse';
import { keepKeysInPage } from './page-keys';

interface VsCodeApi {
  postMessage(message: unknown): void;
  getState(): unknown;
  setState(state: unknown): void;
}

declare function acquireVsCodeApi(): VsCodeApi;

/** Sends and receives the messages of one page. */
export interface PageHost<To, From> {
  /** `ready` asks the extension for the current state. */
  readonly send: (message: From | { readonly type: 'ready' }) => void;
  readonly listen: (receive: (message: To) => void) => void;
}

/** The host of a whole webview, which also has the state that VS Code stores for it. */
interface WebviewHost<To, From> extends PageHost<To, From> {
  /** The state from before the page was loaded. It may have been written by another version. */
  readonly kept: unknown;
  readonly keep: (state: object) => void;
}

/** VS Code sends messages of its own, which have no type. */
function isPageMessage(data: unknown): data is PageMessage {
  return isRecord(data) && typeof data['type'] === 'string';
}

function isKeep(data: unknown): data is KeepMessage {
  return isPageMessage(data) && data.type === 'keep';
}

/** Connects to the extension. Can only be called once, because VS Code provides its interface only once. */
export function connectWebview<To extends PageMessage, From>(): WebviewHost<To, From> {
  const api = acquireVsCodeApi();
  const receivers: ((message: To) => void)[] = [];
  window.addEventListener('message', ({ data }: MessageEvent<unknown>) => {
    if (isKeep(data)) api.setState(data.state);
    else if (isPageMessage(data)) for (const receive of receivers) receive(data as To);
  });
  keepKeysInPage(() => api.postMessage({ type: 'undoKey' } satisfies UndoKeyMessage));
  return {
    send: (message) => api.postMessage(message),
    listen: (receive) => receivers.push(receive),
    kept: api.getState(),
    keep: (state) => api.setState(state),
  };
}

/** Returns the state of a page and its dispatch function. The reducer also gets every message from the extension. */
export function usePageState<State, Action>(
  host: PageHost<NoInfer<Action>, never>,
  reduce: (state: State, action: Action) => State,
  initial: State,
): readonly [State, (action: Action) => void] {
  const [state, dispatch] = useReducer(reduce, initial);
  useEffect(() => {
    host.listen(dispatch);
    host.send({ type: 'ready' });
  }, [host]);
  return [state, dispatch];
}
