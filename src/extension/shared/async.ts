/** Helpers for releasing resources, and for work that must not run twice at the same time. */

/** An object with resources that must be released. */
export interface Disposable {
  dispose(): unknown;
}

/** Disposes of several objects together, in reverse order. Objects that are added later are disposed of immediately. */
interface Disposables extends Disposable {
  add<T extends Disposable>(item: T): T;
  dispose(): void;
}

/** Creates an empty collection. */
export function createDisposables(): Disposables {
  const items: Disposable[] = [];
  let ended = false;
  return {
    add: (item) => {
      if (ended) item.dispose();
      else items.push(item);
      return item;
    },
    dispose: () => {
      ended = true;
      for (const item of items.splice(0).reverse()) item.dispose();
    },
  };
}

/**
 * Returns a function that starts `work`, but never twice at the same time. Calls while it is running cause exactly one
 * more run afterwards. The last run therefore always uses the newest data. `work` must not reject.
 */
export function latestOnly(work: () => Promise<unknown>): () => void {
  let state: 'idle' | 'busy' | 'askedAgain' = 'idle';
  const begin = (): void => {
    state = 'busy';
    void work().then(ended);
  };
  const ended = (): void => {
    if (state === 'askedAgain') begin();
    else state = 'idle';
  };
  return () => {
    if (state === 'idle') begin();
    else state = 'askedAgain';
  };
}
