/** Shows a page in a font as wide as DejaVu Sans, the default of many Linux systems, and finds what no longer fits. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Page } from './harness/browser.mjs';

/** Open Sans is there on every machine, because the command line draws with it. It is enlarged to the widths of DejaVu Sans. */
const faces = [
  { file: '400Regular/OpenSans_400Regular.ttf', weight: '400', sizeAdjust: '111%' },
  { file: '700Bold/OpenSans_700Bold.ttf', weight: '700', sizeAdjust: '115%' },
].map(({ file, ...descriptors }) => ({
  descriptors,
  base64: readFileSync(createRequire(import.meta.url).resolve(`@expo-google-fonts/open-sans/${file}`), 'base64'),
}));

export function useWideFont(page: Page): Promise<void> {
  return page.evaluate(async (all) => {
    for (const { base64, descriptors } of all) {
      const bytes = Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));
      document.fonts.add(await new FontFace('Wide', bytes, descriptors).load());
    }
    document.documentElement.style.setProperty('--vscode-font-family', 'Wide');
  }, faces);
}

/**
 * Returns what reaches beyond the page or is cut by an element around it, controls that are too narrow for their text, and
 * headlines of more than two lines. Drawings have their own tests, and tables and code can scroll.
 */
export function layoutProblems(page: Page): Promise<readonly string[]> {
  return page.locator('#root :not(svg *, .grid-scroll *, pre *, .unseen, option)').evaluateAll((all) =>
    all.flatMap((element) => {
      if (element.getRootNode() !== document || !element.checkVisibility({ visibilityProperty: true })) return [];
      const { left, right, height } = element.getBoundingClientRect();
      const isControl = element.matches('button, vscode-button, select, input, summary, .tabs');
      let isCut =
        left < -1 || right > window.innerWidth + 1 || (isControl && element.scrollWidth > element.clientWidth + 1);
      for (let outer = element.parentElement; isControl && outer; outer = outer.parentElement)
        isCut ||= getComputedStyle(outer).overflowX !== 'visible' && right > outer.getBoundingClientRect().right + 1;
      const lines = Math.round(height / Number.parseFloat(getComputedStyle(element).lineHeight));
      const words = element.textContent.slice(0, 100) || element.outerHTML.slice(0, 100);
      if (element.matches('h1, .answer h2') && lines > 2) return [`${lines} lines: ${words}`];
      return isCut ? [`cut: ${words}`] : [];
    }),
  );
}
