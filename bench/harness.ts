/** Opens the browser of the tests, for the parts of the benchmark that measure a page. */

import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Browser } from '../test/webview/harness/browser.mjs';
import type { Served } from '../test/webview/harness/serve.mjs';

interface Harness {
  readonly browser: Browser;
  readonly served: Served;
}

interface HarnessModules {
  readonly hasBrowser: boolean;
  launch(): Promise<Browser>;
  serve(): Promise<Served>;
}

/** The browser of the tests and the panel in a page; undefined where the browser is not installed. */
export async function openHarness(folder: string): Promise<Harness | undefined> {
  const load = (name: string): Promise<Partial<HarnessModules>> => import(pathToFileURL(resolve(folder, name)).href);
  const { hasBrowser, launch } = await load('browser.mjs');
  const { serve } = await load('serve.mjs');
  if (hasBrowser !== true || !launch || !serve) return undefined;
  const [browser, served] = await Promise.all([launch(), serve()]);
  return { browser, served };
}
