/** An object with resources that must be released. */
export interface Disposable {
  dispose(): unknown;
}

/** Disposes of several objects together, in reverse order. Objects that are added later are disposed of immediately. */
export interface Disposables extends Disposable {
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
